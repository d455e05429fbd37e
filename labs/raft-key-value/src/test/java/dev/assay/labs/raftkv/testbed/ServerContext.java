package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftkv.LogPosition;
import dev.assay.labs.raftlog.RaftContext;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Stable;
import dev.assay.simulator.Machine;
import dev.assay.simulator.NodeContext;
import dev.assay.simulator.PlainValues;
import dev.assay.simulator.Violation;
import java.util.ArrayDeque;
import java.util.Deque;

/** One boot of a server, as its Raft sees it. What Raft commits waits here until Raft's handler has returned. */
final class ServerContext extends NodeContext<RaftMessage> implements RaftContext {
    /** An entry or a snapshot on its way to the replica, by its name in {@link Payloads}. */
    record Handover(LogPosition position, String name, boolean isSnapshot) {}

    private final Stable disk;
    private final Deque<Handover> handovers = new ArrayDeque<>();
    private long lastIndex;

    ServerContext(Machine<RaftMessage> machine, RaftDisk disk) {
        super(machine);
        this.disk = disk.mountedBy(this);
    }

    @Override
    public Stable stable() {
        requireAlive();
        return disk;
    }

    @Override
    public void apply(long index, String command) {
        requireAlive();
        if (index != lastIndex + 1) {
            throw misuse(
                    "runs a Raft that applied an entry out of order.",
                    "runs a Raft that applied entry " + index + " when entry " + (lastIndex + 1) + " was next.");
        }
        lastIndex = index;
        if (!command.isEmpty()) { // an empty one is Raft's own
            handovers.add(new Handover(new LogPosition(index, disk.termAt(index)), command, false));
        }
    }

    @Override
    public void restore(Snapshot snapshot) {
        requireAlive();
        if (snapshot.index() < lastIndex) {
            throw misuse(
                    "runs a Raft that restored a snapshot older than the entries that it had applied.",
                    "runs a Raft that restored a snapshot of entry " + snapshot.index() + " after entry " + lastIndex
                            + ".");
        }
        if (snapshot.index() > lastIndex) {
            lastIndex = snapshot.index();
            handovers.add(new Handover(new LogPosition(lastIndex, snapshot.term()), snapshot.state(), true));
        }
    }

    @Override
    public void answerRead(long id) {
        requireAlive();
        throw misuse("runs a Raft that answered a read which nobody has asked for.");
    }

    /** Takes what the replica is to get next; null if there is nothing. */
    Handover nextHandover() {
        return handovers.poll();
    }

    void requireAlive() {
        life().require();
    }

    /** An outside effect: a crash can strike before it, and monitors see it. */
    void perform(Record what, Runnable change) {
        effect(what, change);
    }

    /** The same for what changes nothing by itself. */
    void announce(ServerEffect what) {
        effect(what, () -> {});
    }

    /** Fails the run with the rest of a sentence that begins with the server's name; throw what it gives. */
    Error failure(String what) {
        return misuse(what);
    }

    /** The same where the description has values; the kind is a string constant. */
    Error failure(String kind, String what) {
        return misuse(kind, what);
    }

    /** A copy of an entry, a snapshot or an answer, which shares nothing that could change. */
    <T> T copyOf(T value) {
        if (value == null) {
            throw misuse("gave null as an entry, a snapshot or an answer; none of them is ever null.");
        }
        try {
            return PlainValues.copy(value, "the network");
        } catch (Violation refused) {
            throw misuse(
                    "gave an entry, a snapshot or an answer that is not plain data; see ReplicaContext.",
                    "gave an entry, a snapshot or an answer that is not plain data: " + refused.sentence());
        }
    }
}
