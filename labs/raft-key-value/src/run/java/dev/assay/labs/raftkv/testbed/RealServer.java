package dev.assay.labs.raftkv.testbed;

import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.LogPosition;
import dev.assay.labs.raftkv.RaftReplica;
import dev.assay.labs.raftkv.ReplicaContext;
import dev.assay.labs.raftkv.ServerReply;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.RaftContext;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Stable;
import dev.assay.labs.raftlog.Submitted;
import dev.assay.runner.Host;
import dev.assay.runner.node.NodeHost;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;

/** Connects a Raft and the replica above it in a real process, as {@link ServerProcess} does in the simulation. */
final class RealServer extends NodeHost<RaftMessage> implements RaftContext, ReplicaContext<KeyAnswer> {
    private final Host host;
    private final RaftNode raft;
    private final RaftReplica<KeyCommand, KeyAnswer> replica;
    private final StateMachine<KeyCommand, KeyAnswer> machine;
    private final RealDisk disk;
    /** What Raft has committed waits here until Raft's handler has returned. */
    private final Deque<Runnable> handovers = new ArrayDeque<>();

    private long lastApplied;
    /** The term that the replica believes its server to lead; 0 for none. */
    private long toldTerm;

    private RaftStatus shown;

    RealServer(
            Host host,
            RaftNode raft,
            RaftReplica<KeyCommand, KeyAnswer> replica,
            StateMachine<KeyCommand, KeyAnswer> machine)
            throws IOException {
        super(host, RaftMessage.class);
        this.host = host;
        this.raft = raft;
        this.replica = replica;
        this.machine = machine;
        this.disk = new RealDisk(host);
    }

    void start() throws IOException {
        raft.start(this);
        replica.start(this, machine);
        informReplica();
        run(disk.journal());
    }

    @Override
    protected void onMessage(int from, RaftMessage message) {
        raft.receive(from, message);
        informReplica();
    }

    @Override
    protected void onTimer(String name) {
        raft.timer(name);
        informReplica();
    }

    @Override
    protected void onRequest(int from, long id, Object request) {
        replica.request(from, id, (KeyCommand) request);
        informReplica();
    }

    /**
     * A leader may write to its disk in parallel with its followers (Ongaro's thesis, section 10.2.1). Its own write is
     * synced before it handles their answers, so it never counts a copy that it could still lose.
     */
    @Override
    protected boolean mayPrecedeSync(RaftMessage message) {
        return message instanceof AppendEntries;
    }

    /** Entries and snapshots come first, then the change of leadership. */
    private void informReplica() {
        while (true) {
            while (!handovers.isEmpty()) {
                handovers.remove().run();
            }
            RaftStatus status = raft.status();
            show(status);
            long ledTerm = status.role() == Role.LEADER ? status.term() : 0;
            if (toldTerm == ledTerm) {
                return;
            }
            boolean leads = toldTerm == 0;
            toldTerm = leads ? ledTerm : 0;
            replica.leadership(status.term(), leads);
        }
    }

    private void show(RaftStatus status) {
        if (shown == null || shown.role() != status.role() || shown.term() != status.term()) {
            shown = status;
            String role = status.role().name().toLowerCase(Locale.ROOT) + " in term " + status.term();
            host.setRole(role, status.role() == Role.LEADER);
            if (status.role() == Role.LEADER) {
                host.notice(role);
            }
        }
    }

    @Override
    public Stable stable() {
        return disk;
    }

    @Override
    public void apply(long index, String command) {
        if (index != lastApplied + 1) {
            throw new IllegalStateException("Raft applied entry " + index + " after entry " + lastApplied);
        }
        lastApplied = index;
        if (!command.isEmpty()) { // an empty one is Raft's own
            LogPosition position = new LogPosition(index, disk.termAt(index));
            handovers.add(() -> replica.committed(position, host.codec().read(command, Record.class)));
        }
    }

    @Override
    public void restore(Snapshot snapshot) {
        if (snapshot.index() < lastApplied) {
            throw new IllegalStateException("Raft restored entry " + snapshot.index() + " after entry " + lastApplied);
        }
        if (snapshot.index() > lastApplied) {
            lastApplied = snapshot.index();
            host.notice("restored the snapshot of entry " + snapshot.index());
            handovers.add(() -> replica.restored(snapshot.index(), host.codec().read(snapshot.state(), Record.class)));
        }
    }

    @Override
    public void answerRead(long id) {
        throw new IllegalStateException("Raft answered a read that nobody has asked for");
    }

    @Override
    public Optional<LogPosition> submit(Record entry) {
        Submitted place = raft.submit(host.codec().write(Objects.requireNonNull(entry, "entry"), Record.class));
        return place.accepted() ? Optional.of(new LogPosition(place.index(), place.term())) : Optional.empty();
    }

    /** A reply need not wait for the sync, because what is committed is on a majority of disks already. */
    @Override
    public void reply(int client, long id, ServerReply<KeyAnswer> reply) {
        peers().respond(client, id, Objects.requireNonNull(reply, "reply"));
    }

    /** The contract asks for a snapshot every 30 entries so that tests meet many. Writing each would be far too slow. */
    @Override
    public void compact(long index, Record snapshot) {
        // A short load test should still bring a restarted server up to date with a snapshot.
        int minEntries = host.isUnderLoad() ? 200 : 2_000;
        if (index - disk.snapshot().index() >= minEntries && disk.hasOutgrownSnapshot()) {
            raft.compact(index, host.codec().write(Objects.requireNonNull(snapshot, "snapshot"), Record.class));
        }
    }
}
