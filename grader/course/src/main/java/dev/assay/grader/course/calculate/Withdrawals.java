package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CanvasName;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Delivery;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Run;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Waiver;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Doubts the uploads that follow a student's withdrawal, until a platform or staff confirm a resubmission. */
final class Withdrawals {
    private static final DoubtReason TYPE = DoubtReason.CHANGED_AFTER_WITHDRAWAL;

    private final Ledger ledger;
    private final String labId;
    private final Student student;
    private final Problems problems;
    private final List<Entry> withdrawals;
    private final Map<Delivery, Boolean> isWithdrawn;

    Withdrawals(Ledger ledger, String labId, Student student, Problems problems) {
        this.ledger = ledger;
        this.labId = labId;
        this.student = student;
        this.problems = problems;
        withdrawals = ledger.decisions(labId).getOrDefault(student.id(), List.of()).stream()
                .filter(entry -> entry.decision() instanceof Decision.Withdraw)
                .toList();
        isWithdrawn = withdrawals.isEmpty() ? Map.of() : ledger.deliveries(labId, student.id());
    }

    boolean isAccepted(Attempt attempt) {
        return doubt(attempt).filter(this::isAccepted).isPresent();
    }

    /** Whether the withdrawn files have returned in place of a doubtful attempt that nobody has accepted. */
    boolean isTakenBack(Attempt attempt) {
        Run last = attempt.provenance().run();
        return doubt(attempt).filter(evidence -> !isAccepted(evidence)).isPresent()
                && isWithdrawn.keySet().stream()
                        .filter(one -> isWithdrawn.get(one) && one.run().number() > last.number())
                        .filter(one -> !isResubmission(one.submission(), last))
                        .anyMatch(one -> succeeds(one.run(), last));
    }

    /** A source that was already in use beside the other one says nothing about it. */
    private boolean succeeds(Run next, Run last) {
        String name = next.source().name();
        return name.equals(last.source().name())
                || before(last).noneMatch(one -> one.run().source().name().equals(name));
    }

    /** Empty if the attempt is not in doubt. */
    Optional<Evidence> doubt(Attempt attempt) {
        Run first = attempt.provenance().firstRun();
        return withdrawals.reversed().stream()
                .filter(withdrawal -> follows(first, withdrawal))
                .findFirst()
                .filter(_ -> !isWaived(first) && !isResubmission(attempt.stored(), first))
                .filter(withdrawal -> before(first).noneMatch(one -> ends(one, withdrawal)))
                .map(withdrawal -> evidence(attempt.stored(), withdrawal));
    }

    private boolean ends(Delivery one, Entry withdrawal) {
        Submission row = one.submission();
        return follows(one.run(), withdrawal)
                && !isWithdrawn.get(one)
                && (isResubmission(row, one.run())
                        || isAccepted(evidence(row, withdrawal))
                        || (isWaived(one.run()) && hasNewSources(row, one.run())));
    }

    /** Whether it has a platform's number, a time or a commit that no run before this one had. */
    private boolean isResubmission(Submission row, Run run) {
        List<Submission> known = before(run).map(Delivery::submission).toList();
        // Uncommitted changes in a clone get a number too, with the time of the last commit.
        boolean hasPlatformNumber = row.sequence() > 0
                && (row.submittedAt().isEmpty()
                        || !CanvasName.readings(row.fileName()).isEmpty());
        boolean isCommit = row.origin().startsWith("git:") || run.is(Source.Role.PUSHES);
        return (hasPlatformNumber && known.stream().noneMatch(old -> old.sequence() == row.sequence()))
                || (row.submittedAt().isPresent()
                        && known.stream().noneMatch(old -> old.submittedAt().equals(row.submittedAt())))
                || (isCommit && hasNewSources(row, run));
    }

    private boolean isWaived(Run run) {
        return ledger.isWaived(Waiver.CHANGE_AFTER_WITHDRAWAL, run.number());
    }

    private boolean hasNewSources(Submission row, Run run) {
        return before(run).noneMatch(old -> old.submission().digest().equals(row.digest()));
    }

    private Stream<Delivery> before(Run run) {
        return isWithdrawn.keySet().stream().filter(one -> one.run().number() < run.number());
    }

    private static boolean follows(Run run, Entry withdrawal) {
        return run.startedAt().filter(time -> !time.isBefore(withdrawal.time())).isPresent();
    }

    private static Evidence evidence(Submission row, Entry withdrawal) {
        return Evidence.of(row.digest(), withdrawal.number());
    }

    private boolean isAccepted(Evidence evidence) {
        return problems.isAccepted(TYPE, labId, student.id(), evidence);
    }
}
