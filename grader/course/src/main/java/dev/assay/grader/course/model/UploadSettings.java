package dev.assay.grader.course.model;

/**
 * The settings of an assignment that accepts uploads on the course's server.
 *
 * @param dailyLimit how many hidden test results a student sees in any 24 hours; at least 1
 */
public record UploadSettings(int dailyLimit) {
    /** The settings of an assignment that states none. */
    public static final UploadSettings DEFAULT = new UploadSettings(5);
}
