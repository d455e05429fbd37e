package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/**
 * What each server's state machine knows. M13: it gets the entries one after the other, or a newer snapshot; after a
 * boot it knows nothing. M17: a read is answered by one that knows everything that was committed before the read.
 */
final class StateMachines implements Monitor<RaftMessage> {
    private final RaftCluster cluster;
    private final long[] applied;
    private final long[] snapshots;
    /** For each read that was begun how many entries were committed then. */
    private final Map<Long, Long> reads = new HashMap<>();

    private final Set<Long> answered = new HashSet<>();
    /** Whenever so many entries have been applied, the state goes back to the server; 0 for never. */
    private int compactEvery;

    StateMachines(RaftCluster cluster) {
        this.cluster = cluster;
        this.applied = new long[cluster.size()];
        this.snapshots = new long[cluster.size()];
    }

    void compactEvery(int entries) {
        compactEvery = entries;
    }

    /** The last entry that a server's state machine knows. */
    long applied(int id) {
        return applied[id];
    }

    /** How many snapshots of others a server has restored while it ran, and at boots. */
    long restored(int id) {
        return snapshots[id];
    }

    void expectRead(long id) {
        reads.put(id, cluster.committed());
    }

    boolean hasAnswered(long id) {
        return answered.contains(id);
    }

    @Override
    public void booted(int id) {
        applied[id] = 0;
    }

    @Override
    public void crashed(int id) {
        applied[id] = 0;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof Delivery.Apply apply) {
            if (apply.index() != applied[id] + 1) {
                throw Violation.of(
                        "M13",
                        "A server applied an entry out of order. Each entry must directly follow the last entry or"
                                + " snapshot that the state machine got since the boot.",
                        "S" + id + " called apply() with index " + apply.index() + ". The next index must be "
                                + (applied[id] + 1) + ", because its state machine "
                                + (applied[id] == 0 ? "is empty" : "has the entries up to " + applied[id]) + ".")
                        .about("S" + id);
            }
            applied[id]++;
            if (compactEvery > 0 && applied[id] % compactEvery == 0) {
                cluster.compactSoon(id, applied[id]);
            }
        } else if (effect instanceof Delivery.Restore restore) {
            long index = restore.snapshot().index();
            if (index < applied[id]) {
                throw Violation.of(
                        "M13",
                        "A server restored a snapshot that is older than what its state machine already knew.",
                        "S" + id + " restored a snapshot of entry " + index + ", but its state machine already has the"
                                + " entries up to " + applied[id] + ".")
                        .withHint("Install a snapshot only if it is ahead of your commitIndex. Acknowledge an older one without restoring it.")
                        .about("S" + id);
            }
            applied[id] = index;
            snapshots[id]++;
        } else if (effect instanceof Delivery.AnswerRead read) {
            answered.add(read.id());
            if (reads.getOrDefault(read.id(), Long.MAX_VALUE) > applied[id]) {
                throw Violation.of(
                        "M17",
                        "A server answered a read from a state that lacks entries committed before the read, or"
                                + " answered a read that no client made.",
                        "S" + id + " called answerRead() with only " + applied[id] + " entries applied. More"
                                + " entries were committed before the read arrived, or there was no such read.")
                        .about("S" + id);
            }
        }
    }
}
