package dev.assay.grader.course.workflow;

import dev.assay.grader.course.calculate.UntestedWork;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Prepares spare copies for grading. A copy may share an error with its attempt, so it is also tried with the repair. */
final class CopyTrials {
    private CopyTrials() {}

    /** Stores the sources that the untried copies need, and returns what has to be graded. */
    static List<Submission> prepare(UntestedWork work, Gradebook book) {
        Attempt attempt = work.attempt();
        List<Submission> trials = new ArrayList<>();
        for (Receipt.Copy copy : work.untriedCopies()) {
            trials.add(Submission.ofCopy(attempt.stored(), copy.sources()));
            attempt.repair().ifPresent(repair -> {
                SubmittedSources merged =
                        merge(files(attempt.digest(), book), files(copy.sources(), book), files(repair.digest(), book));
                book.store().keep(merged);
                book.history().record(work.mark().labId(), copy.settingFor(repair), merged.digest());
                trials.add(Submission.ofCopy(attempt.stored(), merged.digest()));
            });
        }
        return trials;
    }

    /** Applies the differences between the original and the copy to the repaired sources, file by file. */
    private static SubmittedSources merge(List<SourceFile> original, List<SourceFile> copy, List<SourceFile> repaired) {
        Map<String, SourceFile> merged = new HashMap<>();
        repaired.forEach(file -> merged.put(file.path(), file));
        original.stream().filter(file -> !copy.contains(file)).forEach(file -> merged.remove(file.path()));
        copy.stream().filter(file -> !original.contains(file)).forEach(file -> merged.put(file.path(), file));
        return SubmittedSources.of(List.copyOf(merged.values()), List.of());
    }

    /** An unreadable upload has no sources. */
    private static List<SourceFile> files(String digest, Gradebook book) {
        return book.store().submission(digest).map(SubmittedSources::files).orElse(List.of());
    }
}
