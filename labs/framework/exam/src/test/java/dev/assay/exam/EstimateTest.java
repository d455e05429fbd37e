package dev.assay.exam;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.assay.simulator.Violation;
import java.util.List;
import java.util.stream.DoubleStream;
import org.junit.jupiter.api.Test;

/** Which answers an estimate accepts, and what its failure reveals. */
final class EstimateTest {
    private static List<Double> accepted(Estimate estimate, double... answers) {
        return DoubleStream.of(answers).filter(estimate::accepts).boxed().toList();
    }

    @Test
    void acceptsTheToleranceAndOneOrTwoSignificantDigits() {
        Estimate estimate = Estimate.of(2_340).withinPercent(1).unlike(4_680);

        assertEquals(
                List.of(2_000.0, 2_300.0, 2_316.6, 2_363.4),
                accepted(estimate, 2_000, 2_100, 2_300, 2_316.6, 2_363.4, 2_364, 2_400, 3_000, 4_680));
    }

    @Test
    void roundsTiesBothWaysAndIgnoresFloatingPointNoise() {
        assertEquals(List.of(0.1, 0.2), accepted(Estimate.of(0.1 + 0.05), 0.1, 0.2, 0.3));
        assertEquals(List.of(0.1 + 0.2), accepted(Estimate.of(0.27), 0.1 + 0.2));
        assertEquals(List.of(-53.0, -50.0), accepted(Estimate.of(-53.19), -53, -50, 53, -54));
    }

    @Test
    void isExactIfAWrongMethodGivesARoundedValue() {
        Estimate estimate = Estimate.of(1_023).unlike(1_000.4);

        assertEquals(List.of(1_023.0), accepted(estimate, 1_000, 1_000.4, 1_023));
        assertEquals(List.of(1_000.0), accepted(Estimate.of(1_023).unlike(1_024), 1_000, 1_024));
    }

    @Test
    void rejectsAnswersThatAreNotFinite() {
        assertEquals(List.of(), accepted(Estimate.of(1).within(1), Double.NaN, Double.POSITIVE_INFINITY));
    }

    @Test
    void refusesAToleranceThatIncludesAWrongMethod() {
        assertThrows(
                IllegalArgumentException.class, () -> Estimate.of(100).within(5).unlike(104));
        assertThrows(
                IllegalArgumentException.class,
                () -> Estimate.of(100).unlike(104).within(5));
    }

    @Test
    void aFailureShowsOnlyTheCallAndItsResult() {
        Violation failure = assertThrows(Violation.class, () -> Estimate.of(31).check("waits", "6", 63));

        assertEquals("The result of waits() is not close enough to the correct answer.", failure.statement());
        assertEquals("waits(6) returned 63.0, which is not close enough to the correct answer.", failure.sentence());
    }
}
