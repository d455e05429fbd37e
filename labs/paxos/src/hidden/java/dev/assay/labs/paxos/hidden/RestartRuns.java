package dev.assay.labs.paxos.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.paxos.PaxosSolution;
import dev.assay.labs.paxos.testbed.PaxosCluster;
import dev.assay.labs.paxos.testbed.Start;
import dev.assay.labs.paxos.testbed.Steering;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Schedule;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Part C: servers crash, also between the writes and sends of one handler. */
@Part(id = "C", title = "Restarts")
final class RestartRuns {
    private static final int MAX_HANDLERS = 12;
    private static final int MAX_EFFECTS = 8;

    @Test
    @Check(
            id = "C1",
            title = "A follower crashes at each point of promising, voting and applying",
            points = 6,
            keeps = "It tries every crash point of a follower; random crashes hit few of them.")
    void followerCrashesAnywhere(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> crashAtEveryWrite(
                solution, schedule, 1, steering -> steering.campaign(2, 1).reachOnly(1)));
    }

    @Test
    @Check(
            id = "C2",
            title = "A leader crashes at each point of campaigning and proposing",
            points = 5,
            keeps = "It tries every crash point of a leader; random crashes hit few of them.")
    void leaderCrashesAnywhere(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> crashAtEveryWrite(
                solution, schedule, 0, steering -> steering.campaign(0, 2).reachOnly(2)));
    }

    private static void crashAtEveryWrite(
            PaxosSolution solution, Schedule schedule, int victim, Consumer<Steering> nextLeader) {
        Start.emptyAndDrawn(schedule)
                .forEach(start -> crashAtEveryWrite(solution, schedule, start, victim, nextLeader));
    }

    /** Runs once to find the victim's handlers that write, and then once for each point in those handlers. */
    private static void crashAtEveryWrite(
            PaxosSolution solution, Schedule schedule, Start start, int victim, Consumer<Steering> nextLeader) {
        PaxosCluster probe = new PaxosCluster(solution, 3, schedule);
        Steering probeSteering = prepare(probe, start);
        Map<Long, Integer> effectsByHandler = watchWritingHandlers(probe, victim);
        takeOverWithoutS2(probeSteering);
        if (effectsByHandler.isEmpty()) {
            probe.awaitRecovery("the leader changed"); // servers that do nothing must not pass
            return;
        }
        effectsByHandler.forEach((handler, effects) -> {
            for (int done = 0; done <= Math.min(effects, MAX_EFFECTS); done++) {
                int effectsBeforeCrash = done;
                schedule.trial().runCase(() -> {
                    PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
                    Steering steering = prepare(cluster, start);
                    cluster.world().crashInHandler(victim, handler, effectsBeforeCrash);
                    takeOverWithoutS2(steering);
                    cluster.restart(victim);
                    nextLeader.accept(steering);
                    steering.propose().propose().repeatAll(victim);
                    cluster.awaitRecovery("a server crashed inside a handler");
                });
            }
        });
    }

    /** S2 leads, and leaves work for its successor. */
    private static Steering prepare(PaxosCluster cluster, Start start) {
        Steering steering = new Steering(cluster).campaign(2, 1);
        if (start == Start.EMPTY) {
            return steering.reachOnly(1).loseAnswers().propose().propose();
        }
        steering.reachOnly(0, 1).propose();
        cluster.world().calm();
        start.reach(cluster);
        return steering;
    }

    private static void takeOverWithoutS2(Steering steering) {
        steering.campaign(0, 1).reachOnly(1).propose().propose();
    }

    /** A map that fills with the number of effects of each handler in which the victim writes to its disk. */
    private static Map<Long, Integer> watchWritingHandlers(PaxosCluster cluster, int victim) {
        Map<Long, Integer> effectsByHandler = new TreeMap<>();
        cluster.world().watch(new Monitor<>() {
            @Override
            public void effect(int id, Object effect) {
                if (id == victim && effectsByHandler.size() < MAX_HANDLERS) {
                    effectsByHandler.put(cluster.world().handlers(id) - 1, 0);
                }
            }

            @Override
            public void handled(int id) {
                if (id == victim) {
                    effectsByHandler.replace(
                            cluster.world().handlers(id) - 1, cluster.world().effectsOfLastHandler(id));
                }
            }
        });
        return effectsByHandler;
    }

    @Test
    @Check(
            id = "C3",
            title = "Restarted servers keep their promises, votes and applied slots",
            points = 5,
            schedules = 3,
            keeps = "It reaches old messages after a restart under every seed.")
    void disksOutliveRestarts(PaxosSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            PaxosCluster cluster = new PaxosCluster(solution, 3, schedule);
            Steering steering = new Steering(cluster);
            steering.campaign(0, 1).reachOnly(1).propose().reachOnly().propose();
            steering.campaign(2, 1).reachOnly(1).loseAnswers().propose();
            cluster.restart(1);
            steering.repeatAll(1).campaign(0, 1).reachOnly(1).propose();
            cluster.awaitRecovery("a follower restarted");
            for (int size : new int[] {1, 2, 5}) {
                restartEverybody(new PaxosCluster(solution, size, schedule), schedule);
            }
        });
    }

    private static void restartEverybody(PaxosCluster cluster, Schedule schedule) {
        for (int done = 0; done <= 2; done++) {
            cluster.awaitAgreement("all servers booted");
            Start.draw(schedule.part("restart", done)).reach(cluster);
            int leader = cluster.presumedLeader();
            cluster.world().crashInNextHandler(leader, done);
            cluster.submit(leader, cluster.newCommand());
            IntStream.of(cluster.everybody()).forEach(cluster.world()::crash);
            cluster.awaitRecovery("all servers restarted");
        }
    }
}
