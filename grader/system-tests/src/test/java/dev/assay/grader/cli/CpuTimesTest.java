package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.junit.jupiter.api.Test;

/** The reading of Linux's process statistics. */
class CpuTimesTest {
    @Test
    void addsTheTimeOfAProcessAndOfItsEndedChildren() {
        String stat = "71 (a) b (c) S 1 71 71 0 -1 4194304 90 91 92 93 1000 200 30 4 20 0 1 0 555\n";

        assertEquals(Duration.ofMillis(12_340), CpuTimes.parse(stat));
    }
}
