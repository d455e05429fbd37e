package dev.assay.grader.questions;

import dev.assay.grader.Parallel;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Candidate.Plausibility;
import dev.assay.grader.questions.ChangeBatches.Batch;
import dev.assay.grader.questions.ShortTests.ShortTest;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;

/** Examines changes of a submission, a batch at a time, with the short tests that reach them. */
final class ChangeSearch {
    /** So many changes are tried for each question that is wanted: always, for better ones, and where some lack. */
    private static final int LEAST_CHANGES = 2;
    private static final int CHANGES_FOR_BETTER = 3;
    private static final int MOST_CHANGES = 6;
    /** Changes of a small program cost little, and its sheet would show the same few again and again. */
    private static final int CHANGES_OF_SMALL_PROGRAM = 5;
    /** Better questions are looked for until so many tests have run for each that is wanted. */
    private static final int MOST_RUNS = 18;
    /** A sheet of few questions needs wrong answers all the same. */
    private static final int SPARE_CHANGES = 24;
    /** One in so many questions may have a wrong answer that its topic gives away. */
    private static final int EVERY_FOURTH = 4;

    private final ProgramRuns runs;
    private final ShortTests tests;
    private final Findings findings;
    private final List<Batch> batches;
    private final int count;
    private final int atOnce;
    /** Whether a change meets every test, however many it fails. */
    private boolean isThorough;
    private int tried;

    /**
     * @param findings gets what the changes break
     * @param batches the changes, the most promising ones first
     * @param count how many questions are wanted
     * @param atOnce how many changes are examined at the same time, at least 1
     */
    ChangeSearch(
            ProgramRuns runs, ShortTests tests, Findings findings, List<Batch> batches, int count, int atOnce) {
        this.runs = runs;
        this.tests = tests;
        this.findings = findings;
        this.batches = new ArrayList<>(batches);
        this.count = count;
        this.atOnce = atOnce;
    }

    /** Examines as many changes as every sheet needs. */
    void begin() {
        List<Mutant> first = new ArrayList<>();
        while (!batches.isEmpty() && first.size() < count * LEAST_CHANGES) {
            first.addAll(batches.removeFirst().changes());
        }
        examine(first);
    }

    /**
     * Examines more changes, if a sheet needs them. When there are no more, or too many, it lets them meet the tests
     * that they have not met, and then longer ones.
     *
     * @param chosen the best sheet that the findings so far give
     * @return false if that is good, or nothing is left to try
     */
    boolean widen(List<Candidate> chosen) {
        boolean lacksQuestions = chosen.size() - countOf(chosen, Plausibility.TOO_HIGH) < count;
        int most = lacksQuestions ? count * MOST_CHANGES + SPARE_CHANGES : count * changesForBetter(chosen);
        // Another file has other tests to tell of; the next batch by weight gives wrong answers from nearby.
        Optional<Batch> next = batches.stream()
                .filter(batch -> lacksQuestions && batch.opensFile())
                .findFirst()
                .or(() -> batches.stream().findFirst())
                .filter(batch -> tried + batch.changes().size() <= most);
        if (next.isPresent()) {
            batches.remove(next.get());
            examine(next.get().changes());
            return true;
        }
        if (!lacksQuestions || findings.changes().isEmpty() || (isThorough && !tests.widen())) {
            return false;
        }
        isThorough = true;
        Parallel.map(findings.changes(), atOnce, known -> examined(known.mutant(), known.outcomes()))
                .forEach(findings::add);
        return true;
    }

    /** How many changes are tried for each question of a sheet that is full. */
    private int changesForBetter(List<Candidate> chosen) {
        if (findings.changes().stream().mapToInt(change -> change.outcomes().size()).sum() >= count * MOST_RUNS) {
            return 0;
        }
        boolean isWeak =
                countOf(chosen, Plausibility.HIGH) > 0 || countOf(chosen, Plausibility.LOW) > count / EVERY_FOURTH;
        return runs.isSmall() ? CHANGES_OF_SMALL_PROGRAM : isWeak ? CHANGES_FOR_BETTER : 0;
    }

    private static long countOf(List<Candidate> chosen, Plausibility plausibility) {
        return chosen.stream().filter(one -> one.plausibility() == plausibility).count();
    }

    private void examine(List<Mutant> batch) {
        tried += batch.size();
        Parallel.map(runs.prepare(batch), atOnce, this::examined).stream()
                .flatMap(Optional::stream)
                .forEach(findings::add);
    }

    /** Empty if the change does not compile, or is refused. */
    private Optional<ExaminedChange> examined(Mutant change) {
        return runs.classes(change).isEmpty() ? Optional.empty() : Optional.of(examined(change, List.of()));
    }

    private ExaminedChange examined(Mutant change, List<Outcome> known) {
        SortedMap<String, byte[]> classes = runs.classes(change);
        Set<String> reaching = tests.reaching(classes);
        List<Outcome> outcomes = new ArrayList<>(known);
        for (ShortTest one : tests.all()) {
            if (reaching.contains(one.id())
                    && !isEnough(outcomes)
                    && known.stream().noneMatch(outcome -> outcome.testId().equals(one.id()))) {
                runs.outcome(classes, one.test(), one.fuel()).ifPresent(outcomes::add);
            }
        }
        Set<String> unreached = tests.ids().stream().filter(id -> !reaching.contains(id)).collect(Collectors.toSet());
        return new ExaminedChange(change, outcomes, unreached, outcomes.size() == reaching.size());
    }

    /** Nothing more is learnt after an endless loop, and little when a change fails test after test. */
    private boolean isEnough(List<Outcome> outcomes) {
        return outcomes.stream().anyMatch(one -> one.status() == Outcome.Status.SPENT)
                || (!isThorough
                        && outcomes.stream().filter(one -> !one.hasPassed()).count() > ExaminedChange.FEW_TESTS);
    }
}
