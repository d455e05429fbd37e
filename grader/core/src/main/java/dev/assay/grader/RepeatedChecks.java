package dev.assay.grader;

import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;

/** Runs one student's checks in the same test process, and replaces it whenever a check may have damaged it. */
final class RepeatedChecks {
    private final Examiner examiner;
    private OwnTests previousOwnTests = OwnTests.NONE;

    RepeatedChecks(Examiner fresh) {
        examiner = fresh.keepingChildren();
    }

    /** Runs the tests. The examiner itself replaces a process that has crashed. */
    synchronized ExaminationResult examine(ExaminationRequest request, OwnTests own, ExaminationProgress progress) {
        // Own tests are unrestricted. A thread or a setting that an old version left behind must not outlive the fix.
        if (!own.sources().equals(previousOwnTests.sources())) {
            endProcess();
        }
        previousOwnTests = own;
        ExaminationResult result = examiner.examine(request, progress);
        boolean isReusable = result instanceof ExaminationResult.Outcomes run
                && run.outcomes().stream().noneMatch(outcome -> outcome.status() == Outcome.Status.SPENT);
        if (!isReusable) {
            endProcess();
        }
        return result;
    }

    void endProcess() {
        examiner.endIdleChildren();
    }
}
