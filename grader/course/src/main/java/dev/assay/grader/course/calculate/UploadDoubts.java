package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Outage;
import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The doubts that are particular to the course's server, where students see each result and can react to it. */
final class UploadDoubts {
    /** How long a student needs to notice that an upload cannot be graded, and to send another. */
    private static final Duration TIME_TO_REACT = Duration.ofMinutes(15);

    /** How long before a deadline an outage may have kept a student from submitting on time. */
    private static final Duration LAST_HOUR = Duration.ofHours(1);

    private UploadDoubts() {}

    /**
     * Whether an attempt is an upload that cannot be graded, and that needs no look from staff.
     *
     * <p>Suppose that work is due at 23:59, and a student has 80 points. An upload at 22:00 that does not compile is the
     * student's to fix, and the 80 is released. The same upload at 23:50 is a doubt once the deadline has passed, unless
     * another attempt follows it. After the deadline, the end of each late day takes the deadline's place. A student
     * without gradable work has a doubt in any case, about the last of the uploads that cost the same.
     */
    static boolean isLeftToStudent(Inquiry grade, Attempt attempt) {
        if (!attempt.isServerUpload()
                || attempt.score().isGraded()
                || attempt.repair().isPresent()) {
            return false;
        }
        if (grade.mark().attempt().filter(Attempt::hasPoints).isEmpty()) {
            return !grade.counts(attempt) && grade.attemptsAfter(attempt).anyMatch(Attempt::isServerUpload);
        }
        boolean isLatest = grade.attempts().getLast().isSameAs(attempt);
        return !(isLatest && grade.isPastDeadline() && hadNoTimeToReact(grade, attempt));
    }

    private static boolean hadNoTimeToReact(Inquiry grade, Attempt attempt) {
        Instant time = attempt.submittedAt().orElseThrow();
        return Calculation.daysLate(grade.policy(), grade.mark(), time.plus(TIME_TO_REACT))
                > Calculation.daysLate(grade.policy(), grade.mark(), time);
    }

    /** States that late work may have been on time without an outage, and that missing work may have been submitted. */
    static Stream<Doubt> outage(Inquiry grade) {
        if (grade.mark().basis().deadline().isEmpty() || !grade.isPastDeadline()) {
            return Stream.empty();
        }
        Instant deadline = grade.mark().basis().deadline().orElseThrow();
        List<Outage> outages = grade.ledger().outages(grade.labId()).stream()
                .filter(one -> one.until().isAfter(deadline.minus(LAST_HOUR)) && !grade.isLate(one.from()))
                .toList();
        if (outages.isEmpty()) {
            return Stream.empty();
        }
        // An outage that still lasts has no fixed end, so only the beginnings identify them.
        List<Instant> beginnings = outages.stream().map(Outage::from).toList();
        String detail = beginnings.stream()
                .map(time -> time.truncatedTo(ChronoUnit.SECONDS).toString())
                .collect(Collectors.joining(" and ", "down from ", ""));
        return withoutOutage(grade, deadline).map(one -> new Doubt(detail, Evidence.of(deadline, beginnings), one));
    }

    private static Stream<Alternative> withoutOutage(Inquiry grade, Instant deadline) {
        if (grade.attempts().isEmpty() && !grade.mark().isWaiting()) {
            return Stream.of(new Alternative.MoreAttempts(List.of(grade.hypothetical("", deadline, Doubt.FULL_SCORE))));
        }
        return grade.attempts().stream()
                .filter(one -> grade.isLate(one.submittedAt()) && one.retiming().isEmpty())
                .map(one -> new Alternative.OtherTime(one, deadline));
    }
}
