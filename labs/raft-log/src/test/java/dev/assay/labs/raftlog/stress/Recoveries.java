package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.labs.raftlog.testbed.Traffic;
import dev.assay.simulator.BareMajority;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Nemesis;
import dev.assay.simulator.Schedule;
import java.util.List;
import java.util.stream.IntStream;

/** Clusters of every size recover from each {@link StartingState}, under random faults or on a slow network. */
final class Recoveries {
    /** A round trip takes longer than the usual pause between heartbeats, and less than any election timeout. */
    private static final LinkOptions SLOW = LinkOptions.delay(60_000, 60_000);

    private static final int STEPS = 60;

    private final Schedule schedule;
    private final RaftCluster cluster;
    private final Operator operator;
    private final boolean hasSnapshots;

    private Recoveries(RaftSolution solution, Schedule schedule, StartingState state, int size, int stateLength) {
        this.schedule = schedule;
        hasSnapshots = stateLength > 0;
        cluster = new RaftCluster(solution, size, schedule).stateLength(stateLength);
        operator = new Operator(cluster, schedule.stream("recovery"));
        operator.leaveBehind(state, hasSnapshots);
    }

    /** With a {@code stateLength} of 0, no log is compacted. */
    @SuppressWarnings("EnumOrdinal") // The ordinal only selects a random stream.
    static void sweep(RaftSolution solution, Schedule schedule, List<StartingState> states, int stateLength) {
        for (StartingState state : states) {
            int size = Draw.oneOf(schedule.stream("size", state.ordinal()), 3, 5);
            Sweep.runCase(schedule, "faults " + state, () -> {
                new Recoveries(solution, schedule.part(state.name(), size), state, size, stateLength).underFaults();
            });
            Sweep.runCase(schedule, "slow " + state, () -> {
                new Recoveries(solution, schedule.part(state.name()), state, 5, stateLength).onSlowNetwork();
            });
        }
        int shortLength = Math.min(32, stateLength);
        for (long millis : List.of(15_000L, 70_000L)) {
            Sweep.runCase(schedule, "outage " + millis, () -> {
                new Recoveries(solution, schedule.part("outage", millis), StartingState.SHORT_LOG, 3, shortLength)
                        .afterOutage(millis);
            });
        }
        for (int size : List.of(1, 2, 4)) {
            Sweep.runCase(schedule, "size " + size, () -> {
                Recoveries run = new Recoveries(
                        solution, schedule.part("size", size), StartingState.SHORT_CONFLICT, size, shortLength);
                run.underFaults();
                new Traffic(run.cluster.runFor(3_000)).requireQuiet();
                IntStream.range(0, size).forEach(run.cluster.world()::crash);
                run.operator.connect(run.cluster.everybody()).commit(1);
            });
        }
        // If a snapshot is sent in pieces, this transfer outlasts every election timeout.
        Sweep.runCase(schedule, "long transfer", () -> {
            new Recoveries(solution, schedule.part("long"), StartingState.SHORT_LOG, 3, 4 * stateLength)
                    .onSlowNetwork();
        });
    }

    /** The leader stays in office, so any pause between its resends has had time to grow. */
    private void afterOutage(long millis) {
        cluster.runFor(millis);
        operator.connect(cluster.everybody()).awaitCatchUp();
    }

    private void onSlowNetwork() {
        operator.connect(cluster.everybody());
        cluster.links(SLOW);
        operator.awaitCatchUp().commit(3);
    }

    private void underFaults() {
        operator.connect(cluster.everybody());
        Nemesis nemesis = new Nemesis(cluster.world(), schedule).withFaults().move("submit", 3, random -> {
            for (int id : cluster.everybody()) {
                operator.submit(id, 1 + random.nextInt(3));
            }
        });
        if (hasSnapshots) {
            nemesis.move("compact", 3, random -> cluster.compactApplied(random.nextInt(cluster.size())));
        }
        nemesis.run(STEPS);
        BareMajority majority = BareMajority.draw(schedule.stream("members"), cluster.size());
        operator.connect(majority.members().stream().mapToInt(Integer::intValue).toArray())
                .commit(1);
        operator.connect(cluster.everybody()).awaitCatchUp();
    }
}
