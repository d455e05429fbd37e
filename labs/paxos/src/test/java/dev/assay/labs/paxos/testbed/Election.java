package dev.assay.labs.paxos.testbed;

import dev.assay.labs.paxos.Ballot;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.List;

/**
 * Checks phase one of a connected cluster by its promises alone, so a server without phase two can pass. A client offers
 * a command meanwhile, because some designs campaign only when there is work.
 */
public final class Election {
    private static final long STEP_MILLIS = 100;
    private static final long WATCH_MILLIS = 2_500;

    private final PaxosCluster cluster;
    private final List<String> command;

    /** All servers of the cluster must be connected from now on. */
    public Election(PaxosCluster cluster) {
        this.cluster = cluster;
        command = cluster.newCommands(1);
    }

    /**
     * Requires that a majority promises one ballot within the time limit for progress.
     *
     * @param after a string literal that completes the phrase "after ..." in a failure message
     */
    public Election awaitPromises(String after) {
        long deadline = cluster.world().nowMillis() + PaxosCluster.TIME_LIMIT_MILLIS;
        while (cluster.activity().mostPromisesOfOneBallot() <= cluster.size() / 2) {
            if (cluster.world().nowMillis() >= deadline) {
                throw Violation.of(
                                "progress",
                                FixedText.of("No majority promised one ballot within 5 s after ", after, "."),
                                "A majority must call Stable.promise with the same ballot within 5 s after %s. %s"
                                        .formatted(after, cluster.describe(cluster.everybody())))
                        .withHint("Set a timer in start. When it expires, a server that does not lead promises a higher"
                                + " ballot, asks the others to promise it, and sets the timer again. They write their"
                                + " promise to the disk at once.");
            }
            if (cluster.offer(command, STEP_MILLIS)) {
                cluster.world().runFor(STEP_MILLIS);
            }
        }
        return this;
    }

    /** Gives the cluster time to reach the steady state, and then requires that nobody promises a higher ballot. */
    public void requireSameLeader() {
        cluster.offer(command, PaxosCluster.TIME_LIMIT_MILLIS);
        cluster.world().runFor(2 * PaxosCluster.TIME_LIMIT_MILLIS); // to learn the command, and to settle
        Ballot ballot = cluster.highestPromise(cluster.everybody());
        cluster.world().runFor(WATCH_MILLIS);
        SteadyState.requireBallot(cluster, ballot);
    }
}
