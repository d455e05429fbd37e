package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import java.util.Optional;
import java.util.Set;

/**
 * What a sheet needs of the tests that are not short. With a large program they take longer than all else together, so
 * they are run only as far as there is a reason.
 */
final class LongTests {
    private final LabManifest lab;
    private final ProgramRuns runs;
    private final ShortTests shortTests;
    private final int atOnce;

    /** @param atOnce how many tests run at the same time, at least 1 */
    LongTests(LabManifest lab, ProgramRuns runs, ShortTests shortTests, int atOnce) {
        this.lab = lab;
        this.runs = runs;
        this.shortTests = shortTests;
        this.atOnce = atOnce;
    }

    /**
     * The submission's first failure.
     *
     * @param suspects ids of the tests in which it is looked for. If there is no such set: in all, if the
     *     program is small; else in the public ones, and those that it was seen to fail early
     */
    Optional<Outcome> firstFailure(Optional<Set<String>> suspects) {
        return FailureSearch.first(lab, shortTests.ids(), test -> {
            boolean isSuspect = suspects.map(ids -> ids.contains(test.id()))
                    .orElseGet(() -> runs.isSmall() || !test.isHidden() || shortTests.hasFailed(test.id()));
            return isSuspect ? Optional.of(runs.own(test)).filter(one -> !one.hasPassed()) : Optional.empty();
        }, atOnce);
    }

    /** Whether a change is proven to pass all of them. */
    boolean arePassedWith(Mutant change) {
        return FailureSearch.first(lab, shortTests.ids(), test -> failure(change, test), atOnce).isEmpty();
    }

    private Optional<Outcome> failure(Mutant change, LabManifest.Test test) {
        return runs.outcome(runs.classes(change), test, lab.fuelPerTest())
                .or(() -> Optional.of(Outcome.skipped(test.id(), "")))
                .filter(one -> !one.hasPassed());
    }
}
