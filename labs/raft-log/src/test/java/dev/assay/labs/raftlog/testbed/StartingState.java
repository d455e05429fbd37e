package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.Arrays;
import java.util.Optional;

/**
 * How a server has fallen behind before the faults of a sweep begin. On a prepared disk, shared entries have term 1,
 * conflicting ones term 2, and missed ones term 3.
 */
public enum StartingState {
    EMPTY_LOG(0, 0, 3, 0),
    SHORT_LOG(2, 0, 3, 0),
    SHORT_CONFLICT(2, 1, 3, 0),
    LONG_CONFLICT(2, 6, 3, 0),
    FORMER_LEADER_WITH_BACKLOG(2, 140, 3, 0),
    FAR_BEHIND(2, 0, 70, 0),
    BEHIND_AGAIN(1, 0, 3, 5);

    /** The term and vote on a prepared disk. */
    public static final HardState HARD_STATE = new HardState(3, RaftNode.NONE);

    private static final String LABEL = "starting state";

    private final int shared;
    private final int conflicting;
    private final int missed;
    private final int absences;

    StartingState(int shared, int conflicting, int missed, int absences) {
        this.shared = shared;
        this.conflicting = conflicting;
        this.missed = missed;
        this.absences = absences;
    }

    /** Any state in half of the schedules. Otherwise the result is empty, and the workload keeps its own start. */
    public static Optional<StartingState> draw(Schedule schedule) {
        RandomStream random = schedule.stream(LABEL);
        return random.chance(500) && schedule.includes(LABEL)
                ? Optional.of(Draw.oneOf(random, values()))
                : Optional.empty();
    }

    /** A {@link RaftCluster#checked} cluster, not booted yet, whose disks are in the drawn state or empty. */
    public static RaftCluster drawCluster(RaftSolution solution, int size, Schedule schedule) {
        RaftCluster cluster = RaftCluster.checked(solution, size, schedule);
        draw(schedule).ifPresent(state -> state.prepareDisks(cluster));
        return cluster;
    }

    /** Leaves the largest minority of a cluster that has not booted yet in this state. */
    public void prepareDisks(RaftCluster cluster) {
        for (int id : cluster.everybody()) {
            cluster.disk(id, HARD_STATE, id < (cluster.size() - 1) / 2 ? log() : majorityLog());
        }
    }

    /** The terms of the server's entries. */
    public long[] log() {
        return sharedAnd(conflicting, 2);
    }

    /** The terms of the entries of the servers that have left it behind. */
    public long[] majorityLog() {
        return sharedAnd(missed, 3);
    }

    private long[] sharedAnd(int count, long term) {
        long[] terms = new long[shared + count];
        Arrays.setAll(terms, i -> i < shared ? 1 : term);
        return terms;
    }

    /** How many committed entries the server has. */
    public int shared() {
        return shared;
    }

    /** How many entries follow those that no other server has. */
    public int conflicting() {
        return conflicting;
    }

    /** How many committed entries it lacks. */
    public int missed() {
        return missed;
    }

    /** How often it has already fallen behind and caught up. Disks do not show this. */
    public int absences() {
        return absences;
    }
}
