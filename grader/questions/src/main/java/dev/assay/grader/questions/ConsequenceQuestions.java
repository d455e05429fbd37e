package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Candidate.Plausibility;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.Question.Key;
import dev.assay.grader.questions.Question.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

/**
 * Makes the questions that show one change and ask what comes of it. Wrong answers are what other changes break, if
 * possible changes of the same file.
 */
final class ConsequenceQuestions {
    /** What so many changes break can follow from almost any. */
    private static final int COMMON = 3;

    private final ChangeWords words;
    private final Findings findings;
    private final Draw draw;
    private final ToIntFunction<String> uses;

    /**
     * @param id of its consequence
     * @param why for the key
     * @param isReached whether the test that it comes from runs the changed code
     */
    private record WrongAnswer(
            String id, String testId, String words, String why, Plausibility plausibility, boolean isReached) {}

    /** @param uses how often the sheet shows a consequence elsewhere, by its id */
    ConsequenceQuestions(ChangeWords words, Findings findings, Draw draw, ToIntFunction<String> uses) {
        this.words = words;
        this.findings = findings;
        this.draw = draw;
        this.uses = uses;
    }

    /** For each change that makes a test fail: what goes wrong then, and which test fails? */
    List<Candidate> all() {
        return findings.changes().stream()
                .flatMap(change -> Stream.concat(whatBreaks(change).stream(), whichTest(change).stream()))
                .toList();
    }

    Optional<Candidate> whatBreaks(ExaminedChange change) {
        Mutant mutant = change.mutant();
        Stream<WrongAnswer> wrong = findings.changes().stream().flatMap(other -> findings.of(other).stream()
                .filter(one -> one.isBrief() && findings.isRefuted(one, change) && !words.givesAway(one, mutant))
                .map(one -> new WrongAnswer(
                        one.id(),
                        one.testId(),
                        one.words(),
                        "That is what happens %s%s.".formatted(
                                ChangeWords.inPassing(other.mutant()),
                                other.isOfSameFile(change) ? "" : ", in " + ChangeWords.fileName(other.mutant())),
                        Plausibility.of(
                                isAkin(change, other),
                                change.isReachedBy(one.testId()) && findings.frequency(one) >= COMMON,
                                !other.isOfSameFile(change)),
                        change.isReachedBy(one.testId()))));
        return findings.typical(change).stream()
                .filter(one -> one.isBrief() && !words.givesAway(one, mutant))
                .min(Comparator.comparingInt(findings::frequency))
                .flatMap(truth -> question(
                        Kind.WHAT_BREAKS, "Which failure does a short test then report?", change, truth, truth.words(), wrong));
    }

    /** Two changes that break one rule in one test may do the same harm, also where only one is seen to. */
    private static boolean isAkin(ExaminedChange one, ExaminedChange other) {
        for (Outcome failure : one.failures()) {
            if (other.failures().stream()
                    .anyMatch(too -> too.testId().equals(failure.testId()) && too.rule().equals(failure.rule()))) {
                return true;
            }
        }
        return false;
    }

    /** Only of a change that a public test notices: the student has the sources of those. */
    Optional<Candidate> whichTest(ExaminedChange change) {
        ConsequenceReader reader = findings.reader();
        Stream<WrongAnswer> wrong = findings.changes().stream().flatMap(other -> findings.of(other).stream()
                .map(Consequence::testId)
                .filter(change::passes)
                .map(test -> new WrongAnswer(
                        Consequence.titleId(test),
                        test,
                        reader.testTitle(test),
                        change.isReachedBy(test) ? "This test still passes." : "This test never runs the changed code.",
                        plausibility(test, change),
                        change.isReachedBy(test))));
        return change.failures().stream()
                .filter(failure -> !reader.isHidden(failure.testId()) && failure.status() == Outcome.Status.FAILED)
                .findFirst()
                .flatMap(first -> question(
                        Kind.WHICH_TEST, "Which of these tests then fails?", change, reader.title(first),
                        reader.testTitle(first.testId()), wrong));
    }

    /** Of a test that a change passes. A title does not tell which lines its test runs, only what it is about. */
    private Plausibility plausibility(String test, ExaminedChange change) {
        boolean isNear = findings.hasNoticed(test, change.mutant().file());
        boolean isHidden = findings.reader().isHidden(test);
        return Plausibility.of(change.isReachedBy(test) || (isNear && isHidden), isNear || isHidden, true);
    }

    private Optional<Candidate> question(
            Kind kind, String asked, ExaminedChange change, Consequence truth, String answer,
            Stream<WrongAnswer> wrong) {
        Mutant mutant = change.mutant();
        String label = ChangeWords.label(mutant);
        WordMatch guesser = new WordMatch(words.text(mutant));
        Set<String> taken = new HashSet<>(List.of("id " + truth.id(), withoutValues(answer)));
        List<WrongAnswer> best = draw.shuffled(wrong.toList(), one -> label + one.id()).stream()
                .sorted(Comparator.comparing(WrongAnswer::plausibility)
                        .thenComparing(one -> guesser.shared(one.words()) < guesser.shared(answer))
                        .thenComparingInt(one -> uses.applyAsInt(one.id()))
                        .thenComparing(WrongAnswer::isReached))
                .filter(one -> taken.add("id " + one.id()) && taken.add(withoutValues(one.words())))
                .limit(Question.ANSWERS - 1)
                .toList();
        if (best.size() < Question.ANSWERS - 1) {
            return Optional.empty();
        }
        List<WrongAnswer> shown = draw.shuffled(best, one -> "order " + label + one.id());
        List<String> wrongWords = shown.stream().map(WrongAnswer::words).toList();
        List<Answer> answers = new ArrayList<>(shown.stream().map(one -> answer(one.testId(), one.words())).toList());
        List<String> others = new ArrayList<>(shown.stream().map(WrongAnswer::why).toList());
        int right = draw.below(Question.ANSWERS, "place of the answer to " + label);
        answers.add(right, answer(truth.testId(), answer));
        others.add(right, "");
        Question question = new Question(
                kind,
                words.sentence(mutant) + " " + asked,
                Optional.of(words.excerpt(mutant)),
                List.of(),
                answers,
                right,
                new Key(
                        change.report(truth.testId()), others,
                        words.followUp(mutant, findings.reader().testTitle(truth.testId())), Optional.empty()));
        return Optional.of(new Candidate(
                question, mutant, truth, Set.copyOf(shown.stream().map(WrongAnswer::id).toList()), change.difficulty(),
                best.getLast().plausibility(), guesser.finds(answer, wrongWords)));
    }

    private Answer answer(String testId, String said) {
        return Answer.of(findings.reader().answer(testId, said));
    }

    /** Answers that differ in a number, or in a value that is left out, are the same answer. */
    private static String withoutValues(String answer) {
        return answer.replaceAll("[\\d…]+", "");
    }
}
