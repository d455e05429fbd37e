package dev.assay.grader.questions;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.SolutionResult;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantResult;
import dev.assay.grader.questions.Question.Answer;
import dev.assay.grader.questions.Question.Kind;
import dev.assay.grader.score.RuleSentences;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What is asked about a program of six lines, given what each test says when one of them is left out. */
class QuestionMakerTest {
    private static final String FILE = "tiny/Server.java";
    private static final List<String> LINES =
            List.of("adopt();", "save();", "arm();", "reply();", "count();", "trace();");
    private static final SubmittedSources PROGRAM = SubmittedSources.of(
            List.of(SourceFile.of(FILE, "class Server {\n    void go() {\n        "
                    + String.join("\n        ", LINES) + "\n    }\n}\n")),
            List.of());

    private static final LabManifest LAB = new LabManifest(
            "tiny", "Tiny", "1", "c", "tiny", "tiny.S", "c.S", 0, 1,
            List.of(new LabManifest.Part("A", "All", 100_00)),
            Stream.of("T1", "T2", "T3", "T4", "T5")
                    .map(id -> new LabManifest.Test(
                            id, "A", "Title of " + id, LabManifest.Visibility.PUBLIC, 0, 1, "",
                            LabManifest.Feedback.HINT, List.of(), "c.T#" + id))
                    .toList());

    private static final ConsequenceReader READER = new ConsequenceReader(LAB, RuleSentences.none());

    /** Which tests fail without a line, and what they say then. */
    private static final Map<String, Map<String, String>> WITHOUT = Map.of(
            "adopt();", Map.of("T1", "It stays in an old term."),
            "save();", Map.of("T2", "It votes twice.", "T5", "It hangs."),
            "arm();", Map.of("T3", "Nobody leads.", "T5", "It hangs."),
            "reply();", Map.of("T4", "It owes an answer.", "T1", "It is silent."),
            "count();", Map.of("T3", "Nobody leads."),
            "trace();", Map.of());

    private static MutantResult without(String line) {
        String text = PROGRAM.files().getFirst().text();
        int start = text.indexOf(line);
        Mutant change = new Mutant(FILE, (int) text.substring(0, start).lines().count(),
                Mutant.Kind.STATEMENT_LEFT_OUT, start, line, "");
        List<Outcome> outcomes = LAB.tests().stream()
                .map(test -> WITHOUT.get(line).containsKey(test.id())
                        ? failure(test.id(), WITHOUT.get(line).get(test.id()))
                        : new Outcome(test.id(), Outcome.Status.PASSED, "", "", "", 0, -1, 1, 1, ""))
                .toList();
        return new MutantResult(change, new SolutionResult.Examined(outcomes));
    }

    private static Findings findings(String... sound) {
        Findings findings = new Findings(Set.of(sound), READER);
        LINES.forEach(line -> findings.add(without(line)));
        return findings;
    }

    private static List<Question> asked(Findings findings, String seed) {
        QuestionMaker maker = new QuestionMaker(PROGRAM, findings, new Draw(seed));
        return Stream.concat(maker.aboutFailures().stream(), maker.unnoticed().stream())
                .map(Candidate::question)
                .toList();
    }

    @Test
    void trueAnswersAreWhatTheChangeBreaksAndWrongOnesWhatItIsProvenNotTo() {
        for (String seed : List.of("1", "2", "3", "4", "5")) {
            for (Question question : asked(findings("T1", "T2", "T3", "T4", "T5"), seed)) {
                if (question.kind() == Kind.WHAT_BREAKS) {
                    String line = question.code().orElseThrow().lines().stream()
                            .filter(one -> one.mark() == CodeExcerpt.Mark.REMOVED)
                            .findFirst()
                            .orElseThrow()
                            .text()
                            .strip();
                    for (int i = 0; i < question.answers().size(); i++) {
                        String answer = question.answers().get(i).words();
                        assertEquals(i == question.right(), WITHOUT.get(line).containsValue(answer), line + answer);
                        // T1 fails in another way without reply(), so nobody knows whether it stays in an old term too.
                        assertFalse(line.equals("reply();") && answer.equals("It stays in an old term."));
                    }
                }
            }
        }
    }

    @Test
    void aLineIsTheOnlyOneOfFourWithoutWhichItHappens() {
        List<Question> lines = asked(findings("T1", "T2", "T3", "T4", "T5"), "1").stream()
                .filter(question -> question.kind() == Kind.WHICH_LINE)
                .toList();
        assertFalse(lines.isEmpty());
        for (Question question : lines) {
            String sentence = question.text().replaceFirst("(?s).*\u201c(.*)\u201d.*", "$1");
            List<Boolean> breaks = question.answers().stream()
                    .map(answer -> answer.code().substring("- ".length()))
                    .map(line -> WITHOUT.get(line).containsValue(sentence))
                    .toList();
            assertEquals(1, breaks.stream().filter(one -> one).count(), question.toString());
            assertTrue(breaks.get(question.right()));
        }
    }

    @Test
    void aChangeThatFailsTheNamedTestInAnotherWayIsTheLastChoiceForAWrongAnswer() {
        Outcome otherRule = new Outcome("T1", Outcome.Status.FAILED, "other", "It is silent.", "", 0, 0, 1, 1, "");
        for (int passing : List.of(2, 3)) {
            Findings findings = new Findings(Set.of("T1", "T2", "T3", "T4", "T5"), READER);
            findings.add(without("adopt();"));
            findings.add(ending(without("reply();").mutant(), otherRule));
            Stream.of("trace();", "arm();", "count();").limit(passing).forEach(line -> findings.add(without(line)));
            Candidate asked = new QuestionMaker(PROGRAM, findings, new Draw("1")).aboutFailures().stream()
                    .filter(one -> one.question().text().contains("It stays in an old term."))
                    .findFirst()
                    .orElseThrow();
            assertEquals(passing == 2, asked.question().answers().toString().contains("reply();"));
            assertEquals(passing == 2, asked.isSubtle());
        }
    }

    @Test
    void oneChangeMakesNoDifference() {
        List<Question> unnoticed = asked(findings("T1", "T2", "T3", "T4", "T5"), "1").stream()
                .filter(question -> question.kind() == Kind.UNNOTICED)
                .toList();
        assertEquals(1, unnoticed.size());
        assertEquals(
                new Answer("Line 8, in go(), left out:", "- trace();"),
                unnoticed.getFirst().answers().get(unnoticed.getFirst().right()));
    }

    @Test
    void aTitleIsAskedAboutAndNeverAnAnswer() {
        Findings findings = new Findings(Set.of("T1", "T2", "T3", "T4", "T5"), READER);
        for (int i = 0; i < 5; i++) {
            findings.add(failing(without(LINES.get(i)).mutant(), "T" + (i + 1), "0123456789".repeat(5)));
        }
        List<Question> questions = asked(findings, "1");
        assertEquals(Collections.nCopies(5, Kind.WHICH_LINE), questions.stream().map(Question::kind).toList());
        assertTrue(questions.getFirst().text().contains("Title of T1"));
    }

    @Test
    void aChangeThatBreaksEverythingIsAskedAboutByItsPlainestFailure() {
        Findings findings = findings("T1", "T2", "T3", "T4", "T5");
        MutantResult fatal = new MutantResult(without("save();").mutant(), new SolutionResult.Examined(
                List.of(failure("T1", "It never boots."), failure("T2", "It loses a vote."), failure("T3", "It hangs."),
                        failure("T4", "It is silent."), failure("T5", "Nobody leads."))));
        findings.add(fatal);
        assertEquals(List.of("It never boots."), findings.typical(fatal).stream().map(Consequence::words).toList());
    }

    @Test
    void whatGoesWrongWithoutAChangeIsNoAnswerWhicheverTestSaysIt() {
        Findings findings = new Findings(Set.of("T3", "T5"), READER);
        findings.exclude(failure("T1", "Nobody leads."));
        findings.add(without("arm();"));
        assertEquals(List.of("It hangs."), findings.consequences().stream().map(Consequence::words).toList());
    }

    @Test
    void wrongAnswersNeverComeFromAnotherFile() {
        String other = "tiny/Client.java";
        SourceFile server = PROGRAM.files().getFirst();
        Findings findings = new Findings(Set.of("T1", "T2", "T3", "T4"), READER);
        for (int i = 0; i < 4; i++) {
            Mutant one = without(LINES.get(i)).mutant();
            Mutant moved = new Mutant(i < 2 ? FILE : other, one.line(), one.kind(), one.start(), one.before(), "");
            findings.add(failing(moved, "T" + (i + 1), "It breaks rule " + Question.letter(i) + "."));
        }
        SubmittedSources both = SubmittedSources.of(List.of(SourceFile.of(other, server.text()), server), List.of());
        assertEquals(List.of(), new QuestionMaker(both, findings, new Draw("1")).aboutFailures());
    }

    @Test
    void ofLongValuesOnlyWhatTheyAreValuesOfIsTold() {
        String brief = "The rooms left must be 5, but is 7.";
        assertEquals(brief, READER.read(failure("T1", brief)).orElseThrow().words());
        assertEquals(
                "The rule of a login came out wrong.",
                READER.read(failure("T1", "The rule of a login must be none, but is " + "Rule[]".repeat(9) + "."))
                        .orElseThrow()
                        .words());
    }

    @Test
    void theSameSentenceAfterAnotherFaultIsTheSameConsequence() {
        assertEquals(
                READER.read(failure("T1", "Room 7 is sold twice.")).orElseThrow().id(),
                READER.read(failure("T2", "Room 9 is sold twice. (the process dies)")).orElseThrow().id());
    }

    private static Outcome failure(String test, String sentence) {
        return new Outcome(test, Outcome.Status.FAILED, "rule of " + test, sentence, "", 0, 0, 1, 1, "");
    }

    private static MutantResult failing(Mutant change, String test, String sentence) {
        return ending(change, failure(test, sentence));
    }

    /** A change that passes all tests but one. */
    private static MutantResult ending(Mutant change, Outcome other) {
        return new MutantResult(change, new SolutionResult.Examined(LAB.tests().stream()
                .map(test -> test.id().equals(other.testId())
                        ? other
                        : new Outcome(test.id(), Outcome.Status.PASSED, "", "", "", 0, -1, 1, 1, ""))
                .toList()));
    }

    @Test
    void aTestThatWasNotRunRulesNothingOut() {
        Findings findings = findings("T1", "T2", "T3", "T4", "T5");
        Consequence oldTerm = findings.of(without("adopt();")).getFirst();
        MutantResult untried = ending(without("trace();").mutant(), Outcome.skipped("T1", ""));
        findings.add(untried);
        assertFalse(findings.isRefuted(oldTerm, untried));
        assertFalse(findings.isRefutedByItsTest(oldTerm, untried));
        findings.add(without("trace();"));
        assertTrue(findings.isRefuted(oldTerm, without("trace();")));
    }

    @Test
    void aChangeThatFailsTheNamedTestIsAWrongAnswerOnlyByAnotherRule() {
        Findings findings = findings("T1", "T2", "T3", "T4", "T5");
        Consequence oldTerm = findings.of(without("adopt();")).getFirst();
        assertFalse(findings.isRefutedByItsTest(oldTerm, without("reply();")));
        MutantResult other = ending(without("reply();").mutant(),
                new Outcome("T1", Outcome.Status.FAILED, "another rule", "It is silent.", "", 0, 0, 1, 1, ""));
        findings.add(other);
        assertTrue(findings.isRefutedByItsTest(oldTerm, other));
        assertFalse(findings.isRefutedByItsTest(READER.title(failure("T1", "")), other));
    }

    @Test
    void aChangeThatIsExaminedAgainCountsOnce() {
        Findings findings = findings("T1", "T2", "T3", "T4", "T5");
        findings.add(without("adopt();"));
        assertEquals(LINES.size(), findings.changes().size());
        assertEquals(1, findings.frequency(findings.of(without("adopt();")).getFirst()));
    }

    @Test
    void whatTheSubmissionFailsAnywayIsNoAnswer() {
        List<Question> questions = asked(findings("T1", "T2", "T4", "T5"), "1");
        assertTrue(questions.stream().flatMap(question -> question.answers().stream())
                .noneMatch(answer -> answer.words().equals("Nobody leads.")));
    }

    @Test
    void aSheetAsksAboutNoLineTwiceAndStaysTheSame() {
        Findings findings = findings("T1", "T2", "T3", "T4", "T5");
        Draw draw = new Draw("1");
        List<Candidate> all = new QuestionMaker(PROGRAM, findings, draw).aboutFailures();
        List<Candidate> chosen = new QuestionChoice(LAB, findings, draw, 5).from(all);
        Map<Integer, Integer> lines = new TreeMap<>();
        chosen.forEach(one -> lines.merge(one.change().line(), 1, Integer::sum));
        assertEquals(chosen.size(), lines.size());
        assertEquals(chosen, new QuestionChoice(LAB, findings, draw, 5).from(all));
    }
}
