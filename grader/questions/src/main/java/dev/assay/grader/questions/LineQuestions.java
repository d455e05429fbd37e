package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Candidate.Plausibility;
import dev.assay.grader.questions.Question.Key;
import dev.assay.grader.questions.Question.Kind;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.ToIntFunction;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the questions whose answers are four changes, if possible of one file. */
final class LineQuestions {
    private static final int MOST_LINES_OF_ANSWER = 3;
    /** A change that a sheet has shown so often is known to be a wrong answer. */
    private static final int OFTEN_SHOWN = 3;
    private static final Set<Mutant.Kind> OFTEN_HARMLESS = Set.of(Mutant.Kind.NEIGHBOURS_SWAPPED, Mutant.Kind.BOUND);
    /** These break a rare case; whether a short test has it, the code does not tell. */
    private static final Set<Mutant.Kind> OFTEN_RARE = Set.of(Mutant.Kind.BOUND, Mutant.Kind.NUMBER);
    /** What was asked, what it must be, and what it is. */
    private static final Pattern COMPARISON = Pattern.compile("([^…]* must be [^…]*), but is ([^…]*)");
    /** A value of several elements: nobody computes it in a minute. */
    private static final Pattern LIST = Pattern.compile("[\\[{][^\\]}]*,");

    private final ChangeWords words;
    private final Findings findings;
    private final Draw draw;
    private final ToIntFunction<String> uses;

    /** @param uses how often the sheet shows a line elsewhere, by its {@linkplain Candidate#place place} */
    LineQuestions(ChangeWords words, Findings findings, Draw draw, ToIntFunction<String> uses) {
        this.words = words;
        this.findings = findings;
        this.draw = draw;
        this.uses = uses;
    }

    /** For each thing that a change breaks: which of four changes makes this test fail? */
    List<Candidate> aboutFailures() {
        List<Candidate> all = new ArrayList<>();
        for (ExaminedChange change : findings.changes()) {
            findings.typical(change).forEach(consequence -> whichLine(change, consequence).ifPresent(all::add));
        }
        return all;
    }

    Optional<Candidate> whichLine(ExaminedChange truth, Consequence consequence) {
        if (isLong(truth.mutant()) || words.givesAway(consequence, truth.mutant())) {
            return Optional.empty();
        }
        String test = consequence.testId();
        Function<ExaminedChange, Plausibility> plausibility = other -> plausibility(other, truth, consequence);
        String title = findings.reader().testTitle(test);
        WordMatch guesser = new WordMatch(title + " " + consequence.words());
        int sharedByTruth = guesser.shared(text(truth));
        // A change that fails the same check has to be followed through the test, and a minute is enough for one. A
        // change that fails another check may break this too: nobody knows which comes first.
        List<ExaminedChange> rival =
                findings.changes().stream().filter(other -> hasOtherValue(other, consequence)).limit(1).toList();
        List<ExaminedChange> shown = among(
                truth,
                other -> (other.passes(test) && !findings.shows(other, consequence)) || rival.contains(other),
                Comparator.comparing(plausibility.andThen(one -> one == Plausibility.FAIR ? Plausibility.LOW : one))
                        .thenComparing(other -> uses.applyAsInt(Candidate.place(other.mutant())) >= OFTEN_SHOWN)
                        .thenComparing(plausibility)
                        .thenComparing(other -> guesser.shared(text(other)) < sharedByTruth));
        if (shown.size() < Question.ANSWERS) {
            return Optional.empty();
        }
        List<ExaminedChange> wrong = shown.stream().filter(one -> !one.equals(truth)).toList();
        boolean isOneFile = wrong.stream().allMatch(truth::isOfSameFile);
        String happens = consequence.isTitle()
                ? "t" + consequence.words().substring(1)
                : "the test %s fails with the message: \u201c%s\u201d"
                        .formatted(findings.reader().testName(test), consequence.words());
        Question question = new Question(
                Kind.WHICH_LINE,
                "One of these changes is made to %s. As a result, %s Which change is it?".formatted(
                        isOneFile ? ChangeWords.fileName(truth.mutant()) : "your program", happens),
                Optional.empty(),
                List.of(),
                shown.stream().map(one -> words.answer(one.mutant(), !isOneFile)).toList(),
                shown.indexOf(truth),
                new Key(
                        truth.report(test),
                        shown.stream().map(one -> one.equals(truth) ? "" : whyItIsWrong(one, test)).toList(),
                        words.followUp(truth.mutant(), title),
                        Optional.empty()));
        int reached = (int) wrong.stream().filter(one -> one.isReachedBy(test)).count();
        return Optional.of(new Candidate(
                question, truth.mutant(), consequence, places(wrong),
                truth.difficulty() + (isOneFile ? 1 : 0) + reached / 2,
                wrong.stream().map(plausibility).max(Comparator.naturalOrder()).orElseThrow(),
                guesser.finds(text(truth), wrong.stream().map(this::text).toList())));
    }

    private String text(ExaminedChange change) {
        return words.text(change.mutant());
    }

    private Plausibility plausibility(ExaminedChange wrong, ExaminedChange truth, Consequence consequence) {
        String test = consequence.testId();
        // A title tells only what its test is about. And who breaks the same rule elsewhere might as well do so here.
        boolean looksTrue = switch (consequence.form()) {
            case BARE_TITLE -> true;
            case TITLE -> wrong.isReachedBy(test);
            case BRIEF, LONG -> wrong.passes(test) && wrong.breaks(consequence.rule());
        };
        return Plausibility.of(looksTrue, needsSteps(wrong, truth, test), !wrong.isOfSameFile(truth));
    }

    /**
     * Whether one has to know the steps of a test to see that it passes with a change that it runs: the change does
     * harm that other code makes up for, the same harm as the true one in another test, or harm to a step that the true
     * one asks for.
     */
    private boolean needsSteps(ExaminedChange wrong, ExaminedChange truth, String test) {
        return wrong.passes(test) && wrong.isReachedBy(test)
                && (wrong.isUnnoticed()
                        ? !OFTEN_HARMLESS.contains(wrong.mutant().kind())
                        : wrong.failsWith(truth) || words.namesMethodOf(truth.mutant(), wrong.mutant()));
    }

    /** Whether a consequence tells a wrong value, and the same check of its test finds another one with this change. */
    private boolean hasOtherValue(ExaminedChange change, Consequence consequence) {
        Matcher told = COMPARISON.matcher(consequence.words());
        return consequence.isBrief() && told.matches() && findings.of(change).stream()
                .filter(one -> one.testId().equals(consequence.testId()))
                .map(one -> COMPARISON.matcher(one.words()))
                .filter(other -> other.matches() && other.group(1).equals(told.group(1)))
                .filter(other -> !LIST.matcher(other.group(2)).lookingAt())
                .anyMatch(other -> !withoutLargeNumbers(other.group(2)).equals(withoutLargeNumbers(told.group(2))));
    }

    /** Nobody tells two checksums apart by thinking. */
    private static String withoutLargeNumbers(String value) {
        return value.replaceAll("0x\\p{XDigit}+|\\d{3,}", "");
    }

    private String whyItIsWrong(ExaminedChange change, String test) {
        Optional<Consequence> instead =
                findings.of(change).stream().filter(one -> one.testId().equals(test)).findFirst();
        if (instead.isPresent()) {
            return "With this change, that test reports: " + instead.get().words();
        }
        String passes = change.isReachedBy(test) ? "That test still passes with this change." : "That test never runs this code.";
        return passes + whatItBreaks(change).map(" Another test reports: "::concat).orElse("");
    }

    private Optional<String> whatItBreaks(ExaminedChange change) {
        return findings.of(change).stream().min(Comparator.comparing(Consequence::form)).map(Consequence::words);
    }

    /**
     * A question about a change that no short test notices though one runs it, of a kind that is often harmless.
     *
     * @param isAboutAllTests whether it says that no test at all notices the change; the caller has to try that
     */
    Optional<Candidate> unnoticed(boolean isAboutAllTests) {
        Predicate<ExaminedChange> isHarmless = change -> OFTEN_HARMLESS.contains(change.mutant().kind());
        return draw.shuffled(findings.changes(), change -> "unnoticed " + ChangeWords.label(change.mutant())).stream()
                .filter(change -> change.isUnnoticed() && !change.outcomes().isEmpty() && !isLong(change.mutant()))
                .filter(change -> isAboutAllTests || change.mutant().kind() == Mutant.Kind.NEIGHBOURS_SWAPPED)
                .sorted(Comparator.comparing(isHarmless.negate()::test)
                        .thenComparingInt(change -> -change.outcomes().size()))
                .flatMap(change -> unnoticed(change, isAboutAllTests).stream())
                .findFirst();
    }

    Optional<Candidate> unnoticed(ExaminedChange change, boolean isAboutAllTests) {
        // The student knows what public tests notice. Changes of its own kind first: the only one would be guessed.
        List<ExaminedChange> shown = among(
                change,
                other -> other.isOfSameFile(change)
                        && findings.of(other).stream().anyMatch(one -> !findings.reader().isHidden(one.testId()))
                        && (isAboutAllTests || !OFTEN_RARE.contains(other.mutant().kind())),
                Comparator.comparing(other -> other.mutant().kind() != change.mutant().kind()));
        if (shown.size() < Question.ANSWERS) {
            return Optional.empty();
        }
        String asked = isAboutAllTests
                ? "Three of these changes to %s make a test fail. Which one does no test detect?"
                : "Three of these changes to %s make a short test fail. Which one does not?";
        Question question = new Question(
                Kind.UNNOTICED,
                asked.formatted(ChangeWords.fileName(change.mutant())),
                Optional.empty(),
                List.of(),
                shown.stream().map(one -> words.answer(one.mutant(), false)).toList(),
                shown.indexOf(change),
                new Key(
                        isAboutAllTests
                                ? "With this change, the program passes every graded test."
                                : "With this change, the program passes every short test. The longer tests were"
                                    + " not run.",
                        shown.stream().map(one -> whatItBreaks(one).map("With this change: "::concat).orElse(""))
                                .toList(),
                        "Why does the change in line %d make no difference in these tests? Could it ever make one?"
                                .formatted(change.mutant().line()),
                        Optional.empty()));
        return Optional.of(new Candidate(
                question, change.mutant(), Consequence.none("unnoticed"),
                places(shown.stream().filter(one -> !one.equals(change)).toList()), Candidate.HARD, Plausibility.FAIR,
                false));
    }

    /**
     * A change and up to three of other lines, as they stand in the sources, so that their order tells nothing.
     *
     * @param isWrong which changes may stand beside it
     * @param best which of those are taken first; among equals, those that the sheet shows least often
     */
    private List<ExaminedChange> among(
            ExaminedChange truth, Predicate<ExaminedChange> isWrong, Comparator<ExaminedChange> best) {
        List<ExaminedChange> possible = findings.changes().stream()
                .filter(other -> !isLong(other.mutant()) && isWrong.test(other))
                .toList();
        Set<String> lines = new HashSet<>(Set.of(Candidate.place(truth.mutant())));
        String label = ChangeWords.label(truth.mutant());
        Stream<ExaminedChange> wrong = draw.shuffled(possible, other -> label + ChangeWords.label(other.mutant()))
                .stream()
                .sorted(best.thenComparingInt(other -> uses.applyAsInt(Candidate.place(other.mutant()))))
                .filter(other -> lines.add(Candidate.place(other.mutant())))
                .limit(Question.ANSWERS - 1);
        return Stream.concat(Stream.of(truth), wrong)
                .sorted(Comparator.comparing(
                        ExaminedChange::mutant, Comparator.comparing(Mutant::file).thenComparing(Mutant::start)))
                .toList();
    }

    private static Set<String> places(List<ExaminedChange> changes) {
        return changes.stream().map(ExaminedChange::mutant).map(Candidate::place).collect(Collectors.toSet());
    }

    private static boolean isLong(Mutant change) {
        return change.before().lines().count() > MOST_LINES_OF_ANSWER;
    }
}
