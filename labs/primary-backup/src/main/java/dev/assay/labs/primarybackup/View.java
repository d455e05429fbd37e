package dev.assay.labs.primarybackup;

/**
 * The roles of the servers for some period. The view service sends it in answer to {@link Ping} and {@link GetView}. A
 * server that is neither primary nor backup is <em>idle</em>.
 *
 * @param number 0 for {@link #INITIAL}, and one more for each later view
 * @param primary the id of the primary; {@link #NONE} only in view 0
 * @param backup the id of the backup, or {@link #NONE}
 */
public record View(long number, int primary, int backup) {
    /** Stands for a role that no server has. */
    public static final int NONE = -1;

    /** The view before any server has pinged. */
    public static final View INITIAL = new View(0, NONE, NONE);
}
