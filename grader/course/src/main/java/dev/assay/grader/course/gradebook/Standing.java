package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.StoredScore;
import dev.assay.grader.lab.LabManifest;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What decides a student's final grade in a lab, besides the attempts and the policy.
 *
 * @param deadline the platform's deadline for this student; it applies if it is later than the policy's
 * @param isLocalClock whether this student's times are wall-clock times stored as UTC
 * @param testPoints what a full score is worth, in hundredths of a point
 * @param manualPoints added after the late penalty
 * @param whyNothing the remark if the student has no attempt; empty for the usual one
 */
public record Standing(
        Optional<Instant> deadline,
        boolean isLocalClock,
        int testPoints,
        List<ManualPoints> manualPoints,
        Optional<String> whyNothing) {

    /** Nothing but the attempts and the policy decides. */
    public static final Standing PLAIN =
            new Standing(Optional.empty(), false, LabManifest.MAX_POINTS, List.of(), Optional.empty());

    /** Copies the list. */
    public Standing {
        manualPoints = List.copyOf(manualPoints);
    }

    /**
     * Points for one rubric item.
     *
     * @param points hundredths of a point; negative for a deduction
     * @param reason the student reads it
     */
    public record ManualPoints(String item, int points, String reason) {
        String sentence() {
            return "Points for %s: %s (%s)."
                    .formatted(item, StoredScore.points(points), reason.replaceFirst("\\.$", ""));
        }
    }
}
