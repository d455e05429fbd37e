package dev.assay.labs.capacity.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Trials;
import org.junit.jupiter.api.Test;

/** Grades the plans for {@link Cases#MUSIC}. */
@Part(id = "H", title = "Music")
final class GradedMusic {
    private static final Trials<?, ?> TRIALS = new Trials<>(Cases.MUSIC, GradedRows.MUSIC);

    @Test
    @Check(
            id = "H1",
            title = "Plans survive today's peak, within the budget",
            points = 1,
            keeps = "It gives partial credit.")
    void peak(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.PEAK);
    }

    @Test
    @Check(
            id = "H2",
            title = "Plans survive next year's peak, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void year(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.YEAR);
    }

    @Test
    @Check(
            id = "H3",
            title = "Plans survive a lost zone, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void zone(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.ZONE);
    }

    @Test
    @Check(
            id = "H4",
            title = "Plans survive a cold cache, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void cold(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.COLD);
    }

    @Test
    @Check(id = "H5", title = "Plans survive every scenario, and meet the target", points = 4)
    void target(CapacitySolution solution) {
        TRIALS.target(solution);
    }

    @Test
    @Check(id = "H6", title = "Plans keep strict promises, and meet the target", points = 3)
    void strict(CapacitySolution solution) {
        TRIALS.strict(solution);
    }
}
