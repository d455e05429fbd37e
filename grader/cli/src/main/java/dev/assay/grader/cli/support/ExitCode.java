package dev.assay.grader.cli.support;

/** What Assay's exit code says. Scripts rely on it, so a number never changes its meaning. */
public final class ExitCode {
    /** The submission is graded, whatever its score; or everything that was asked about holds. */
    public static final int HOLDS = 0;

    /** Something asked about does not hold: a lab has a hole, a skeleton is out of date, a score is too low. */
    public static final int DOES_NOT_HOLD = 1;

    /** The command line makes no sense: an unknown lab, a path that is not there. */
    public static final int USAGE = 2;

    /** The submission cannot be graded; its score.json says why. */
    public static final int UNGRADABLE = 3;

    /** Our own trouble: no verdict about a submission, and never a zero. */
    public static final int TROUBLE = 4;

    /** The line of {@link #USAGE} in the help of a command that has nothing more specific to say. */
    public static final String USAGE_HELP = "2:An argument is invalid, or names something that does not exist.";

    /** The same for {@link #TROUBLE}. */
    public static final String ERROR_HELP = "4:Internal error, or a file could not be read or written.";

    private ExitCode() {}
}
