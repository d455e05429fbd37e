package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.PushHistory;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.Push;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Reads the doubts about work on branches that are not graded, in clones and on GitHub. */
final class BranchDoubts {
    /**
     * A version of the work that never reached the default branch.
     *
     * @param isOnlyWork whether the default branch had no points at that time
     */
    private record Branch(String detail, Submission sources, Instant time, boolean isOnlyWork) {}

    private BranchDoubts() {}

    /** Such a branch is in doubt even before the deadline, and even if it does not compile. */
    static Stream<Doubt> onlyWork(Inquiry grade) {
        return unmerged(grade)
                .filter(Branch::isOnlyWork)
                .map(one -> doubt(
                        grade,
                        one.detail() + "; the default branch earns no points",
                        one.sources(),
                        one.time(),
                        asOnlyWork(one)));
    }

    private static Evidence asOnlyWork(Branch branch) {
        return Evidence.of(branch.sources().digest()).causedBy("ONLY_OTHER_BRANCH");
    }

    /** Until the deadline, the student can still merge a branch. One that does not compile is abandoned work. */
    static Stream<Doubt> betterWork(Inquiry grade) {
        return unmerged(grade)
                .filter(one -> !one.isOnlyWork() && grade.isPastDeadline())
                .filter(one ->
                        !one.sources().digest().isEmpty() && one.sources().wasRead())
                .filter(one -> grade.tried(one.sources())
                        .map(score -> score.isGraded() || score.isMisread())
                        .orElse(true))
                .filter(one -> !grade.isAccepted(DoubtReason.OTHER_BRANCH, asOnlyWork(one)))
                .map(one -> doubt(
                        grade,
                        one.detail(),
                        one.sources(),
                        one.time(),
                        Evidence.of(one.sources().digest())));
    }

    /** Sources that are no attempt have their tried score, and a full one until then. */
    static Doubt doubt(Inquiry grade, String detail, Submission sources, Instant time, Evidence evidence) {
        Optional<StoredScore> tried = grade.tried(sources);
        StoredScore score =
                tried.filter(StoredScore::isGraded).map(StoredScore::upperBound).orElse(Doubt.FULL_SCORE);
        return new Doubt(
                        detail,
                        evidence,
                        new Alternative.OtherSources(grade.hypothetical(sources.digest(), time, score)))
                .awaiting(tried.isEmpty() && grade.isPastDeadline() ? List.of(sources) : List.of());
    }

    private static Stream<Branch> unmerged(Inquiry grade) {
        Mark mark = grade.mark();
        boolean hasNoWork = mark.reached() == 0
                || mark.attempt()
                        .flatMap(Attempt::receipt)
                        .filter(Receipt::isStarter)
                        .isPresent();
        Stream<Branch> inClones = CloneDoubts.findings(grade, CloneFinding.Kind.BRANCH)
                .filter(one -> one.copies(grade).isEmpty())
                .map(one -> new Branch(
                        "branch " + one.finding().name(),
                        one.sources(),
                        one.finding().time(),
                        hasNoWork));
        return Stream.concat(
                inClones, grade.pushes().repositories(mark).flatMap(repository -> onGitHub(grade, repository)));
    }

    private static Stream<Branch> onGitHub(Inquiry grade, Push.Repository repository) {
        return grade.ledger().unmergedVersions(grade.labId(), repository).stream()
                .filter(branch ->
                        branch.asOf().isEmpty() || (grade.isLate(branch.asOf()) && !grade.isLate(branch.pushedAt())))
                .filter(branch -> !isProbablyMerged(grade, branch))
                .map(branch -> {
                    boolean hadNoPoints = hasOnlyLatePointsAfter(grade, branch);
                    return new Branch(
                            "branch " + branch.name() + (hadNoPoints ? ", not counting late pushes after it" : ""),
                            Submission.ofCopy(repository.account(), branch.submission()),
                            branch.pushedAt()
                                    .orElseGet(
                                            () -> grade.punctual(grade.ledger().loadedAt())),
                            grade.mark().reached() == 0 || hadNoPoints);
                });
    }

    /** A deleted branch has probably been merged if the default branch changed after it, and earns points. */
    private static boolean isProbablyMerged(Inquiry grade, Push.Branch branch) {
        Instant pushed = branch.pushedAt().orElse(Instant.MAX);
        return branch.isDeleted()
                && grade.mark().reached() != 0
                && grade.pushes()
                        .items(grade.mark())
                        .anyMatch(item -> item.push().pushedAt().isAfter(pushed));
    }

    /** Points from a late push do not settle the doubt about a branch. If one was on time, LATE_MERGE reports it. */
    private static boolean hasOnlyLatePointsAfter(Inquiry grade, Push.Branch branch) {
        Instant pushed = branch.pushedAt().orElse(Instant.MAX);
        return grade.mark().reached() != 0
                && grade.mark().daysLate() > 0
                && onTimeBranch(grade, _ -> true).isEmpty()
                && grade.attempts().stream()
                        .filter(Attempt::hasPoints)
                        .allMatch(one ->
                                one.submittedAt().filter(pushed::isBefore).isPresent());
    }

    static Stream<Doubt> lateMerge(Inquiry grade) {
        Stream<Doubt> inClones = CloneDoubts.findings(grade, CloneFinding.Kind.BRANCH)
                .flatMap(branch -> {
                    Instant time = branch.finding().time();
                    String detail = "branch %s was committed %sat %s"
                            .formatted(branch.finding().name(), grade.isLate(time) ? "" : "on time, ", time);
                    return branch.copies(grade).stream()
                            .filter(one -> one.retiming().isEmpty()
                                    && grade.isLate(one.submittedAt())
                                    && time.isBefore(one.submittedAt().get()))
                            .map(one ->
                                    new Doubt(detail, Evidence.of(one.digest()), new Alternative.OtherTime(one, time)));
                });
        // An unmerged branch that has been graded has its own doubt, with its own score.
        Set<Push.Branch> graded = grade.pushes()
                .repositories(grade.mark())
                .flatMap(repository -> grade.ledger().unmergedVersions(grade.labId(), repository).stream()
                        .filter(branch -> !isProbablyMerged(grade, branch))
                        .filter(branch -> grade.tried(Submission.ofCopy(repository.account(), branch.submission()))
                                .isPresent()))
                .collect(Collectors.toSet());
        Stream<Doubt> onGitHub = onTimeBranch(grade, branch -> !graded.contains(branch)).stream()
                .flatMap(branch ->
                        PushDoubts.ifOnTime(grade, _ -> true, "; " + branch, push -> Evidence.of(push.commit())));
        return Stream.concat(inClones, onGitHub);
    }

    /** Names a branch on GitHub whose work may have been finished on time, but did not reach the default branch on time. */
    static Optional<String> onTimeBranch(Inquiry grade, Predicate<Push.Branch> isWanted) {
        return grade.pushes()
                .repositories(grade.mark())
                .flatMap(repository -> repository.branches().stream())
                .filter(branch ->
                        !grade.isLate(branch.pushedAt()) && (branch.asOf().isEmpty() || grade.isLate(branch.asOf())))
                .filter(isWanted)
                .filter(branch -> grade.pushes()
                        .items(grade.mark())
                        .noneMatch(item -> item.push().submission().equals(branch.submission())
                                && (item.kind() == PushHistory.Kind.TEMPLATE
                                        || !grade.isLate(item.push().pushedAt()))))
                .max(Comparator.comparing(branch -> branch.pushedAt().orElse(Instant.MIN)))
                .map(branch -> "the branch " + branch.name()
                        + branch.pushedAt()
                                .map(time -> " was pushed on time, at " + time)
                                .orElse(" may be on time, but GitHub has no record of its push"));
    }
}
