package dev.assay.labs.shards.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.PutResult;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Refused;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.simulator.Violation;

/** What has come of the tries of one write, at all groups, and what a clerk may therefore say of it. */
final class PutTries {
    private int applied;
    private boolean isReportedRefused;
    private boolean hadSilence;
    private boolean isRefusedAfterSilence;

    void executed(GroupOperation operation, GroupAnswer answer) {
        if (operation instanceof Put) {
            applied += answer instanceof Applied ? 1 : 0;
            isRefusedAfterSilence |= hadSilence && answer instanceof Refused;
            Situation.REFUSED_IN_DOUBT.reachedIf(isRefusedAfterSilence);
            Require.that("once", applied <= 1, "One call of put() wrote the key twice. It may write at most once.");
        }
    }

    void unanswered(GroupOperation operation) {
        hadSilence |= operation instanceof Put;
    }

    boolean isWrittenAfterRefusal() {
        return isReportedRefused && applied > 0;
    }

    void requireTrue(PutResult told) {
        isReportedRefused = told == PutResult.REFUSED;
        switch (told) {
            case null -> throw Violation.of("API", "The clerk's put returned null.");
            case DONE -> Require.that("truth", applied == 1, "put() returned DONE, but none of its attempts wrote"
                    + " the value.");
            case REFUSED -> Require.that("truth", applied == 0,
                    "put() returned REFUSED, but one of its attempts wrote the value.");
            case MAYBE -> Require.that("truth", isRefusedAfterSilence,
                    "put() returned MAYBE, but none of its attempts was refused after one that ended with"
                            + " OutcomeUnknown.");
        }
    }
}
