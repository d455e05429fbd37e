package dev.assay.labs.raft.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Feedback;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.simulator.Act;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Plan;
import dev.assay.simulator.RandomStream;
import org.junit.jupiter.api.Test;

/**
 * Messages are lost, doubled, late and out of order. Safety holds all the while, and after the storm a leader stays.
 */
@Part(id = "E", title = "Hostile network")
final class HostileNetwork {
    /** Longer than the latest message of the storm is under way. */
    private static final long DRAIN_MILLIS = 5_000;

    @Test
    @Check(
            id = "E1",
            title = "Loss and duplicates do no harm",
            points = 2,
            schedules = 10,
            feedback = Feedback.TRACE,
            keeps = "the mildest storm, with the most readable trace")
    void lossAndDuplicates(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule)
                    .links(LinkOptions.delay(0, 27_000).withLoss(100).withDuplicates(100, 3 * 27_000))
                    .skipStepDown()
                    .boot();
            cluster.runFor(20_000);
            settle(cluster, 10_000);
        });
    }

    @Test
    @Check(
            id = "E2",
            title = "Replies that arrive seconds late do no harm",
            points = 4,
            schedules = 25,
            feedback = Feedback.TRACE,
            keeps = "the only test in which most replies belong to an earlier election")
    void lateReplies(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule)
                    .links(LinkOptions.delay(0, 27_000)
                            .withLoss(100)
                            .withDuplicates(200, 1_000_000)
                            .withStragglers(667, 200, 2_200))
                    .boot();
            Plan.draw(schedule, 20, 1_000, random -> {
                        int id = random.nextInt(5);
                        return random.chance(500) ? new Act.Isolate(id) : new Act.Reconnect(id);
                    })
                    .run(cluster.world());
            settle(cluster, 0);
        });
    }

    @Test
    @Check(
            id = "E3",
            title = "All faults together: partitions, crashes inside handlers, and lost, duplicate and late messages",
            points = 3,
            schedules = 30,
            feedback = Feedback.TRACE,
            keeps = "catches the most of all tests: crashes inside handlers of a whole cluster")
    @AlsoRuns(stress = "ElectionStress#faults", schedules = 0)
    @AlsoRuns(stress = "ElectionStress#oneServer", schedules = 0)
    void storm(RaftSolution solution, Schedules schedules) {
        int[] sizes = {3, 4, 5, 7};
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("cluster");
            int size = sizes[random.nextInt(sizes.length)];
            LinkOptions links = LinkOptions.delay(0, random.nextLong(1_000, 121_001))
                    .withLoss(random.nextInt(301))
                    .withDuplicates(random.nextInt(301), 1_000_000);
            if (random.chance(300)) {
                links = links.withStragglers(667, 200, 2_200);
            }
            RaftCluster cluster = new RaftCluster(solution, size, schedule).links(links).boot();
            Plan.draw(schedule, 40, 600, draw -> act(draw, size)).run(cluster.world());
            settle(cluster, 5_000);
        });
    }

    private static Act act(RandomStream random, int size) {
        int id = random.nextInt(size);
        return switch (random.nextInt(10)) {
            case 0 -> new Act.Isolate(id);
            case 1 -> new Act.Reconnect(id);
            case 2 -> new Act.Heal();
            case 3 -> new Act.FlipLink(id, (id + 1 + random.nextInt(size - 1)) % size);
            case 4 -> new Act.Crash(id);
            case 5, 6 -> new Act.CrashInside(id, random.nextInt(4));
            case 7, 8 -> new Act.Boot(id);
            default -> new Act.BootAll();
        };
    }

    @Test
    @Check(
            id = "E4",
            title = "Servers without a quorum do not flood the network",
            points = 2,
            schedules = 5,
            hint = "Retry at the next election timeout, not immediately.",
            hintFor = "M10")
    void patience(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule).limitMessages(40).skipStepDown();
            cluster.world().boot(0);
            cluster.world().boot(1);
            cluster.runFor(20_000);
            cluster.boot();
            cluster.awaitLeader("the other three of five servers booted");
        });
    }

    @Test
    @Check(
            id = "E5",
            title = "Servers follow the rules after random faults, and any majority elects a leader",
            points = 4,
            schedules = 0,
            feedback = Feedback.TRACE,
            keeps = "random histories, which the scripted tests do not reach")
    @AlsoRuns(stress = "ElectionStress#faults", schedules = 24)
    @AlsoRuns(stress = "ElectionStress#anyOrder", schedules = 8)
    @AlsoRuns(stress = "ElectionStress#unevenStart", schedules = 40)
    @AlsoRuns(stress = "ElectionStress#oneServer", schedules = 30)
    @AlsoRuns(stress = "ElectionStress#histories", schedules = 800)
    void randomFaults() {}

    private static void settle(RaftCluster cluster, long calmMillis) {
        cluster.links(LinkOptions.LAN).world().calm();
        cluster.runFor(DRAIN_MILLIS);
        int leader = cluster.awaitSettledLeader("the faults ended");
        if (calmMillis > 0) {
            cluster.requireCalm(leader, calmMillis);
        }
    }
}
