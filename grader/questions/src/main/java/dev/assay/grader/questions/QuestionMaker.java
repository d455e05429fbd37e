package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantResult;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.Question.Key;
import dev.assay.grader.questions.Question.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes all questions that can be asked about changes of one submission. */
final class QuestionMaker {
    private static final int ANSWERS = 4;
    /** A sentence says more than a title. */
    private static final Comparator<Consequence> MOST_TELLING = Comparator.comparing(Consequence::isTitle);

    private static final int LEAST_NAME_CHARS = 5;
    private static final int MOST_LINES_OF_ANSWER = 3;
    private static final Set<Mutant.Kind> OFTEN_HARMLESS = Set.of(Mutant.Kind.NEIGHBOURS_SWAPPED, Mutant.Kind.BOUND);

    private final Findings findings;
    private final Draw draw;
    private final Map<String, String> sources;

    QuestionMaker(SubmittedSources submission, Findings findings, Draw draw) {
        this.findings = findings;
        this.draw = draw;
        this.sources = submission.files().stream().collect(Collectors.toMap(SourceFile::path, SourceFile::text));
    }

    /** Everything that can be asked about changes that make a test fail. */
    List<Candidate> aboutFailures() {
        List<Candidate> all = new ArrayList<>();
        for (MutantResult change : findings.changes()) {
            whatBreaks(change).ifPresent(all::add);
            findings.typical(change).forEach(consequence -> whichLine(change, consequence).ifPresent(all::add));
        }
        return all;
    }

    // -------------------------------------------------------------------------------------------- what breaks if ...

    private Optional<Candidate> whatBreaks(MutantResult change) {
        Optional<Consequence> truth = findings.typical(change).stream()
                .filter(one -> !one.isTitle() && !givesAway(one, change.mutant()))
                .min(Comparator.comparingInt(findings::frequency).thenComparing(Consequence::id));
        if (truth.isEmpty()) {
            return Optional.empty();
        }
        String label = label(change.mutant());
        List<Consequence> wrong = wrongAnswers(change, truth.get(), label);
        if (wrong.size() < ANSWERS - 1) {
            return Optional.empty();
        }
        List<Answer> answers = new ArrayList<>(wrong.stream().map(one -> Answer.of(one.words())).toList());
        List<String> others = new ArrayList<>(wrong.stream()
                .map(one -> findings.example(one, change.mutant().file()))
                .map(other -> "That is what happens " + ChangeWords.inPassing(other) + ".")
                .toList());
        int right = draw.below(ANSWERS, "place of the answer to " + label);
        answers.add(right, Answer.of(truth.get().words()));
        others.add(right, "");
        Question question = new Question(
                Kind.WHAT_BREAKS,
                ChangeWords.sentence(change.mutant()) + " What can go wrong then?",
                Optional.of(CodeExcerpt.of(change.mutant(), sources.get(change.mutant().file()))),
                List.of(),
                answers,
                right,
                new Key(said(truth.get(), change), others, ChangeWords.followUp(change.mutant()), Optional.empty()));
        return Optional.of(new Candidate(
                question, change.mutant(), truth.get(), places(List.of(change.mutant())), difficulty(change, truth.get())));
    }

    /**
     * What goes wrong with other changes of the same file and is proven not to with this one. What goes wrong in
     * another file would be known to be wrong from its topic. Rules that this change keeps everywhere come first.
     */
    private List<Consequence> wrongAnswers(MutantResult change, Consequence truth, String label) {
        String file = change.mutant().file();
        Set<String> words = new HashSet<>(Set.of(truth.words()));
        return draw.shuffled(findings.consequences(), one -> label + one.id()).stream()
                .filter(one -> !one.isTitle() && findings.isRefuted(one, change) && !givesAway(one, change.mutant()))
                .filter(one -> findings.example(one, file).file().equals(file))
                .sorted(Comparator.comparing(one -> findings.breaks(change, one.rule())))
                .filter(one -> words.add(one.words()))
                .limit(ANSWERS - 1)
                .toList();
    }

    /** Whether a sentence names something that stands in the changed code, or the method that it is in. */
    private boolean givesAway(Consequence consequence, Mutant change) {
        String method = CodeExcerpt.method(change, sources.get(change.file())).orElse("");
        for (String name : String.join(" ", change.before(), change.after(), method).split("\\W+")) {
            // A word in small letters is one of the sentence's own language.
            if (name.length() >= LEAST_NAME_CHARS
                    && !name.equals(name.toLowerCase(Locale.ROOT))
                    && List.of(consequence.words().split("\\W+")).contains(name)) {
                return true;
            }
        }
        return false;
    }

    private String said(Consequence truth, MutantResult change) {
        String exact = change.failures().stream()
                .filter(failure -> failure.testId().equals(truth.testId()))
                .map(failure -> failure.message().strip())
                .findFirst()
                .orElseThrow();
        int failures = findings.failures(change);
        return "%s (%s, rule %s%s)".formatted(
                exact, truth.testId(), truth.rule(), failures > 1 ? "; at least %d tests fail".formatted(failures) : "");
    }

    // ------------------------------------------------------------------------------------------- which of these lines

    private Optional<Candidate> whichLine(MutantResult truth, Consequence consequence) {
        if (isLong(truth.mutant()) || givesAway(consequence, truth.mutant())) {
            return Optional.empty();
        }
        // Which check of a test fails first is hard to tell from the code, so changes that pass the test come first.
        // A change that is known to break something else is more clearly wrong than one that no quick test notices.
        Predicate<MutantResult> failsToo = other -> other.tests(Outcome.Status.FAILED).contains(consequence.testId());
        List<MutantResult> shown = among(
                truth,
                other -> findings.isRefutedByItsTest(consequence, other),
                Comparator.comparing(failsToo::test)
                        .thenComparing(findings::isUnnoticed)
                        .thenComparing(other -> findings.breaks(other, consequence.rule())));
        if (shown.size() < ANSWERS) {
            return Optional.empty();
        }
        String file = ChangeWords.fileName(truth.mutant());
        String happens = "Then the test \u201c%s\u201d fails%s".formatted(
                findings.testTitle(consequence),
                consequence.isTitle() ? "." : ", and first finds this: \u201c%s\u201d".formatted(consequence.words()));
        Question question = new Question(
                Kind.WHICH_LINE,
                "One of these changes is made to %s. %s Which change is it?".formatted(file, happens),
                Optional.empty(),
                List.of(),
                shown.stream().map(this::answer).toList(),
                shown.indexOf(truth),
                new Key(
                        said(consequence, truth),
                        shown.stream().map(one -> one.equals(truth) ? "" : instead(one)).toList(),
                        ChangeWords.followUp(truth.mutant()),
                        Optional.empty()));
        return Optional.of(new Candidate(
                question, truth.mutant(), consequence, places(shown.stream().map(MutantResult::mutant).toList()),
                difficulty(truth, consequence) + 1, shown.stream().filter(failsToo).count() > 1));
    }

    /**
     * A change and up to three of other lines of its file, as they stand in the source, so that their order tells
     * nothing.
     *
     * @param isWrong which changes may stand beside it
     * @param best which of those are taken first
     */
    private List<MutantResult> among(
            MutantResult truth, Predicate<MutantResult> isWrong, Comparator<MutantResult> best) {
        List<MutantResult> possible = findings.changes().stream()
                .filter(other -> other.mutant().file().equals(truth.mutant().file()) && !isLong(other.mutant()))
                .filter(isWrong)
                .toList();
        Set<Integer> lines = new HashSet<>(Set.of(truth.mutant().line()));
        Stream<MutantResult> wrong = draw.shuffled(possible, other -> label(truth.mutant()) + label(other.mutant()))
                .stream()
                .sorted(best)
                .filter(other -> lines.add(other.mutant().line()))
                .limit(ANSWERS - 1);
        return Stream.concat(Stream.of(truth), wrong)
                .sorted(Comparator.comparingInt(one -> one.mutant().start()))
                .toList();
    }

    private Answer answer(MutantResult change) {
        return ChangeWords.answer(change.mutant(), sources.get(change.mutant().file()));
    }

    private String instead(MutantResult change) {
        return findings.of(change).stream()
                .min(MOST_TELLING.thenComparingInt(findings::frequency).thenComparing(Consequence::id))
                .map(one -> "With this change: " + one.words())
                .orElse(findings.isUnnoticed(change)
                        ? "With this change that test passes."
                        : "With this change the program fails in another way.");
    }

    // --------------------------------------------------------------------------------- which change can nobody notice

    /**
     * A question about a change that none of the tests so far has noticed, if possible of a kind that is likely to pass
     * the other tests too. Its key is true only if it does: the caller has to try that.
     */
    Optional<Candidate> unnoticed() {
        return draw.shuffled(findings.changes(), change -> "unnoticed " + label(change.mutant())).stream()
                .filter(change -> findings.isUnnoticed(change) && !isLong(change.mutant()))
                .sorted(Comparator.comparing((MutantResult change) -> !OFTEN_HARMLESS.contains(change.mutant().kind()))
                        .thenComparingInt(change -> change.tests(Outcome.Status.SKIPPED).size()))
                .flatMap(change -> unnoticed(change).stream())
                .findFirst();
    }

    private Optional<Candidate> unnoticed(MutantResult change) {
        // Changes of its own kind first: the only one of its kind would be guessed.
        List<MutantResult> shown = among(
                change,
                other -> !findings.of(other).isEmpty(),
                Comparator.comparing(other -> other.mutant().kind() != change.mutant().kind()));
        if (shown.size() < ANSWERS) {
            return Optional.empty();
        }
        Question question = new Question(
                Kind.UNNOTICED,
                "Three of these changes to %s make a test fail. Which one makes no difference that a test can see?"
                        .formatted(ChangeWords.fileName(change.mutant())),
                Optional.empty(),
                List.of(),
                shown.stream().map(this::answer).toList(),
                shown.indexOf(change),
                new Key(
                        "With this change the program passes every test that it passes now.",
                        shown.stream().map(one -> one.equals(change) ? "" : instead(one)).toList(),
                        "Why does it make no difference? Could it ever make one?",
                        Optional.empty()));
        return Optional.of(new Candidate(
                question, change.mutant(), new Consequence("", "", "", ""),
                places(shown.stream().map(MutantResult::mutant).toList()), Candidate.HARD));
    }

    private static boolean isLong(Mutant change) {
        return change.before().lines().count() > MOST_LINES_OF_ANSWER;
    }

    // ------------------------------------------------------------------------------------------------------- in common

    private static String label(Mutant change) {
        return "%s:%d:%s:%s".formatted(change.file(), change.start(), change.before(), change.after());
    }

    private static Set<String> places(List<Mutant> changes) {
        Set<String> places = new HashSet<>();
        for (Mutant change : changes) {
            for (int line = change.line(); line <= CodeExcerpt.lastLine(change); line++) {
                places.add(change.file() + ":" + line);
            }
        }
        return places;
    }

    /** A line that many tests miss is known to whoever wrote it; a bound that one test knows is not. */
    private int difficulty(MutantResult change, Consequence truth) {
        int kind = switch (change.mutant().kind()) {
            case STATEMENT_LEFT_OUT -> 0;
            case CONDITION_NEGATED, CONDITION_ALWAYS_TRUE, RETURN_VALUE -> 1;
            case HALF_OF_CONDITION, NUMBER -> 2;
            case BOUND, NEIGHBOURS_SWAPPED -> 3;
        };
        return kind + (findings.failures(change) <= 2 ? 1 : 0) + (findings.frequency(truth) == 1 ? 1 : 0);
    }
}
