package dev.assay.exam.protocol;

/** Which results come with a trace. No test's status or rule depends on it. */
public enum Tracing {
    /** None. */
    NONE,
    /** Failures, which are shrunk first. That takes as long as many schedules. */
    FAILURES,
    /** Failures, and one run of each test that passes, together with its output. */
    ALL,

    /** Like {@link #FAILURES}, but the traces of hidden tests may be left out. */
    PUBLIC_FAILURES
}
