package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.UnmergedBranch;
import java.time.Instant;
import java.util.List;

/** Examines the branches of a student's clone that are not graded. {@link PushChecks} examines those on GitHub. */
record CloneChecks(Ledger ledger, Policy policy, Mark mark, Problems problems) {
    void check() {
        mark.basis().standing().attempts().stream()
                .flatMap(one -> ledger.classList().owner(one.stored().account()).stream())
                .distinct()
                .flatMap(owner -> ledger.fact(mark.labId(), owner, Fact.Kind.UNMERGED_BRANCHES).stream())
                .flatMap(String::lines)
                .map(UnmergedBranch::parse)
                .forEach(this::check);
    }

    private void check(UnmergedBranch branch) {
        List<Attempt> copies = mark.basis().standing().attempts().stream()
                .filter(one -> one.digest().equals(branch.sources()))
                .toList();
        if (copies.isEmpty()) {
            boolean hasNoWork = mark.reached() == 0
                    || mark.attempt()
                            .flatMap(Attempt::receipt)
                            .filter(Receipt::isStarter)
                            .isPresent();
            add(hasNoWork ? ProblemType.ONLY_OTHER_BRANCH : ProblemType.OTHER_BRANCH, branch, "");
        } else if (!isLate(branch.committedAt()) && copies.stream().allMatch(this::losesPointsForLateness)) {
            add(ProblemType.LATE_MERGE, branch, " was committed on time, at " + branch.committedAt());
        }
    }

    private boolean losesPointsForLateness(Attempt attempt) {
        boolean wouldBeBetter = mark.attempt()
                .filter(counted -> counted.points() >= attempt.points() && mark.daysLate() == 0)
                .isEmpty();
        return wouldBeBetter
                && attempt.retiming().isEmpty()
                && attempt.submittedAt().filter(this::isLate).isPresent();
    }

    private boolean isLate(Instant time) {
        return Calculation.daysLate(policy, mark, time) > 0;
    }

    private void add(ProblemType type, UnmergedBranch branch, String detail) {
        problems.add(
                type, mark.labId(), mark.student(), "branch " + branch.name() + detail, Evidence.of(branch.sources()));
    }
}
