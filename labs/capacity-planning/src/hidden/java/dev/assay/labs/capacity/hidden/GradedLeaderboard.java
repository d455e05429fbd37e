package dev.assay.labs.capacity.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Trials;
import org.junit.jupiter.api.Test;

/** Grades the plans for {@link Cases#LEADERBOARD}. */
@Part(id = "B", title = "Leaderboard")
final class GradedLeaderboard {
    private static final Trials<?, ?> TRIALS = new Trials<>(Cases.LEADERBOARD, GradedRows.LEADERBOARD);

    @Test
    @Check(
            id = "B1",
            title = "Plans survive today's peak, within the budget",
            points = 1,
            keeps = "It gives partial credit.")
    void peak(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.PEAK);
    }

    @Test
    @Check(
            id = "B2",
            title = "Plans survive next year's peak, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void year(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.YEAR);
    }

    @Test
    @Check(
            id = "B3",
            title = "Plans survive a lost zone, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void zone(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.ZONE);
    }

    @Test
    @Check(
            id = "B4",
            title = "Plans survive a hot key, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void hot(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.HOT);
    }

    @Test
    @Check(id = "B5", title = "Plans survive every scenario, and meet the target", points = 4)
    void target(CapacitySolution solution) {
        TRIALS.target(solution);
    }

    @Test
    @Check(id = "B6", title = "Plans keep strict promises, and meet the target", points = 3)
    void strict(CapacitySolution solution) {
        TRIALS.strict(solution);
    }
}
