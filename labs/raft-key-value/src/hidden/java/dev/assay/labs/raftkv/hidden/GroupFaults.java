package dev.assay.labs.raftkv.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.KeyValueWorkload;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.RandomStream;
import org.junit.jupiter.api.Test;

/** The submission's replica and machine together, under busy clients and faults that chance decides. */
@Part(id = "C", title = "A group under faults")
final class GroupFaults {
    private static final String UNSCRIPTED = "It meets orders of events that no scene was written for.";

    @Test
    @Check(
            id = "C1",
            title = "Five clients, three keys, no faults",
            points = 5,
            schedules = 3,
            keeps = "The first points of a replica and a machine that work together.")
    void calm(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 3, schedule);
            workload.start(5, 20);
            workload.group().world().runFor(700);
            workload.finish();
        });
    }

    @Test
    @Check(id = "C2", title = "Leaders are cut off again and again", points = 7, schedules = 8, keeps = UNSCRIPTED)
    void partitions(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 5, schedule);
            ReplicaGroup<KeyCommand, KeyAnswer> group = workload.group();
            RandomStream random = schedule.stream("cuts");
            workload.drawStartingState();
            workload.start(4, 120);
            for (int cut = 0; cut < 4; cut++) {
                int leader = group.awaitLeader();
                group.loseAnswersTo(leader);
                group.world().runFor(random.nextInt(100));
                group.replaceLeader(leader);
                group.world().runFor(random.nextInt(600));
                group.network().heal();
            }
            workload.finish();
        });
    }

    @Test
    @Check(
            id = "C3",
            title = "Servers crash, even in the middle of a handler",
            points = 7,
            schedules = 8,
            keeps = UNSCRIPTED)
    void crashes(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueWorkload workload = new KeyValueWorkload(solution, 3, schedule);
            ReplicaGroup<KeyCommand, KeyAnswer> group = workload.group();
            RandomStream random = schedule.stream("crashes");
            workload.drawStartingState();
            workload.start(4, 100);
            for (int crash = 0; crash < 8; crash++) {
                int leader = group.boot();
                group.world().crashInNextHandler(crash % 2 == 0 ? leader : random.nextInt(3), random.nextInt(5));
                group.world().runFor(120 + random.nextInt(300));
            }
            workload.finish();
        });
    }

    @Test
    @Check(
            id = "C4",
            title = "Crashes, partitions, and a network that loses and duplicates messages",
            points = 9,
            schedules = 21,
            keeps = UNSCRIPTED)
    void chaos(RaftKeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            int servers = 3 + 2 * schedule.stream("size").nextInt(2);
            KeyValueWorkload workload = new KeyValueWorkload(solution, servers, schedule);
            workload.drawStartingState();
            workload.start(4, 120);
            LinkOptions lossy = LinkOptions.delay(1_000, 27_000).withLoss(50).withDuplicates(50, 50_000);
            workload.group().network().options(lossy);
            workload.disturb(25);
            workload.finish();
        });
    }
}
