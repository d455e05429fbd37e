package dev.assay.labs.raftlog.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/**
 * A server in any role applies what it knows to be committed within 20 ms. The time counts from its latest message or
 * commit, because a server that applies from a timer may set that timer again at each of them.
 */
final class ApplyDeadline implements Monitor<RaftMessage> {
    /** One more millisecond for clocks that round down. */
    private static final long WITHIN_NANOS = 21_000_000;

    /** How much longer a graded test waits. */
    static final long GRACE_MILLIS = 40;

    private static final long TOLERATED_NANOS = WITHIN_NANOS + GRACE_MILLIS * 1_000_000;

    private final RaftCluster cluster;
    private final long[] commitIndex;
    private final long[] sinceNanos;

    /** For each server, how much it had applied after its last handler. */
    private final long[] applied;

    ApplyDeadline(RaftCluster cluster) {
        this.cluster = cluster;
        commitIndex = new long[cluster.size()];
        sinceNanos = new long[cluster.size()];
        applied = new long[cluster.size()];
    }

    @Override
    public void crashed(int id) {
        commitIndex[id] = 0;
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        requireApplied(to);
        sinceNanos[to] = cluster.world().timerNanos(to);
    }

    @Override
    public void handled(int id) {
        requireApplied(id);
        applied[id] = cluster.applied(id);
        if (cluster.status(id).commitIndex() != commitIndex[id]) {
            commitIndex[id] = cluster.status(id).commitIndex();
            sinceNanos[id] = cluster.world().timerNanos(id);
        }
    }

    private void requireApplied(int id) {
        long waitedNanos = cluster.world().timerNanos(id) - sinceNanos[id];
        if (applied[id] < commitIndex[id] && Conventions.exceeds(waitedNanos, WITHIN_NANOS, TOLERATED_NANOS)) {
            throw Violation.of(
                            "apply",
                            "A server had not applied all entries up to its commitIndex after 20 ms.",
                            "S" + id + " had applied only " + applied[id]
                                    + " entries 20 ms after its commitIndex became " + commitIndex[id] + ".")
                    .about("S" + id);
        }
    }
}
