package dev.assay.simulator;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.api.Test;

/** A hidden test may name the method that the lab called, but no name that the student chose. */
class BlamedCallTest {
    private static final StackTraceElement TEST = frame("app", "dev.assay.labs.hashing.RingTest", "removes");
    private static final StackTraceElement REMOVE = frame("submission", "hashing.HashRing", "remove");
    private static final StackTraceElement HELPER = frame("submission", "hashing.HashRing", "secret42");

    private static StackTraceElement frame(String loader, String type, String method) {
        return new StackTraceElement(loader, null, null, type, method, "File.java", 1);
    }

    private static String call(StackTraceElement... stack) {
        Throwable thrown = new IllegalStateException();
        thrown.setStackTrace(stack);
        return Violation.of("API", Blame.call(thrown)).statement();
    }

    @Test
    void namesTheOutermostMethod() {
        assertEquals(" in a call of remove()", call(HELPER, REMOVE, TEST));
    }

    @Test
    void namesNothingThatTheLabDidNotCall() {
        assertEquals("", call(HELPER, HELPER), "a stack trace that was cut off");
        assertEquals("", call(HELPER, frame("app", "dev.assay.simulator.Copies", "copy"), TEST), "a record's accessor");
        assertEquals("", call(frame("submission", "hashing.Solution", "<init>"), TEST));
        assertEquals("", call(TEST));
    }
}
