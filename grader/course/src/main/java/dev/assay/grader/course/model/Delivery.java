package dev.assay.grader.course.model;

import java.util.Set;

/**
 * The record that a run has delivered a submission. Several runs may deliver the same one.
 *
 * @param ordinal its position in the run, from 1; 0 if that is unknown
 * @param replacedBy the number of the later run that corrected it; 0 if none did
 */
public record Delivery(Run run, Submission submission, int ordinal, long replacedBy) {
    /** Whether a later run has corrected it, and that run is not among the withdrawn ones. */
    public boolean isReplaced(Set<Long> withdrawnRuns) {
        return replacedBy != 0 && !withdrawnRuns.contains(replacedBy);
    }
}
