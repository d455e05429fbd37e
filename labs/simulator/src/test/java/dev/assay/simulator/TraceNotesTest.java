package dev.assay.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import org.junit.jupiter.api.Test;

/** The message about an unanswered request says where that request waits. */
class TraceNotesTest {
    private static String cause(String rule, String message) {
        Trial trial = Trial.recorded();
        ServiceRecording service = ServiceRecording.of(trial);
        service.running(service.requested(0, "a", "consume"), () -> List.of("Loop.java:3"));
        service.running(service.requested(1, "a", "pay c1"), List::of);
        service.running(service.requested(2, "a", "pay c1"), () -> List.of("Pay.java:9", "Pay.java:4"));
        Recording recording = trial.recording();
        recording.current = null;
        return TraceNotes.of(recording, Trace.between(recording, 0, 3), new Violation(rule, message))
                .cause();
    }

    @Test
    void theUnfinishedAttemptOfTheNamedRequestIsLocated() {
        assertEquals(
                "\nThe request 'pay c1' still waits at Pay.java:9, called from Pay.java:4.",
                cause("answer", "'pay c1' never returned."));
    }

    @Test
    void otherFailuresGetNoAddition() {
        assertEquals("", cause("answer", "'pay c12' returned null."));
        assertEquals("", cause("once", "'pay c1' charged twice."));
        assertEquals("", cause("answer", "'pay c1' is still running.\n  at Pay.pay (Pay.java:9)"));
    }
}
