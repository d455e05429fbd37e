package dev.assay.labs.capacity.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Trials;
import org.junit.jupiter.api.Test;

/** Each case with workloads from anywhere in its ranges. */
@Part(id = Part.STRESS, title = "Stress")
final class RandomWorkloads {
    @Test
    @Check(id = "X1", title = "Website: plans for random workloads survive", schedules = 20)
    void website(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.WEBSITE, solution, schedules);
    }

    @Test
    @Check(id = "X2", title = "Leaderboard: plans for random workloads survive", schedules = 20)
    void leaderboard(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.LEADERBOARD, solution, schedules);
    }

    @Test
    @Check(id = "X3", title = "Payments: plans for random workloads survive", schedules = 20)
    void payments(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.PAYMENTS, solution, schedules);
    }

    @Test
    @Check(id = "X4", title = "Hotel search: plans for random workloads survive", schedules = 20)
    void hotel(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.HOTEL, solution, schedules);
    }

    @Test
    @Check(id = "X5", title = "Ad clicks: plans for random workloads survive", schedules = 20)
    void adClicks(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.AD_CLICKS, solution, schedules);
    }

    @Test
    @Check(id = "X6", title = "Chat: plans for random workloads survive", schedules = 20)
    void chat(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.CHAT, solution, schedules);
    }

    @Test
    @Check(id = "X7", title = "File storage: plans for random workloads survive", schedules = 20)
    void fileStorage(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.FILE_STORAGE, solution, schedules);
    }

    @Test
    @Check(id = "X8", title = "Music: plans for random workloads survive", schedules = 20)
    void music(CapacitySolution solution, Schedules schedules) {
        Trials.stress(Cases.MUSIC, solution, schedules);
    }
}
