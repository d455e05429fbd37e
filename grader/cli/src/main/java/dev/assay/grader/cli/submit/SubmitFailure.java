package dev.assay.grader.cli.submit;

/** Ends {@code assay submit} without a result. The message says whether anything was submitted, and what to do. */
public final class SubmitFailure extends Exception {
    private static final long serialVersionUID = 1;

    private final int exitCode;

    SubmitFailure(int exitCode, String message) {
        super(message);
        this.exitCode = exitCode;
    }

    /** A failure after which the server certainly has no new upload. */
    public static SubmitFailure nothingSubmitted(int exitCode, String reason) {
        return new SubmitFailure(exitCode, "nothing was submitted: " + reason);
    }

    /** The command's exit code. */
    public int exitCode() {
        return exitCode;
    }
}
