package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantResult;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Examines changes of a submission until there are enough questions. Every change meets a few quick tests, and only
 * those that are asked about meet the further ones that their key needs.
 */
final class ChangeSearch {
    /** For each question that is wanted at least so many changes are examined, and more as long as questions lack. */
    private static final int LEAST_CHANGES_PER_QUESTION = 2;
    private static final int MOST_CHANGES_PER_QUESTION = 8;
    /** A sheet of few questions needs wrong answers all the same. */
    private static final int SPARE_CHANGES = 24;
    /** The slowest few tests take most of the time. */
    private static final int QUICK_OF_TEN = 6;

    private final SubmittedSources submission;
    private final ProgramRuns runs;
    private final Findings findings;
    private final Iterator<List<Mutant>> batches;
    private final int count;
    private final Set<Mutant> confirmed = new HashSet<>();
    private boolean isExhausted;

    /**
     * @param findings gets what the changes break
     * @param batches the changes, the most promising ones first
     * @param count how many questions are wanted
     */
    ChangeSearch(
            SubmittedSources submission, ProgramRuns runs, Findings findings, List<List<Mutant>> batches, int count) {
        this.submission = submission;
        this.runs = runs;
        this.findings = findings;
        this.batches = batches.iterator();
        this.count = count;
    }

    /** Examines as many changes as every sheet needs. */
    void begin() {
        while (batches.hasNext() && findings.changes().size() < count * LEAST_CHANGES_PER_QUESTION) {
            examine(batches.next(), TestEffort.firstLook());
        }
    }

    /**
     * The questions of the sheet.
     *
     * @param choice chooses questions by the findings so far
     */
    List<Candidate> finish(Supplier<List<Candidate>> choice) {
        List<Candidate> chosen = choice.get();
        while ((chosen.size() < count && widen()) || confirm(chosen)) {
            chosen = choice.get();
        }
        return chosen;
    }

    /** Examines more changes; when a short program has no more, its changes meet all tests. False if nothing is left. */
    private boolean widen() {
        if (isExhausted || findings.changes().size() >= count * MOST_CHANGES_PER_QUESTION + SPARE_CHANGES) {
            return false;
        }
        isExhausted = !batches.hasNext();
        if (isExhausted) {
            examine(
                    findings.changes().stream()
                            .filter(change -> change.tests(Outcome.Status.SPENT).isEmpty())
                            .map(MutantResult::mutant)
                            .toList(),
                    TestEffort.all(ids(runs.passed())));
        } else {
            examine(batches.next(), TestEffort.firstLook());
        }
        return true;
    }

    /** "What can go wrong" names no test, so its change meets all quick ones. False if all such changes have. */
    private boolean confirm(List<Candidate> chosen) {
        List<Mutant> open = chosen.stream()
                .filter(one -> one.question().kind() == Question.Kind.WHAT_BREAKS)
                .map(Candidate::change)
                .filter(change -> !confirmed.contains(change))
                .toList();
        examine(open, TestEffort.all(quickTests()));
        return confirmed.addAll(open);
    }

    /** Whether a change passes every test that the submission passes. */
    boolean passesAll(Mutant change) {
        return examine(List.of(change), TestEffort.untilFailure()).stream()
                .anyMatch(result -> result.tests(Outcome.Status.PASSED).size() == runs.passed().size());
    }

    /** Ids of the quicker ones among the tests that the submission passes. */
    Set<String> quickTests() {
        List<Outcome> passed = runs.passed();
        return ids(passed.subList(0, Math.ceilDiv(passed.size() * QUICK_OF_TEN, 10)));
    }

    private List<MutantResult> examine(List<Mutant> changes, TestEffort effort) {
        List<MutantResult> results = runs.changed(submission, changes, effort);
        results.forEach(findings::add);
        return results;
    }

    /** The ids of the tests of some outcomes. */
    static Set<String> ids(List<Outcome> outcomes) {
        return outcomes.stream().map(Outcome::testId).collect(Collectors.toSet());
    }
}
