package dev.assay.labs.paxos.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.Start;
import dev.assay.labs.paxos.testbed.Steering;
import dev.assay.labs.paxos.testbed.Workloads;
import dev.assay.simulator.Schedule;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Part D: slots are discarded soon, but only when no server can need them. */
@Part(id = "D", title = "Garbage collection")
final class GarbageCollectionRuns {
    @Test
    @Check(id = "D1", title = "Slots are kept while a server is away, and discarded after it has caught up", points = 6)
    void absentServerBlocksDiscarding(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {3, 5}) {
                PaxosCluster cluster = new PaxosCluster(solution, size, schedule);
                for (int absent = size - 1; absent >= 0; absent--) {
                    Start.draw(schedule.part("absence", size, absent)).reach(cluster);
                    cluster.partition(absent);
                    Workloads.awaitSlots(
                            cluster, "a server was cut off", absent == 0 ? 100 : 2, cluster.allBut(absent));
                    cluster.world().runFor(absent == 0 ? 15_000 : 1_500);
                    cluster.awaitRecovery("a server was away");
                    cluster.awaitGarbageCollection("a server was away");
                }
            }
        });
    }

    @Test
    @Check(
            id = "D2",
            title = "Discarding survives lost messages and restarts, and the log continues afterwards",
            points = 4)
    @AlsoRuns(stress = "PaxosStress#bareMajority", schedules = 16)
    @AlsoRuns(stress = "PaxosStress#outages", schedules = 1)
    @AlsoRuns(stress = "PaxosStress#failovers", schedules = 1)
    void discardingIsRobust(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size = 1; size <= 3; size++) {
                long keptSlots = Conventions.areEnforced() ? 0 : keptWithoutFaults(solution, size, schedule);
                PaxosCluster cluster = new PaxosCluster(solution, size, schedule);
                Steering steering = new Steering(cluster);
                for (int delayMillis = 0; delayMillis <= 240; delayMillis += 30) {
                    Start.draw(schedule.part("loss", delayMillis)).reach(cluster);
                    cluster.awaitAgreement("slots were discarded");
                    cluster.world().runFor(delayMillis);
                    IntStream.range(0, size).forEach(cluster.network()::isolate);
                    cluster.world().runFor(130);
                    cluster.network().heal();
                    cluster.awaitDiscarding("messages were lost for a moment", keptSlots);
                }
                IntStream.range(0, size).forEach(steering::repeatAll);
                cluster.awaitRecovery("old messages named discarded slots");
                for (int round = 0; round < 2; round++) {
                    IntStream.range(0, size).forEach(cluster::restart);
                    cluster.awaitDiscarding("all servers restarted", keptSlots);
                }
                IntStream.range(0, size).forEach(cluster::restart);
                cluster.awaitRecovery("all servers discarded their logs and restarted");
            }
        });
    }

    /** How many applied slots a server keeps when nothing fails. Faults must not make it keep more. */
    private static long keptWithoutFaults(PaxosSolution solution, int size, Schedule schedule) {
        PaxosCluster cluster = new PaxosCluster(solution, size, schedule.part("no faults", size));
        Workloads.awaitSlots(cluster, "all servers booted", 40, cluster.everybody());
        long applied = IntStream.range(0, size)
                .mapToLong(id -> cluster.disk(id).applied())
                .min()
                .orElseThrow();
        cluster.awaitGarbageCollection("a run without faults");
        return IntStream.range(0, size)
                .mapToLong(id -> applied - cluster.disk(id).discarded())
                .reduce(0, Math::max);
    }
}
