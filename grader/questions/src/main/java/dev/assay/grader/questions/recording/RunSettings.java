package dev.assay.grader.questions.recording;

/** What {@link CallProbe} is told about a run. {@link ProbeClasses} generates a version of this class for each run. */
final class RunSettings {
    private RunSettings() {}

    /** The number of events after which the test is stopped. */
    static int maxEvents() {
        return 0;
    }

    /** The statement that the run leaves out, or -1. */
    static int skippedSite() {
        return -1;
    }

    /** The index of the first event that is logged. Up to there, the statement runs as usual. */
    static int firstEvent() {
        return 0;
    }
}
