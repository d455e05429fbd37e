package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.input.intake.PrintableText;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * What a student gets for a lab.
 *
 * @param points hundredths of a point, what was lost by lateness and extra credit considered; empty if nothing that
 *     counts was handed in, or the student is excused
 * @param reached hundredths of a point before that, corrections considered
 * @param submittedAt the attempt that counts; empty if nobody said when
 * @param daysLate days that had begun after it was due, exceptions considered; of the first attempt if all came too
 *     late to count
 * @param freeDays how many of them were free
 * @param isExcused whether the lab does not count for this student
 * @param attempt the attempt that counts; empty if there is none, or it came too late
 * @param basis how it was calculated
 */
public record Mark(
        Student student,
        String labId,
        Optional<Integer> points,
        int reached,
        Optional<Instant> submittedAt,
        int daysLate,
        int freeDays,
        boolean isExcused,
        Optional<Attempt> attempt,
        Basis basis)
        implements FreeDays.Use {
    /**
     * The inputs and steps of a final grade.
     *
     * @param deadline the student's own
     * @param hasTooLateWork whether an attempt that came too late to count would have had more points
     * @param hold present if the grade is kept out of exports or feedback
     * @param choice for a student with several attempts, a sentence that names the reported one, and then why others
     *     do not count; otherwise empty
     * @param comments the published ones on the work that counts, by file and line
     */
    public record Basis(
            Standing standing,
            List<Step> steps,
            Optional<Instant> deadline,
            boolean hasTooLateWork,
            Optional<Hold> hold,
            List<String> choice,
            List<LineComment> comments) {
        /** Whether the grade is kept out of exports or feedback. */
        public boolean isWithheld() {
            return hold.isPresent();
        }
    }

    /** What a withheld grade waits for. */
    public enum Hold {
        STAFF("Withheld until the instructor has checked it."),
        GRADING("Not graded yet."),
        MARKING("Not marked yet."),
        STUDENT("Not final yet, because the assignment is still open."),
        DAILY_LIMIT("Not shown yet, because the daily limit hides a result.");

        private final String remark;

        Hold(String remark) {
            this.remark = remark;
        }
    }

    /** The same grade as exports and feedback show it while a problem blocks it. */
    Mark withheld(Hold hold, Predicate<Attempt> isVisible) {
        return new Mark(student, labId, Optional.empty(), reached, submittedAt, daysLate, freeDays, false,
                attempt.filter(isVisible),
                new Basis(basis.standing().withOnly(isVisible), List.of(), basis.deadline(), false, Optional.of(hold),
                        basis.standing().attempts().stream().allMatch(isVisible) ? basis.choice() : List.of(),
                        List.of()));
    }

    Mark withComments(List<LineComment> comments) {
        return new Mark(student, labId, points, reached, submittedAt, daysLate, freeDays, isExcused, attempt,
                new Basis(basis.standing(), basis.steps(), basis.deadline(), basis.hasTooLateWork(), basis.hold(),
                        basis.choice(), comments));
    }

    /** The same grade for a student who may not yet learn anything about its attempts. */
    public Mark concealed() {
        return withheld(Hold.DAILY_LIMIT, _ -> false);
    }

    /** The steps of its calculation, in order. */
    public List<Step> steps() {
        return basis.steps();
    }

    /** The settings of its lab. */
    public CourseFile.LabSettings lab() {
        return basis.standing().lab();
    }

    /** Whether an attempt has no score yet. */
    public boolean isWaiting() {
        return basis.standing().isWaiting();
    }

    /** Whether the instructor has set the final grade. */
    public boolean isSet() {
        return basis.standing().setGrade().isPresent();
    }

    /** Whether it is the 0 that the course gives for missing work. */
    public boolean isMissing() {
        return points.isPresent() && steps().stream().anyMatch(step -> step.topic().equals(Step.MISSING));
    }

    /** Whether it is 0 only because the submission cannot be graded, and no instructor has judged the work. */
    public boolean isZeroByDefault() {
        return attempt.filter(one -> !one.hasPoints()).isPresent() && points.equals(Optional.of(0)) && !isSet()
                && basis.standing().manualPoints().isEmpty();
    }

    /** The points for an assignment with another maximum than the lab's, to two decimal places. There must be points. */
    public BigDecimal scaledTo(BigDecimal maximum) {
        return BigDecimal.valueOf(points.orElseThrow(), 2)
                .multiply(maximum)
                .divide(BigDecimal.valueOf(lab().maxPoints(), 2), 2, RoundingMode.HALF_UP);
    }

    /** What instructors have decided about the attempt that counts, the latest last. */
    public List<Correction> corrections() {
        return attempt.map(Attempt::effectiveCorrections).orElse(List.of());
    }

    /**
     * Sentences for the student about how the points came about; empty if they are what the tests have given. Markers'
     * comments keep their line breaks.
     */
    public String remark() {
        if (isExcused) {
            return "Excused.";
        }
        if (points.isEmpty() && (isWaiting() || basis.isWithheld())) {
            return (isWaiting() ? Hold.GRADING : basis.hold().orElseThrow()).remark;
        }
        String text = steps().stream().map(Step::remark).filter(one -> !one.isEmpty()).collect(Collectors.joining(" "));
        return text.isEmpty() && points.isEmpty() ? "No submission." : PrintableText.prose(text);
    }

    /** Whether what was handed in came so late that it does not count. */
    public boolean isTooLate() {
        return attempt.isEmpty() && daysLate > 0;
    }

    /** The attempt that feedback is about: the one that counts, or else the last; empty if there is none. */
    public Optional<Attempt> reportedAttempt() {
        return attempt.or(() -> basis.standing().attempts().reversed().stream().findFirst());
    }
}
