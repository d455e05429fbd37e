package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.Draw;
import dev.assay.simulator.Schedule;
import java.util.List;

/**
 * The states in which faults find a cluster. Like {@link Steering}, reaching one checks only the safety rules. No server
 * restarts on the way, and none has to discard a slot.
 */
public enum Start {
    /** Nothing has happened yet. */
    EMPTY,
    /** All servers have applied the commands, and have had time to discard them. */
    SETTLED,
    /** A minority has missed the commands. */
    LAGGING_FOLLOWERS,
    /** A minority has missed the commands, and has campaigned in vain. */
    LAGGING_CANDIDATES,
    /** The leader's proposals have reached nobody. */
    BACKLOG,
    /** A bare majority has voted for the commands, but the leader has heard no answer. */
    UNANSWERED,
    /** The leader's proposals have reached nobody, except for the last one. */
    HOLE,
    /** Each follower has missed a different slot, and has heard that later ones are chosen. */
    GAPS,
    /** The leader is in the middle of a burst of commands, on a network that loses messages. */
    LOSSY_BURST,
    /** The leader has a backlog, and does not know that a successor has filled some of its slots. */
    OVERRULED;

    /** Every state but {@link #EMPTY}. */
    static final List<Start> USED = List.of(values()).subList(1, values().length);

    static final int FEW_COMMANDS = 3;
    private static final String LABEL = "starting state";

    /** For random faults: {@link #EMPTY} in half of the schedules, and otherwise any other state. */
    public static Start draw(Schedule schedule) {
        return schedule.stream("is used").chance(500) ? emptyAndDrawn(schedule).getLast() : EMPTY;
    }

    /** For one case of a sweep: {@link #EMPTY}, and then another state unless shrinking leaves it out. */
    public static List<Start> emptyAndDrawn(Schedule schedule) {
        return schedule.includes(LABEL) ? List.of(EMPTY, Draw.from(schedule.stream(LABEL), USED)) : List.of(EMPTY);
    }

    /**
     * Steers a connected cluster into this state with a few commands, and returns it. It is connected again, but has had
     * no time to repair anything. Fewer than three servers stay as they are, because they have no minority.
     */
    public PaxosCluster reach(PaxosCluster cluster) {
        if (this != EMPTY && cluster.size() >= 3) {
            new Preparation(cluster).reach(this, FEW_COMMANDS);
        }
        return cluster;
    }
}
