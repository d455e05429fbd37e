package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.input.lab.LabManifest;
import java.util.List;

/**
 * What a reader states about one grade: that an alternative may be the truth. It does not decide whether that matters.
 *
 * @param detail follows the student's name; may be empty
 * @param evidence a reason's doubts with the same evidence are one case, which staff accept together
 * @param isAssumed whether the alternative's score is only an upper bound, so that later work supersedes it
 * @param untried the stored sources whose grading would replace an assumed score with an observed one
 */
record Doubt(String detail, Evidence evidence, Alternative alternative, boolean isAssumed, List<Submission> untried) {
    static final StoredScore FULL_SCORE = StoredScore.assumed(LabManifest.MAX_POINTS);

    Doubt(String detail, Evidence evidence, Alternative alternative) {
        this(detail, evidence, alternative, false, List.of());
    }

    /** The same doubt, which lapses if its attempt does not count and gradable work with no greater penalty follows. */
    Doubt assumed() {
        return new Doubt(detail, evidence, alternative, true, untried);
    }

    /** The same doubt for a {@linkplain Evidence#causedBy further cause} of its reason, which the remark explains. */
    Doubt causedBy(String cause, String remark) {
        String both = detail.isEmpty() ? remark : detail + ": " + remark;
        return new Doubt(both, evidence.causedBy(cause), alternative, isAssumed, untried);
    }

    /** The same doubt, which asks for these sources to be graded if it matters. */
    Doubt awaiting(List<Submission> sources) {
        return new Doubt(detail, evidence, alternative, isAssumed, sources);
    }
}
