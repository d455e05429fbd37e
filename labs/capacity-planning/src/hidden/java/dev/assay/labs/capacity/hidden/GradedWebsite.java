package dev.assay.labs.capacity.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.labs.capacity.CapacitySolution;
import dev.assay.labs.capacity.testbed.Cases;
import dev.assay.labs.capacity.testbed.Trials;
import org.junit.jupiter.api.Test;

/** Grades the plans for {@link Cases#WEBSITE}. */
@Part(id = "A", title = "One tier of servers")
final class GradedWebsite {
    private static final Trials<?, ?> TRIALS = new Trials<>(Cases.WEBSITE, GradedRows.WEBSITE);

    @Test
    @Check(id = "A1", title = "Plans survive every scenario, and meet the target", points = 2)
    void target(CapacitySolution solution) {
        TRIALS.target(solution);
    }
}
