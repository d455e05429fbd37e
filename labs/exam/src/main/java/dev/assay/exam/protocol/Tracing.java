package dev.assay.exam.protocol;

/** Which results come with a trace. No test's status or rule depends on it. */
public enum Tracing {
    /** None. */
    NONE,
    /** Failures, which are shrunk first. That takes as long as many schedules. */
    FAILURES,
    /** Failures, plots, and one run of each test that passes, together with its output. */
    ALL,

    /** Like {@link #FAILURES}, but the traces of hidden tests may be left out. */
    PUBLIC_FAILURES,
    /** Like {@link #FAILURES}, and public tests measure their plots. */
    FAILURES_AND_PLOTS
}
