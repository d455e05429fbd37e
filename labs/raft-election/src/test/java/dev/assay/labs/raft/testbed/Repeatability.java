package dev.assay.labs.raft.testbed;

import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.simulator.RunDigest;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;

/** A run depends on its schedule alone, so that every failure can be replayed. */
public final class Repeatability {
    private Repeatability() {}

    /** Runs three servers three times under one schedule, and requires the same events each time. */
    public static void require(RaftSolution solution, Schedule schedule) {
        long first = digest(solution, schedule, 1);
        if (digest(solution, schedule, 1) != first) {
            throw Violation.of(
                    "repeat",
                    "The servers behaved differently when the same three seconds were run again with the same seed. A"
                            + " server may depend only on its messages, its timers, its disk and ctx.random().");
        }
        if (digest(solution, schedule, 3) != first) {
            throw Violation.of(
                    "repeat",
                    "The servers behaved differently when the test called status() more often. status() must not"
                            + " change any state.");
        }
    }

    private static long digest(RaftSolution solution, Schedule schedule, int questionsPerHandler) {
        RaftCluster cluster = new RaftCluster(solution, 3, schedule).questionsPerHandler(questionsPerHandler);
        RunDigest<RaftMessage> digest = new RunDigest<>(cluster.world());
        cluster.boot().runFor(1_000);
        cluster.network().isolate(0); // then everybody campaigns, again and again
        cluster.network().isolate(1);
        cluster.runFor(2_000);
        return digest.value();
    }
}
