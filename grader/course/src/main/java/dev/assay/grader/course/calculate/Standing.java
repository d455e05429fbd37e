package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/**
 * What decides a student's final grade in a lab, besides the policy.
 *
 * @param deadline the platform's deadline for this student; it applies if it is later than the policy's
 * @param isLocalClock whether this student's times are wall-clock times stored as UTC
 * @param manualPoints added after the late penalty
 * @param setGrade replaces the calculated grade
 * @param facts steps that come before the calculation, such as the student's group
 * @param attempts those that are not withdrawn, the latest last
 * @param isWaiting whether an attempt has no score yet
 * @param whyNothing the remark if the student has no attempt; empty for the usual one
 * @param readUntil when the submissions that were read are from; empty if they cannot show that work is missing
 * @param accepted the attempts about which staff have accepted a problem
 * @param firstOfEquals the attempts among which the first counts if their points are equal
 * @param lowered the scores that regrades have lowered, by the digest of their sources if staff have kept one
 */
public record Standing(
        Optional<Instant> deadline,
        boolean isLocalClock,
        CourseFile.LabSettings lab,
        List<Item> manualPoints,
        Optional<CourseFile.SetGrade> setGrade,
        List<Step> facts,
        List<Attempt> attempts,
        boolean isWaiting,
        Optional<String> whyNothing,
        Optional<Instant> readUntil,
        Set<Submission> accepted,
        Set<Submission> firstOfEquals,
        Map<String, List<StoredScore>> lowered) {
    /**
     * Points for one rubric item.
     *
     * @param points hundredths of a point; negative for a deduction
     * @param reason the student reads it; may be empty
     */
    public record Item(String name, int points, String reason, String source) {}

    /** The standing of a student about whom nothing is stored. */
    public static Standing empty(CourseFile.LabSettings lab) {
        return new Standing(
                Optional.empty(),
                false,
                lab,
                List.of(),
                Optional.empty(),
                List.of(),
                List.of(),
                false,
                Optional.empty(),
                Optional.empty(),
                Set.of(),
                Set.of(),
                Map.of());
    }

    Standing withOnly(Predicate<Attempt> isKept) {
        return with(attempts.stream().filter(isKept).toList(), readUntil);
    }

    Standing withAttempts(List<Attempt> others) {
        return with(others, readUntil);
    }

    /** The same work under another platform deadline and other points. */
    Standing under(Optional<Instant> platformDeadline, CourseFile.LabSettings settings) {
        return new Standing(
                platformDeadline,
                isLocalClock,
                settings,
                manualPoints,
                setGrade,
                facts,
                attempts,
                isWaiting,
                whyNothing,
                readUntil,
                accepted,
                firstOfEquals,
                lowered);
    }

    Standing withReadUntil(Optional<Instant> time) {
        return with(attempts, time);
    }

    private Standing with(List<Attempt> others, Optional<Instant> time) {
        return new Standing(
                deadline,
                isLocalClock,
                lab,
                manualPoints,
                setGrade,
                facts,
                others,
                isWaiting,
                whyNothing,
                time,
                accepted,
                firstOfEquals,
                lowered);
    }
}
