package dev.assay.grader.questions;

import static dev.assay.grader.questions.Tiny.CLIENT;
import static dev.assay.grader.questions.Tiny.SERVER;
import static dev.assay.grader.questions.Tiny.examined;
import static dev.assay.grader.questions.Tiny.failure;
import static dev.assay.grader.questions.Tiny.pass;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.questions.Candidate.Plausibility;
import dev.assay.grader.questions.Question.Answer;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is asked about a tiny program, given what each test says when one of its lines is left out. */
class CandidatesTest {
    private static final ExaminedChange ADOPT = without("adopt();", failure("T1", "It stays in an old term."));
    private static final ExaminedChange SAVE = without("save();", failure("T2", "It votes twice."), pass("T1"));
    private static final ExaminedChange ARM = without("arm();", failure("T3", "Nobody leads."));
    private static final ExaminedChange REPLY = without("reply();", failure("T4", "It owes an answer."));
    private static final ExaminedChange COUNT = without("count();", failure("T5", "It leads without a majority."));
    private static final ExaminedChange TRACE = without("trace();", pass("T1"));

    private final ChangeWords words = new ChangeWords(Tiny.PROGRAM);
    private final Findings findings = new Findings(Tiny.reader());
    private final Draw draw = new Draw("1");
    private ToIntFunction<String> uses = _ -> 0;

    private static ExaminedChange without(String line, Outcome... outcomes) {
        return examined(Tiny.without(SERVER, line), outcomes);
    }

    private void found(ExaminedChange... changes) {
        Stream.of(changes).forEach(findings::add);
    }

    private Optional<Candidate> whatBreaks(ExaminedChange change) {
        return new ConsequenceQuestions(words, findings, draw, uses).whatBreaks(change);
    }

    private Optional<Candidate> whichLine(ExaminedChange change) {
        return new LineQuestions(words, findings, draw, uses).whichLine(change, findings.of(change).getFirst());
    }

    private static String right(Candidate one) {
        return one.question().answers().get(one.question().right()).line();
    }

    private static Set<String> answers(Candidate one) {
        return Set.copyOf(one.question().answers().stream()
                .map(answer -> answer.code().isEmpty() ? answer.words() : answer.code().substring(2))
                .toList());
    }

    @Test
    void theTrueAnswerIsWhatTheChangeBreaksAndWrongOnesWhatOthersDo() {
        found(ADOPT, SAVE, ARM, REPLY);
        Candidate asked = whatBreaks(SAVE).orElseThrow();
        assertEquals("T2: It votes twice.", right(asked));
        assertEquals(
                Set.of("T2: It votes twice.", "T1: It stays in an old term.", "T3: Nobody leads.",
                        "T4: It owes an answer."),
                answers(asked));
        assertEquals(Plausibility.FAIR, asked.plausibility());
    }

    @Test
    void whatAFailedTestWouldHaveSaidLaterIsNoWrongAnswer() {
        ExaminedChange silent =
                without("save();", failure("T2", "It votes twice."), failure("T1", "mute", "It is silent."));
        found(ADOPT, silent, ARM, REPLY);
        assertEquals(Optional.empty(), whatBreaks(silent));
    }

    @Test
    void aRuleThatTheChangeBreaksGivesNoWrongAnswer() {
        ExaminedChange alike = without("arm();", failure("T3", "rule of T2", "It votes for two in one term."));
        found(ADOPT, SAVE, alike, REPLY);
        assertEquals(Optional.empty(), whatBreaks(SAVE));
    }

    @Test
    void aChangeThatHasNotMetAllShortTestsRulesNothingOut() {
        ExaminedChange cut = new ExaminedChange(SAVE.mutant(), SAVE.outcomes(), Set.of("T3", "T4"), false);
        found(ADOPT, cut, ARM, REPLY);
        assertEquals(Optional.empty(), whatBreaks(cut));
        assertFalse(cut.passes("T5"));
    }

    @Test
    void sentencesThatDifferInNumbersAreOneAnswer() {
        found(ADOPT, SAVE, without("arm();", failure("T3", "Nobody leads after 2 s.")),
                without("reply();", failure("T4", "Nobody leads after 30 s.")));
        assertEquals(Optional.empty(), whatBreaks(SAVE));
    }

    @Test
    void aLineIsTheOnlyOneOfFourWithWhichTheTestFails() {
        found(ADOPT, SAVE, ARM, without("reply();", failure("T1", "mute", "It is silent.")), TRACE);
        Candidate asked = whichLine(ADOPT).orElseThrow();
        assertEquals("Line 3, in go(), left out: - adopt();", right(asked));
        assertEquals(Set.of("adopt();", "save();", "arm();", "trace();"), answers(asked));
        assertTrue(asked.question().text().contains("\u201cIt stays in an old term.\u201d"));
    }

    @Test
    void anotherValueAtTheSameCheckIsAWrongAnswerUnlessItTakesArithmetic() {
        ExaminedChange truth = without("adopt();", failure("T1", "The sum must be 5, but is 7001."));
        found(truth, SAVE, ARM, without("reply();", failure("T1", "The sum must be 5, but is 0.")));
        assertTrue(answers(whichLine(truth).orElseThrow()).contains("reply();"));
        for (String sentence : List.of("The sum must be 5, but is 9003.", "The count must be 5, but is 0.")) {
            found(without("reply();", failure("T1", sentence)));
            assertEquals(Optional.empty(), whichLine(truth), sentence);
        }
    }

    @Test
    void aChangeThatBreaksTheSameRuleElsewhereIsTheLastChoice() {
        found(ADOPT, SAVE, ARM, without("reply();", failure("T4", "rule of T1", "It answers in an old term.")));
        assertEquals(Plausibility.TOO_HIGH, whichLine(ADOPT).orElseThrow().plausibility());
        found(examined(Tiny.without(CLIENT, "count();")));
        Candidate asked = whichLine(ADOPT).orElseThrow();
        assertEquals(Plausibility.LOW, asked.plausibility());
        assertEquals("Line 3 of Server.java, in go(), left out: - adopt();", right(asked));
        found(COUNT);
        assertEquals(Plausibility.FAIR, whichLine(ADOPT).orElseThrow().plausibility());
    }

    @Test
    void harmThatATestRunsAndDoesNotSeeCannotBeRuledOutWithoutItsSteps() {
        found(ADOPT, SAVE, ARM, TRACE);
        assertEquals(Plausibility.HIGH, whichLine(ADOPT).orElseThrow().plausibility(), "something makes up for it");
        found(REPLY);
        assertEquals(Plausibility.FAIR, whichLine(ADOPT).orElseThrow().plausibility());
        ExaminedChange both = without("adopt();", ADOPT.outcomes().getFirst(), failure("T2", "mute", "It is silent."));
        found(both);
        assertEquals(Plausibility.HIGH, whichLine(both).orElseThrow().plausibility(), "both fail T2");
    }

    @Test
    void norCanHarmToTheStepThatTheTrueChangeAsksFor() {
        String source = "class Client {\n    void run() {\n        send(new Go());\n    }\n}\n";
        ChangeWords both = new ChangeWords(SubmittedSources.of(
                List.of(SourceFile.of(CLIENT, source), Tiny.PROGRAM.files().getLast()), List.of()));
        ExaminedChange truth = examined(
                new Mutant(CLIENT, 3, Mutant.Kind.STATEMENT_LEFT_OUT, source.indexOf("send"), "send(new Go());", ""),
                failure("T1", "Nothing happens."));
        found(truth, SAVE, ARM, REPLY);
        LineQuestions lines = new LineQuestions(both, findings, draw, uses);
        assertEquals(
                Plausibility.HIGH, lines.whichLine(truth, findings.of(truth).getFirst()).orElseThrow().plausibility());
    }

    @Test
    void onlyOneWrongAnswerHasToBeFollowedThroughTheTest() {
        ExaminedChange truth = without("adopt();", failure("T1", "The sum must be 5, but is 7."));
        found(truth, SAVE, without("arm();", failure("T1", "The sum must be 5, but is 0.")),
                without("reply();", failure("T1", "The sum must be 5, but is 1.")));
        assertEquals(Optional.empty(), whichLine(truth));
    }

    @Test
    void besideAHarmlessChangeStandOnlyThoseThatAPublicTestNotices() {
        found(ADOPT, SAVE, TRACE, without("arm();", failure("H1", "Nobody leads.")));
        assertEquals(Optional.empty(), new LineQuestions(words, findings, draw, uses).unnoticed(true));
    }

    @Test
    void nobodyIsAskedToTellListsApart() {
        ExaminedChange truth = without("adopt();", failure("T1", "The order must be [a, b], but is [b, a]."));
        found(truth, SAVE, ARM, without("reply();", failure("T1", "The order must be [a, b], but is [b, b].")));
        assertEquals(Optional.empty(), whichLine(truth));
    }

    @Test
    void whatManyChangesBreakLooksTrueOfAnyThatItsTestRuns() {
        Outcome common = ADOPT.outcomes().getFirst();
        found(ADOPT, SAVE, ARM, REPLY, without("count();", common));
        assertEquals(Plausibility.FAIR, whatBreaks(SAVE).orElseThrow().plausibility());
        found(without("trace();", common));
        assertEquals(Plausibility.HIGH, whatBreaks(SAVE).orElseThrow().plausibility());
        assertEquals(Plausibility.FAIR, whatBreaks(ARM).orElseThrow().plausibility());
    }

    @Test
    void theTitleOfAHiddenTestIsTheLastChoice() {
        ExaminedChange hidden = without("adopt();", failure("H1", "The key k-17 is lost."));
        found(hidden, SAVE, ARM, REPLY);
        assertEquals(Plausibility.TOO_HIGH, whichLine(hidden).orElseThrow().plausibility());
        assertEquals(Optional.empty(), whatBreaks(hidden));
        ConsequenceQuestions questions = new ConsequenceQuestions(words, findings, draw, uses);
        assertEquals(Optional.empty(), questions.whichTest(hidden));
        assertEquals(Plausibility.TOO_HIGH, questions.whichTest(ARM).orElseThrow().plausibility());
        found(COUNT);
        assertEquals(Plausibility.HIGH, questions.whichTest(ARM).orElseThrow().plausibility());
        assertEquals("T3: Title of T3 c", right(questions.whichTest(ARM).orElseThrow()));
    }

    @Test
    void aChangeOfAnotherFileIsBetterThanOneThatIsShownAgainAndAgain() {
        found(ADOPT, SAVE, ARM, REPLY, examined(Tiny.without(CLIENT, "count();")));
        assertFalse(answers(whichLine(ADOPT).orElseThrow()).contains("count();"));
        uses = id -> id.equals(Candidate.place(ARM.mutant())) ? 3 : 0;
        assertEquals(Set.of("adopt();", "save();", "reply();", "count();"), answers(whichLine(ADOPT).orElseThrow()));
    }

    @Test
    void whatTheSheetShowsElsewhereIsTheLastChoice() {
        found(ADOPT, SAVE, ARM, REPLY, COUNT);
        for (ExaminedChange shown : List.of(SAVE, ARM, REPLY, COUNT)) {
            uses = id -> id.equals(Candidate.place(shown.mutant())) ? 1 : 0;
            assertFalse(answers(whichLine(ADOPT).orElseThrow()).contains(shown.mutant().before()));
        }
    }

    @Test
    void aQuestionThatSharesWordsWithItsTrueAnswerAloneIsGuessable() {
        ExaminedChange named = without("reply();", failure("T4", "No reply comes."));
        found(ADOPT, SAVE, ARM, named);
        assertTrue(whichLine(named).orElseThrow().isGuessable());
        assertFalse(whichLine(ADOPT).orElseThrow().isGuessable());
    }

    @Test
    void oneChangeMakesNoDifference() {
        found(ADOPT, SAVE, ARM, TRACE, without("count();"));
        LineQuestions lines = new LineQuestions(words, findings, draw, uses);
        Question asked = lines.unnoticed(true).orElseThrow().question();
        assertEquals(new Answer("Line 8, in go(), left out:", "- trace();"), asked.answers().get(asked.right()));
        assertEquals(Optional.empty(), lines.unnoticed(false), "without the long tests, only a swap is trusted");
    }

    @Test
    void aChangeThatBreaksEverythingIsAskedAboutByItsPlainestFailure() {
        ExaminedChange fatal = without("save();", failure("T1", "It never boots."), failure("T2", "It loses a vote."),
                failure("T3", "It hangs."), failure("T4", "It is silent."), failure("T5", "Nobody leads."));
        found(fatal);
        assertEquals(List.of("It never boots."), findings.typical(fatal).stream().map(Consequence::words).toList());
    }

    @Test
    void whatGoesWrongWithoutAChangeIsNoAnswerWhicheverTestSaysIt() {
        findings.exclude(failure("T1", "Nobody leads."));
        found(ARM, SAVE);
        assertEquals(List.of("It votes twice."), findings.consequences().stream().map(Consequence::words).toList());
    }

    @Test
    void aChangeThatIsExaminedAgainCountsOnce() {
        found(ADOPT, SAVE, ADOPT);
        assertEquals(2, findings.changes().size());
        assertEquals(1, findings.frequency(findings.of(ADOPT).getFirst()));
    }

    @Test
    void aSheetAsksAboutNoLineTwiceAndStaysTheSame() {
        found(ADOPT, SAVE, ARM, REPLY, COUNT, TRACE);
        List<Candidate> all = Stream.concat(
                        new ConsequenceQuestions(words, findings, draw, uses).all().stream(),
                        new LineQuestions(words, findings, draw, uses).aboutFailures().stream())
                .toList();
        List<Candidate> chosen = new QuestionChoice(Tiny.LAB, findings, draw, 12).from(all);
        assertEquals(List.of(3, 4, 5, 6, 7), chosen.stream().map(one -> one.change().line()).sorted().toList());
        assertTrue(chosen.stream().allMatch(one -> one.plausibility() == Plausibility.FAIR));
        assertEquals(chosen, new QuestionChoice(Tiny.LAB, findings, draw, 12).from(all.reversed()));
    }
}
