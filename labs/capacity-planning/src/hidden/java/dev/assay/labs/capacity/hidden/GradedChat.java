package dev.assay.labs.capacity.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.model.Scenario;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Trials;
import org.junit.jupiter.api.Test;

/** Grades the plans for {@link Cases#CHAT}. */
@Part(id = "F", title = "Chat")
final class GradedChat {
    private static final Trials<?, ?> TRIALS = new Trials<>(Cases.CHAT, GradedRows.CHAT);

    @Test
    @Check(
            id = "F1",
            title = "Plans survive today's peak, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void peak(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.PEAK);
    }

    @Test
    @Check(
            id = "F2",
            title = "Plans survive next year's peak, within the budget",
            points = 2,
            keeps = "It gives partial credit.")
    void year(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.YEAR);
    }

    @Test
    @Check(
            id = "F3",
            title = "Plans survive a lost zone, within the budget",
            points = 3,
            keeps = "It gives partial credit.")
    void zone(CapacitySolution solution) {
        TRIALS.survive(solution, Scenario.ZONE);
    }

    @Test
    @Check(id = "F4", title = "Plans survive every scenario, and meet the target", points = 4)
    void target(CapacitySolution solution) {
        TRIALS.target(solution);
    }

    @Test
    @Check(id = "F5", title = "Plans keep strict promises, and meet the target", points = 3)
    void strict(CapacitySolution solution) {
        TRIALS.strict(solution);
    }
}
