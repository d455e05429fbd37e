package dev.assay.grader.course.model;

/**
 * The name of a value that a command has recorded for later commands. The names are stored.
 *
 * @param labId empty for a setting of the whole course
 */
public record Setting(String labId, String name) {
    /** The lab's digest at the last command that could grade. */
    public static final String LAB_DIGEST = "lab digest";

    /** The evidence of the notes that were open at the last update, separated by spaces. */
    public static final String SHOWN_NOTES = "shown notes";

    /** Set if the scores under a lab digest are from before the last change of overrides or course key. */
    public static String outdated(String labDigest) {
        return "outdated " + labDigest;
    }

    /** Set if the file of an action's manual points was imported again without its row. */
    public static String leftOver(Entry award) {
        return "left over " + award.number();
    }
}
