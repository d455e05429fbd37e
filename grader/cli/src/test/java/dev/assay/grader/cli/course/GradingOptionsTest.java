package dev.assay.grader.cli.course;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** The progress line of a class command. */
class GradingOptionsTest {
    @Test
    void slowGradingHasARateAndAnEstimate() {
        assertEquals("2 of 10, 90 s each, 12 min left", GradingOptions.progress(2, 10, 180_000));
        assertEquals("2 of 10, 4 per minute, 2 min left", GradingOptions.progress(2, 10, 30_000));
    }
}
