package dev.assay.grader.questions;

import dev.assay.grader.Parallel;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.ShortTests.ShortTest;
import dev.assay.grader.trace.FailedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Makes the questions of one sheet: examines changes until there are enough, chooses, and records their runs. */
final class SheetMaker {
    /** To be the true answer of a question counts like being a wrong one of so many. */
    private static final int WEIGHT_OF_TRUTH = 2;

    private final LabManifest lab;
    private final ConsequenceReader reader;
    private final ProgramRuns runs;
    private final ShortTests tests;
    private final Draw draw;
    private final int atOnce;
    private final Findings findings;

    /** @param atOnce how many children work at the same time, at least 1; the questions do not depend on it */
    SheetMaker(LabManifest lab, ConsequenceReader reader, ProgramRuns runs, ShortTests tests, Draw draw, int atOnce) {
        this.lab = lab;
        this.reader = reader;
        this.runs = runs;
        this.tests = tests;
        this.draw = draw;
        this.atOnce = atOnce;
        this.findings = new Findings(reader);
    }

    /**
     * The questions, from easy to hard; fewer than are wanted if no more can be asked.
     *
     * @param changes all that may be asked about
     * @param suspects as for {@link LongTests#firstFailure}
     */
    List<Question> questions(ChangeWords words, List<Mutant> changes, Optional<Set<String>> suspects, int count) {
        LongTests longTests = new LongTests(lab, runs, tests, atOnce);
        Optional<Outcome> failure = longTests.firstFailure(suspects);
        failure.ifPresent(findings::exclude);
        // What only hidden tests notice can seldom be told in more words than a title.
        Predicate<Mutant> isDull = change -> words.isToGuard(change) || !tests.hasPublic(tests.running(change));
        ChangeSearch search = new ChangeSearch(
                runs, tests, findings, ChangeBatches.of(changes, tests::running, isDull, draw), count, atOnce);
        search.begin();
        boolean triesAllTests = failure.isEmpty() && runs.isSmall();
        List<Candidate> madeOnce = new ArrayList<>(new NextStepSearch(runs, tests, findings, draw).questions());
        new LineQuestions(words, findings, draw, _ -> 0).unnoticed(triesAllTests)
                .filter(one -> !triesAllTests || longTests.arePassedWith(one.change()))
                .ifPresent(madeOnce::add);
        failure.flatMap(this::ownFailure).ifPresent(madeOnce::add);
        List<Candidate> chosen;
        do {
            chosen = new QuestionChoice(lab, findings, draw, count).from(candidates(madeOnce, words));
        } while (search.widen(chosen));
        return Parallel.map(withFewRepeats(chosen, words, triesAllTests), atOnce, this::recorded);
    }

    /** All that can be asked by the findings so far. */
    private List<Candidate> candidates(List<Candidate> madeOnce, ChangeWords words) {
        List<Candidate> all = new ArrayList<>(madeOnce);
        // A longer test, once it counts as short, may notice a change.
        all.removeIf(one -> one.question().kind() == Question.Kind.UNNOTICED
                && !findings.get(one.change()).isUnnoticed());
        all.addAll(new ConsequenceQuestions(words, findings, draw, _ -> 0).all());
        all.addAll(new LineQuestions(words, findings, draw, _ -> 0).aboutFailures());
        return all;
    }

    /**
     * The same questions with wrong answers that are, where there is a choice, not the true ones of other questions and
     * not the same again and again: else one question helps to solve the next.
     */
    private List<Candidate> withFewRepeats(List<Candidate> chosen, ChangeWords words, boolean triesAllTests) {
        Map<String, Integer> uses = new HashMap<>();
        for (Candidate one : chosen) {
            uses.merge(Candidate.place(one.change()), WEIGHT_OF_TRUTH, Integer::sum);
            uses.merge(one.truth().id(), WEIGHT_OF_TRUTH, Integer::sum);
        }
        LineQuestions lines = new LineQuestions(words, findings, draw, id -> uses.getOrDefault(id, 0));
        ConsequenceQuestions consequences =
                new ConsequenceQuestions(words, findings, draw, id -> uses.getOrDefault(id, 0));
        List<Candidate> all = new ArrayList<>();
        for (Candidate one : chosen) {
            Optional<Candidate> again = switch (one.question().kind()) {
                case WHAT_BREAKS -> consequences.whatBreaks(findings.get(one.change()));
                case WHICH_TEST -> consequences.whichTest(findings.get(one.change()));
                case WHICH_LINE -> lines.whichLine(findings.get(one.change()), one.truth());
                case UNNOTICED -> lines.unnoticed(findings.get(one.change()), triesAllTests);
                case NEXT_STEP, OWN_FAILURE -> Optional.empty();
            };
            all.add(again.orElse(one));
            all.getLast().wrong().forEach(id -> uses.merge(id, 1, Integer::sum));
        }
        return all;
    }

    /** The question about the first failure of a submission that fails. */
    private Optional<Candidate> ownFailure(Outcome outcome) {
        LabManifest.Test test = lab.test(outcome.testId()).orElseThrow();
        Optional<FailedRun> run = test.isHidden() || outcome.status() != Outcome.Status.FAILED
                ? Optional.empty()
                : runs.failure(runs.classes(), test, lab.fuelPerTest());
        List<Consequence> sentences = findings.consequences().stream()
                .filter(one -> one.isBrief() && !one.rule().equals(outcome.rule()))
                .toList();
        List<Consequence> titles = tests.all().stream().map(one -> reader.title(one.own())).toList();
        return reader.read(outcome)
                .filter(Consequence::isBrief)
                .flatMap(one -> OwnFailure.about(one, test.title(), run, sentences, draw))
                .or(() -> OwnFailure.about(reader.title(outcome), test.title(), run, titles, draw));
    }

    /** The question with the recording of a run in which its true answer shows. */
    private Question recorded(Candidate one) {
        return switch (one.question().kind()) {
            case WHAT_BREAKS, WHICH_TEST, WHICH_LINE -> {
                ShortTest test = tests.get(one.truth().testId());
                yield one.question().with(runs.failure(runs.classes(one.change()), test.test(), test.fuel()));
            }
            case UNNOTICED, NEXT_STEP, OWN_FAILURE -> one.question();
        };
    }
}
