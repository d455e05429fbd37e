package dev.assay.runner.supervisor;

/** Ends a run with a message and one of Assay's exit codes. */
final class RunFailure extends Exception {
    static final int CHECK_FAILED = 1;
    static final int USAGE = 2;
    static final int INTERNAL_ERROR = 4;

    private final int exitCode;

    RunFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    int exitCode() {
        return exitCode;
    }
}
