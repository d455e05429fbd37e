package dev.assay.labs.raftkv.testbed;

import dev.assay.simulator.Schedule;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** What a group, or a clerk that has used it, has been through before a test injects its faults. */
public enum StartingState {
    /** No server has booted. */
    FRESH,
    /** The log is one entry short of the longest interval between snapshots. */
    SNAPSHOT_DUE,
    /** Indexes are above 127, where equal boxed numbers are different objects. */
    LONG_LOG,
    /** All servers have restarted, and will be given their earlier entries again. */
    RESTARTED,
    /** All servers have restarted after enough entries for a snapshot. */
    RESTARTED_FROM_SNAPSHOT,
    /** The leader has many entries of a crashed predecessor, which are not committed yet. */
    INHERITED_ENTRIES,
    /** The leader has led before, and was replaced while many requests waited. */
    FORMER_LEADER,
    /** Like {@link #FORMER_LEADER}, but it missed enough entries to need a snapshot. */
    FORMER_LEADER_FROM_SNAPSHOT;

    private static final int BACKLOG = 140;

    /**
     * Chooses a state. A trace without this choice, and a failure that does not need it, get {@link #FRESH}.
     *
     * @param keys distinguish several choices in one schedule
     */
    public static StartingState draw(Schedule schedule, long... keys) {
        return values()[schedule.choose(values().length, "starting state", keys)];
    }

    /**
     * Brings a new group into this state. Afterwards the network is whole, and no request waits.
     *
     * @param commands makes a new command from a number; client 0 sends them all
     */
    public <C> void establish(ReplicaGroup<C, ?> group, IntFunction<C> commands) {
        switch (this) {
            case FRESH -> {}
            case SNAPSHOT_DUE -> execute(group, 29, commands);
            case LONG_LOG -> execute(group, 130, commands);
            case RESTARTED -> restartAfter(group, 3, commands);
            case RESTARTED_FROM_SNAPSHOT -> restartAfter(group, 33, commands);
            case INHERITED_ENTRIES -> inherit(group, commands);
            case FORMER_LEADER -> leadAgainAfter(group, 1, commands);
            case FORMER_LEADER_FROM_SNAPSHOT -> leadAgainAfter(group, 32, commands);
        }
    }

    /** The writes that a clerk has made on the way to this state, each as the outcomes of its failed attempts. */
    List<List<TryOutcome>> clerkWrites() {
        return switch (this) {
            case FRESH -> List.of();
            case SNAPSHOT_DUE -> Collections.nCopies(29, List.of());
            case LONG_LOG -> Collections.nCopies(130, List.of());
            case RESTARTED -> List.of(Collections.nCopies(70, TryOutcome.UNAVAILABLE));
            case RESTARTED_FROM_SNAPSHOT -> List.of(List.of(TryOutcome.ELSEWHERE));
            case INHERITED_ENTRIES -> List.of(List.of(TryOutcome.SILENT_EXECUTED));
            case FORMER_LEADER -> Collections.nCopies(20, List.of(TryOutcome.UNKNOWN_EXECUTED));
            case FORMER_LEADER_FROM_SNAPSHOT -> List.of(List.of(TryOutcome.SILENT_LATE));
        };
    }

    /** For how long the clerk has been unused since. It works through one kind of restart, and is idle during the other. */
    long clerkIdleMillis() {
        return this == RESTARTED_FROM_SNAPSHOT ? Duration.ofHours(3).toMillis() : 0;
    }

    private static <C> void execute(ReplicaGroup<C, ?> group, int count, IntFunction<C> commands) {
        int leader = group.boot();
        IntStream.rangeClosed(1, count).forEach(number -> group.execute(leader, commands.apply(number)));
    }

    private static <C> void restartAfter(ReplicaGroup<C, ?> group, int count, IntFunction<C> commands) {
        execute(group, count, commands);
        IntStream.range(0, group.size()).forEach(group.world()::crash);
        group.boot();
    }

    private static <C> void inherit(ReplicaGroup<C, ?> group, IntFunction<C> commands) {
        int old = group.boot();
        group.loseAnswersTo(old);
        IntStream.rangeClosed(1, 35).forEach(number -> group.ask(old, 0, commands.apply(number)));
        group.world().runFor(120);
        group.world().crash(old);
        group.network().heal();
        group.boot();
    }

    private static <C> void leadAgainAfter(ReplicaGroup<C, ?> group, int missed, IntFunction<C> commands) {
        int old = group.boot();
        int next = group.replaceLeader(old);
        execute(group, missed, commands);
        IntStream.rangeClosed(1, BACKLOG).forEach(number -> group.ask(old, 0, commands.apply(number)));
        group.depose(old, next);
        group.elect(old);
    }
}
