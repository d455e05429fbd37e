package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.testbed.RaftCluster;
import java.util.stream.IntStream;

/** How a server has fallen behind before the faults of a sweep begin. */
enum StartingState {
    EMPTY_LOG(0, 0, 3, 0),
    SHORT_LOG(2, 0, 3, 0),
    SHORT_CONFLICT(2, 1, 3, 0),
    LONG_CONFLICT(2, 6, 3, 0),
    FORMER_LEADER_WITH_BACKLOG(2, 140, 3, 0),
    FAR_BEHIND(2, 0, 70, 0),
    BEHIND_AGAIN(1, 0, 3, 5);

    /** How many committed entries the server has. */
    final int shared;

    /** How many entries follow those that no other server has. */
    final int conflicting;

    /** How many committed entries it lacks. */
    final int missed;

    /** How often it has already fallen behind and caught up. */
    private final int absences;

    StartingState(int shared, int conflicting, int missed, int absences) {
        this.shared = shared;
        this.conflicting = conflicting;
        this.missed = missed;
        this.absences = absences;
    }

    /**
     * Leaves the largest minority of a new cluster behind, and returns its members. A former leader is cut off, so it
     * keeps its memory. A follower is down, so it does not campaign and the leader keeps its memory.
     */
    int[] establish(RaftCluster cluster, Operator operator, boolean compacts) {
        if (shared > 0) {
            operator.commit(shared);
        }
        int first = operator.awaitLeader() + (conflicting > 0 ? 0 : 1);
        int[] behind = IntStream.range(0, (cluster.size() - 1) / 2)
                .map(i -> (first + i) % cluster.size())
                .toArray();
        int[] others = cluster.allBut(behind);
        for (int round = 0; round <= absences; round++) {
            if (round > 0) {
                operator.connect(cluster.everybody()).awaitCatchUp();
            }
            operator.connect(others);
            for (int id : behind) {
                operator.submit(id, conflicting);
                // Half of the earlier absences are short cuts, after which the follower remembers its last catch-up.
                if (conflicting == 0 && round >= absences / 2) {
                    cluster.world().crash(id);
                }
            }
            operator.commit(missed);
            if (compacts) {
                cluster.compactApplied(others);
            }
        }
        return behind;
    }
}
