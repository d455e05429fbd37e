package dev.assay.grader.course.model;

/**
 * Exempts some runs or actions from one rule, so that the grades that rest on them stay as they were. Only the
 * conversion of an older database grants waivers. The names are stored.
 */
public enum Waiver {
    /** For runs: of their attempts with equal points, the first counts instead of the last. */
    LAST_OF_EQUAL_ATTEMPTS,

    /** For runs: an upload that has changed since a withdrawal counts without a sign of a resubmission. */
    CHANGE_AFTER_WITHDRAWAL,

    /** For runs: forbidden calls and missing classes in their sources withhold no grade. */
    CHECKS_OF_SOURCES,

    /** For actions: the same for the sources of a repair. */
    CHECKS_OF_REPAIR,

    /** For runs: they lack the findings about their clones, which the next update adds. */
    CLONE_FINDINGS;

    /** The setting with the numbers of the exempted runs or actions, as {@link Setting#words}. */
    public String setting() {
        return "waiver " + name();
    }
}
