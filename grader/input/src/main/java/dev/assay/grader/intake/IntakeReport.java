package dev.assay.grader.intake;

import java.util.List;
import java.util.SortedMap;

/**
 * What became of a submission's files. All texts are safe to print.
 *
 * @param doubts the reasons to think that some of the work is not among the graded sources, or out of the tests' reach
 * @param unwritten the assigned classes of which the submission has no trace
 * @param notes which files were renamed or left out
 * @param leftOut the contents of the ungraded files that the doubts concern, by path; at most {@link #MAX_KEPT_BYTES}
 */
public record IntakeReport(
        List<String> doubts, List<String> unwritten, List<String> notes, SortedMap<String, byte[]> leftOut) {
    /** How much of one submission's ungraded files is kept for staff. */
    public static final int MAX_KEPT_BYTES = 4 << 20;
}
