package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Correction;
import dev.assay.grader.course.Student;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.LabManifest;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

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
 * @param isWaiting whether something was handed in that is not graded yet
 * @param notes sentences for the student about points that do not come from tests, or about why there are none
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
        boolean isWaiting,
        List<String> notes) {
    private static final int MOST_CHARS = 300;

    /** Copies the list. */
    public Mark {
        notes = List.copyOf(notes);
    }

    /** One without notes. */
    public Mark(
            Student student,
            String labId,
            Optional<Integer> points,
            int reached,
            Optional<Instant> submittedAt,
            int daysLate,
            int freeDays,
            boolean isExcused,
            Optional<Attempt> attempt,
            boolean isWaiting) {
        this(student, labId, points, reached, submittedAt, daysLate, freeDays, isExcused, attempt, isWaiting, List.of());
    }

    /** One of somebody all of whose submissions have grades. */
    public Mark(
            Student student,
            String labId,
            Optional<Integer> points,
            int reached,
            Optional<Instant> submittedAt,
            int daysLate,
            int freeDays,
            boolean isExcused,
            Optional<Attempt> attempt) {
        this(student, labId, points, reached, submittedAt, daysLate, freeDays, isExcused, attempt, false);
    }

    /** One of which nobody asks where it comes from. */
    public Mark(
            Student student,
            String labId,
            Optional<Integer> points,
            int reached,
            Optional<Instant> submittedAt,
            int daysLate,
            int freeDays,
            boolean isExcused) {
        this(student, labId, points, reached, submittedAt, daysLate, freeDays, isExcused, Optional.empty());
    }

    /** The same mark of somebody who has handed in something that is not graded yet. */
    public Mark waiting() {
        return new Mark(student, labId, points, reached, submittedAt, daysLate, freeDays, isExcused, attempt, true, notes);
    }

    Mark with(Optional<Integer> newPoints, List<String> newNotes) {
        return new Mark(
                student, labId, newPoints, reached, submittedAt, daysLate, freeDays, isExcused, attempt, isWaiting, newNotes);
    }

    /** The points for an assignment with another maximum than 100, to two decimal places. There must be points. */
    BigDecimal scaledTo(BigDecimal maximum) {
        return BigDecimal.valueOf(points.orElseThrow(), 2)
                .multiply(maximum)
                .divide(BigDecimal.valueOf(LabManifest.MAX_POINTS, 2), 2, RoundingMode.HALF_UP);
    }

    /** What instructors have decided about the attempt that counts, the latest last. */
    public List<Correction> corrections() {
        return attempt.map(Attempt::corrections).orElse(List.of());
    }

    /** Sentences for the student about how the points came about; empty if they are what the tests have given. */
    public String remark() {
        if (isExcused) {
            return "Excused.";
        }
        if (points.isEmpty() && !isTooLate()) {
            return isWaiting
                    ? "Not graded yet."
                    : notes.isEmpty() ? "No submission." : String.join(" ", notes);
        }
        List<String> sentences = new ArrayList<>();
        attempt.filter(one -> !one.hasPoints())
                .map(one -> one.score().problem().orElse("no reason was recorded"))
                .ifPresent(why -> sentences.add("Cannot be graded: " + PrintableText.line(why, MOST_CHARS)));
        if (daysLate > 0) {
            String late = "%d %s late, ".formatted(daysLate, daysLate == 1 ? "day" : "days");
            sentences.add(late + (isTooLate() ? "too late to count." : "%d of them free.".formatted(freeDays)));
        }
        attempt.ifPresent(one -> one.corrections().forEach(
                correction -> sentences.add(PrintableText.line(correction.sentence(one.score()), MOST_CHARS))));
        notes.forEach(note -> sentences.add(PrintableText.line(note, Integer.MAX_VALUE)));
        return String.join(" ", sentences);
    }

    /** Whether what was handed in came so late that it does not count. */
    public boolean isTooLate() {
        return attempt.isEmpty() && daysLate > 0;
    }

    /** What is on file about the attempt that counts, or about the last one if none does; empty if there is none. */
    public Optional<ClassStore.Filed> filed(ClassStore store) {
        List<ClassStore.Filed> all = store.filed(labId, student.id());
        return all.stream()
                .filter(one -> attempt.filter(counted -> isOf(counted, one)).isPresent())
                .findFirst()
                .or(() -> all.isEmpty() ? Optional.empty() : Optional.of(all.getLast()));
    }

    private static boolean isOf(Attempt attempt, ClassStore.Filed filed) {
        return attempt.submission().equals(filed.key().submission())
                && attempt.submittedAt().equals(filed.submittedAt());
    }
}
