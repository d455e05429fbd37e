package dev.assay.labs.paxos.testbed;

import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Swarm;
import java.util.ArrayList;
import java.util.List;

/** Client workloads that several tests share. */
public final class Workloads {
    private static final int SWARM_COMMANDS = 20;
    static final int BURST = 20;

    private Workloads() {}

    /** Commands that a solution might mistake for a no-op, for each other or for a list. Use them once per cluster. */
    public static List<String> awkwardCommands() {
        List<String> commands =
                new ArrayList<>(List.of("noop", "no-op", "NOOP", "NO_OP", "null", " ", " x ", "x", "X"));
        commands.addAll(List.of("Aa", "BB")); // the same hash code
        commands.addAll(List.of("a,b;c|d:e", "two\nlines", "\u00e9\u4e16", "long".repeat(300)));
        return commands;
    }

    /** Has a connected majority apply commands until its first member has applied at least this many more slots. */
    public static void awaitSlots(PaxosCluster cluster, String after, int slots, int... group) {
        Disk disk = cluster.disk(group[0]);
        long target = disk.applied() + slots;
        while (disk.applied() < target) {
            cluster.awaitAgreement(after, cluster.newCommands(Math.min(BURST, slots)), group);
        }
    }

    /** Submits commands at random times during the faults of a {@link Swarm}, which stay in place afterwards. */
    public static void runSwarm(PaxosCluster cluster, Schedule schedule) {
        Swarm swarm = Swarm.draw(schedule);
        Plan plan = swarm.plan(schedule, cluster.size());
        long planMillis =
                plan.steps().stream().mapToLong(Plan.Step::afterMillis).sum();
        long totalMillis = Math.max(3_000, planMillis);
        RandomStream random = schedule.stream("clients");
        for (int i = 0; i < SWARM_COMMANDS; i++) {
            cluster.world().after(random.nextLong(0, totalMillis), () -> {
                for (int id : cluster.everybody()) {
                    cluster.submit(id, cluster.newCommand());
                }
            });
        }
        cluster.network().options(swarm.links());
        plan.run(cluster.world());
        cluster.world().runFor(totalMillis - planMillis);
    }
}
