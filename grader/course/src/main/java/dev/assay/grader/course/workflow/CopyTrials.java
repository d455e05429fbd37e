package dev.assay.grader.course.workflow;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.OpenDoubts;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.UntestedWork;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Prepares the sources that are no attempts for grading: spare copies, branches and the like. A copy may share an error
 * with its attempt, so it is also tried with the repair.
 */
public final class CopyTrials {
    private CopyTrials() {}

    /** The sources whose scores could settle a doubt in a lab. Those of an outdated attempt wait until it is regraded. */
    public static List<Result> of(Term term, String labId, GradeInputs current, Gradebook book) {
        OpenDoubts doubts = term.doubts(labId);
        Ledger ledger = book.ledger();
        Stream<Submission> copies = doubts.untested().stream()
                .filter(one -> one.attempt().grade().key().identity().hasSameLabAs(current))
                .flatMap(one -> prepare(one, ledger, book).stream());
        Stream<Submission> others = doubts.untried(current).stream()
                .filter(one -> book.store().submission(one.digest()).isPresent());
        return Stream.concat(copies, others).distinct().map(Result::stored).toList();
    }

    /** What a command says before it grades them. */
    public static String announcement(String labId, List<Result> work) {
        return "%s: trying %d spare %s"
                .formatted(labId, work.size(), work.size() == 1 ? "copy or branch" : "copies or branches");
    }

    /** Stores the sources that the untried copies need, and returns what has to be graded. */
    private static List<Submission> prepare(UntestedWork work, Ledger ledger, Gradebook book) {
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
        String labId = work.mark().labId();
        work.overlay().filter(one -> one.score(ledger, labId).isEmpty()).ifPresent(overlay -> {
            SubmittedSources combined = overlay.layers().stream()
                    .map(digest -> SubmittedSources.of(files(digest, book), List.of()))
                    .reduce((earlier, later) -> later.over(earlier))
                    .orElseThrow();
            book.store().keep(combined);
            book.history().record(labId, overlay.setting(), combined.digest());
            if (!combined.digest().equals(attempt.graded().digest())) {
                trials.add(Submission.ofCopy(attempt.stored(), combined.digest()));
            }
        });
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
