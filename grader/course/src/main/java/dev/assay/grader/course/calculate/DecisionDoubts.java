package dev.assay.grader.course.calculate;

import dev.assay.grader.core.score.Points;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Correction;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.UnreadTests;
import java.util.List;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the doubts about decisions of staff that have lapsed, because what they were about has changed. */
final class DecisionDoubts {
    private DecisionDoubts() {}

    /** A withdrawal or retiming names a submission by its time, which the file has changed since. */
    static Stream<Doubt> contradicted(Inquiry grade) {
        return actions(grade).flatMap(entry -> {
            Decision.SubmissionRef meant = ((Decision.AboutSubmission) entry.decision()).submission();
            List<Attempt> same =
                    grade
                            .ledger()
                            .submissions(grade.labId())
                            .getOrDefault(grade.mark().student().id(), List.of())
                            .stream()
                            .filter(one -> one.digest().equals(meant.digest()))
                            .toList();
            return same.stream()
                    .filter(_ -> same.stream().noneMatch(one -> one.storedAt().equals(meant.storedAt())))
                    .filter(one -> one.retiming()
                            .filter(later -> later.number() > entry.number())
                            .isEmpty())
                    .map(one -> new Doubt(
                            entry.label(),
                            Evidence.Released.ACTION.of(entry.number(), one.storedAt()),
                            repeated(entry, one)));
        });
    }

    /** It also names the submission by its digest, which changes when the student's tests become part of it. */
    static Stream<Doubt> beforeGoals(Inquiry grade) {
        return actions(grade).flatMap(entry -> {
            Decision.SubmissionRef meant = ((Decision.AboutSubmission) entry.decision()).submission();
            return grade.attempts().stream()
                    .filter(_ -> grade.pushes()
                            .unreadTests()
                            .keys()
                            .contains(UnreadTests.key(meant.account(), meant.digest())))
                    .filter(one -> one.storedAt().equals(meant.storedAt())
                            && !one.digest().equals(meant.digest())
                            && one.retiming().isEmpty())
                    .map(one -> new Doubt(entry.label(), Evidence.of(entry.number()), repeated(entry, one)));
        });
    }

    private static Stream<Entry> actions(Inquiry grade) {
        return grade
                .ledger()
                .decisions(grade.labId())
                .getOrDefault(grade.mark().student().id(), List.of())
                .stream()
                .filter(entry ->
                        entry.decision() instanceof Decision.Withdraw || entry.decision() instanceof Decision.Retime);
    }

    private static Alternative repeated(Entry action, Attempt attempt) {
        return action.decision() instanceof Decision.Retime retime
                ? new Alternative.OtherTime(attempt, retime.time())
                : new Alternative.Without(List.of(attempt));
    }

    static Stream<Doubt> changedAfterWithdrawal(Inquiry grade) {
        Withdrawals withdrawals =
                new Withdrawals(grade.ledger(), grade.labId(), grade.mark().student(), grade.problems());
        return grade.attempts().stream()
                .flatMap(one -> withdrawals.doubt(one).stream()
                        .map(evidence -> new Doubt(one.source(), evidence, new Alternative.Without(List.of(one)))));
    }

    static Stream<Doubt> repairReadAgain(Inquiry grade) {
        return grade.mark().attempt().filter(_ -> mayHaveLostRepair(grade.mark())).stream()
                .map(one -> new Doubt(
                        "it counts without the repair",
                        Evidence.ofLostRepair(one),
                        new Alternative.Without(List.of(one))));
    }

    /** Without a receipt, nothing shows whether an upload has changed or is only read more completely now. */
    static boolean mayHaveLostRepair(Mark mark) {
        List<Attempt> all = mark.basis().standing().attempts();
        return mark.attempt()
                .filter(counted ->
                        counted.isSameAs(all.getLast()) && counted.repair().isEmpty())
                .filter(counted -> all.stream()
                        .anyMatch(one -> one.repair().isPresent()
                                && one.receipt().isEmpty()
                                && one.storedAt().equals(counted.storedAt())))
                .isPresent();
    }

    /** Staff may have meant the corrected attempt to count, or else its corrected points. */
    static Stream<Doubt> unusedCorrection(Inquiry grade) {
        Mark mark = grade.mark();
        return corrections(grade)
                .filter(one -> computed(mark, one).isEmpty())
                .filter(one -> one.testId().isPresent()
                        || !mark.attempt().map(Attempt::points).equals(one.points()))
                .map(one -> new Doubt(
                        "action " + one.number(),
                        Evidence.Released.ACTION.of(one.number(), mark.attempt().map(Attempt::digest)),
                        applied(grade, one)));
    }

    private static Alternative applied(Inquiry grade, Correction correction) {
        Mark mark = grade.mark();
        List<Attempt> others = grade.attempts().stream()
                .filter(one -> !one.digest().equals(correction.submission())
                        || Correction.computedIn(one.score(), correction.testId())
                                .isEmpty())
                .toList();
        if (others.size() < grade.attempts().size() && mark.attempt().isPresent()) {
            return new Alternative.Without(others);
        }
        int replaced = correction.testId().isEmpty()
                ? mark.reached()
                : correction.computed().orElse(0);
        int gain = Points.scaled(
                correction.points().orElseThrow() - replaced, mark.lab().testPoints());
        return new Alternative.OtherGrade(Math.max(0, mark.points().orElse(0) + gain), gain > 0);
    }

    static Stream<Doubt> outdatedCorrection(Inquiry grade) {
        return corrections(grade)
                .flatMap(one -> computed(grade.mark(), one).stream()
                        .filter(now -> !one.points().equals(Optional.of(now)))
                        .flatMap(now -> outdated(grade.mark().attempt().orElseThrow(), one, now).stream()));
    }

    private static Optional<Doubt> outdated(Attempt attempt, Correction one, int computed) {
        Alternative uncorrected = new Alternative.Uncorrected(attempt, one);
        if (one.computed().filter(then -> then != computed).isPresent()) {
            String then = StoredScore.points(one.computed().get());
            String now = StoredScore.points(computed);
            return Optional.of(new Doubt(
                    "action %d, computed %s then and %s now".formatted(one.number(), then, now),
                    Evidence.Released.RECOMPUTED.of(one.number(), then, now),
                    uncorrected));
        }
        // A failed test scores 0 under any weights, so only its maximum shows that a correction is on another scale.
        return one.testMax()
                .flatMap(then -> Correction.testMaxIn(attempt.score(), one.testId())
                        .filter(max -> !max.equals(then))
                        .map(max -> new Doubt(
                                "action %d, the test was worth %s then and %s now"
                                        .formatted(one.number(), StoredScore.points(then), StoredScore.points(max)),
                                Evidence.of(one.number(), then, max),
                                uncorrected)));
    }

    /** Correcting the total of the attempt that counts settles the corrections before it. */
    private static Stream<Correction> corrections(Inquiry grade) {
        long settled = grade.mark().corrections().stream()
                .filter(one -> one.testId().isEmpty())
                .mapToLong(Correction::number)
                .max()
                .orElse(0);
        return grade.ledger().corrections(grade.labId(), grade.mark().student().id()).stream()
                .collect(Collectors.groupingBy(Correction::submission, TreeMap::new, Collectors.toList()))
                .values()
                .stream()
                .flatMap(same -> Correction.inForce(same).stream())
                .filter(one -> one.number() >= settled && !one.isFloor());
    }

    /** The points that a correction replaces in the attempt that counts; empty if it replaces none. */
    private static Optional<Integer> computed(Mark mark, Correction one) {
        return mark.attempt()
                .filter(attempt -> attempt.digest().equals(one.submission()))
                .flatMap(attempt -> Correction.computedIn(attempt.score(), one.testId()));
    }
}
