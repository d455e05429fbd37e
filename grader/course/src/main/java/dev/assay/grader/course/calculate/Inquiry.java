package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.LateRule;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.people.Person;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * One student's grade in one lab, with everything that the reader of a {@link DoubtReason} may consult.
 *
 * @param marks the student's grades in all labs, in the order in which they are due
 */
public record Inquiry(
        Ledger ledger,
        Policy policy,
        Sections sections,
        Problems problems,
        LabPushes pushes,
        List<Mark> marks,
        Mark mark) {
    String labId() {
        return mark.labId();
    }

    Person person() {
        return ledger.classList().withId(mark.student().id()).orElseThrow();
    }

    StudentTerm term() {
        return StudentTerm.of(policy, marks);
    }

    /** The attempts that are not withdrawn, the latest last. */
    List<Attempt> attempts() {
        return mark.basis().standing().attempts();
    }

    boolean counts(Attempt attempt) {
        return mark.attempt().filter(attempt::isSameAs).isPresent();
    }

    boolean isAccepted(DoubtReason reason, Evidence evidence) {
        return problems.isAccepted(reason, labId(), mark.student().id(), evidence);
    }

    /** The {@linkplain Problem.Case#evidence evidence} that a problem about a single attempt would have for this one. */
    public Optional<String> evidenceAbout(Attempt attempt, DoubtReason reason) {
        return Evidence.about(labId(), attempt, List.of()).stream()
                .filter(one -> one.getKey() == reason)
                .map(Map.Entry::getValue)
                .findFirst()
                .map(facts ->
                        Problems.digest(reason.name(), labId(), mark.student().id(), facts.text()));
    }

    boolean isLate(Instant time) {
        return Calculation.daysLate(policy, mark, time) > 0;
    }

    /** Work without a time is not late. */
    boolean isLate(Optional<Instant> time) {
        return time.filter(this::isLate).isPresent();
    }

    /** The given time, or the student's deadline if the time is late. */
    Instant punctual(Instant time) {
        return isLate(time) ? mark.basis().deadline().orElseThrow() : time;
    }

    /** Whether students go on to work for a later checkpoint in this lab's repositories. */
    boolean hasLaterCheckpoint() {
        return ledger.course().stream()
                .flatMap(course -> course.otherCheckpoints(labId()).stream())
                .anyMatch(other -> policy.dueOrNever(other).isAfter(policy.dueOrNever(labId())));
    }

    /** The resubmissions after a real or hypothetical attempt that have no greater penalty. */
    public Stream<Attempt> attemptsAfter(Attempt attempt) {
        int index = attempts().indexOf(attempt);
        int penalty = penalty(attempt);
        return attempts().stream()
                .skip(index + 1)
                .filter(one -> index >= 0
                        ? !UntestedDoubts.cameTogether(attempt, one)
                        : StudentTerm.BY_TIME.compare(one, attempt) > 0)
                .filter(one -> penalty(one) <= penalty);
    }

    /** In percent; more than 100 for an attempt that is too late to count. */
    private int penalty(Attempt attempt) {
        LateRule rule = policy.lateIn(labId());
        int late = attempt.submittedAt()
                .map(time -> Calculation.daysLate(policy, mark, time))
                .orElse(0);
        int free = FreeDays.of(policy, mark.student().id()).usableIn(labId(), marks);
        return late > rule.maxDays() ? Integer.MAX_VALUE : rule.penalty(Math.max(0, late - free));
    }

    /** The score of stored sources that are no attempt; empty until the lab's current version has graded them. */
    Optional<StoredScore> tried(Submission sources) {
        return ledger.tried(labId(), sources)
                .filter(grade -> mark.reportedAttempt()
                        .filter(one -> one.graded().wasRead())
                        .map(one -> one.grade()
                                .key()
                                .identity()
                                .hasSameLabAs(grade.key().identity()))
                        .orElse(true))
                .map(StoredGrade::score);
    }

    /** Whether the student can no longer submit on time, or has no deadline. */
    boolean isPastDeadline() {
        return mark.basis().deadline().isEmpty() || isLate(ledger.loadedAt());
    }

    /** An attempt that the student has not made, as it would count. */
    Attempt hypothetical(String digest, Instant time, StoredScore score) {
        return Attempt.hypothetical(mark.student(), digest, time, score);
    }
}
