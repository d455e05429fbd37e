package dev.assay.grader.reports;

import static dev.assay.grader.core.score.SampleOutcomes.passed;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Observations;
import dev.assay.exam.protocol.TestOutput;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.SampleOutcomes;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.core.score.Scorer;
import dev.assay.grader.core.score.StepProgress;
import dev.assay.grader.core.score.StepProgress.State;
import dev.assay.grader.core.score.UnwrittenCode;
import dev.assay.grader.core.stub.Stub;
import dev.assay.grader.input.lab.Guidance;
import dev.assay.grader.input.lab.JUnitSettings;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.input.lab.Step;
import dev.assay.grader.input.trace.SampleTraces;
import dev.assay.grader.reports.html.HtmlReport;
import dev.assay.grader.sandbox.examine.Outcome;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

/** What a student sees of a lab with steps. Step A adds Ring.add, B extends it, and C adds Table.fill. */
class StepsTest {
    private static final Stub ADD = new Stub("s.Ring", "add", "s/Ring.java", 7, Stub.Kind.THROWS);
    private static final Stub ADD_CASE = new Stub("s.Ring", "add", "s/Ring.java", 9, Stub.Kind.EMPTY_BLOCK);
    private static final Stub FILL = new Stub("s.Table", "fill", "s/Table.java", 4, Stub.Kind.THROWS);
    private static final LabManifest LAB = new LabManifest(
            "ring",
            "Ring",
            "1",
            "c",
            "s",
            "s.Solution",
            "c.Solution",
            0,
            1,
            List.of(new LabManifest.Part("P", "Public", 0), new LabManifest.Part("A", "Ring", 100_00)),
            List.of(test("P1", 0), test("P2", 0), test("P3", 0), test("P4", 0), test("A1", 60_00), test("A2", 40_00)),
            List.of(),
            new Guidance(
                    List.of(
                            new Guidance.Rule("cause", "", List.of()),
                            new Guidance.Rule("owner", "The rule's hint.", List.of())),
                    List.of(),
                    List.of(),
                    List.of(
                            new Step(
                                    "A",
                                    "Add nodes",
                                    List.of("Ring.add"),
                                    List.of("P2", "P3"),
                                    List.of(),
                                    List.of("A"),
                                    Optional.empty(),
                                    List.of()),
                            new Step(
                                    "B",
                                    "Weights",
                                    List.of("Ring.add"),
                                    List.of("P4"),
                                    List.of(),
                                    List.of(),
                                    Optional.empty(),
                                    List.of()),
                            new Step(
                                    "C",
                                    "Table",
                                    List.of("Table.fill"),
                                    List.of("P1"),
                                    List.of(),
                                    List.of(),
                                    Optional.empty(),
                                    List.of()))));

    private static LabManifest.Test test(String id, int points) {
        return new LabManifest.Test(
                id,
                id.substring(0, 1),
                "Title of " + id,
                points == 0 ? LabManifest.Visibility.PUBLIC : LabManifest.Visibility.HIDDEN,
                points,
                1,
                "Hint of " + id + ".",
                LabManifest.Feedback.HINT,
                List.of(),
                "c.Tests#" + id,
                List.of("order"));
    }

    private static Outcome failed(String id, String rule, Stub... reached) {
        return new Outcome(
                id,
                Outcome.Status.FAILED,
                rule,
                "Message of " + id + ".",
                "",
                0,
                0,
                1,
                5,
                "",
                Optional.empty(),
                "The " + rule + " is wrong.",
                "",
                Observations.NONE.reaching(Stream.of(reached).map(Stub::id).toList()));
    }

    private static Scorecard card(LabManifest lab, List<Stub> stubs, Outcome... outcomes) {
        return new Scorer(lab, SampleOutcomes.IDENTITY, 1)
                .graded(
                        SampleOutcomes.SUBMISSION,
                        List.of(),
                        List.of(),
                        new UnwrittenCode(stubs, true),
                        SampleOutcomes.outcomes(outcomes));
    }

    private static Scorecard check(List<Stub> stubs, Outcome... outcomes) {
        return card(LAB.withPublicTests(), stubs, outcomes);
    }

    private static String shown(Scorecard card, boolean showsAll) {
        return TerminalCard.progress(
                card,
                new TerminalCard.Style(false, 60, true),
                showsAll ? TerminalCard.Detail.ALL_FAILURES : TerminalCard.Detail.FIRST_FAILURE,
                List.of(),
                List.of(),
                Map.of());
    }

    @Test
    @DisplayName("a selection does not say what its failures cost, because other tests may fail too")
    void selectionWithFullPoints() {
        LabManifest selected = LAB.withTests(List.of(test("P2", 0), test("A1", 100_00)));
        Scorecard card = card(selected, List.of(), failed("P2", "size"), passed("A1"));

        assertTrue(Advice.of(card).orElseThrow().startsWith("All graded tests passed"));
        assertEquals(Optional.of("Start with P2, in step A (Add nodes)."), Advice.of(card.asSelectionOf(LAB)));
    }

    @Test
    @DisplayName("failures with the same statement have one cause, unless only one of them is hidden")
    void oneCause() {
        Scorecard card = card(LAB, List.of(), failed("P2", "size"), failed("P3", "size"), failed("A1", "size"));

        assertEquals(2, Failures.byCause(card).size());
    }

    @Test
    @DisplayName("with open tests, a step's example is the failure to start with")
    void exampleBeforeOpenTest() {
        LabManifest.Test opened = new LabManifest.Test(
                "A1",
                "A",
                "Opened",
                LabManifest.Visibility.PUBLIC,
                100_00,
                1,
                "Hint.",
                LabManifest.Feedback.HINT,
                List.of(),
                "c.Tests#A1",
                List.of("order"));
        List<LabManifest.Test> tests = Stream.concat(LAB.withPublicTests().tests().stream(), Stream.of(opened))
                .toList();
        Scorecard card = card(LAB.withTests(tests), List.of(), failed("P2", "owner"), failed("A1", "cause"));
        assertEquals("P2", Advice.start(card).orElseThrow().id());
    }

    @Test
    @DisplayName(
            "an untouched skeleton is sent to its first method, even if a later test fails without reaching a stub")
    void untouched() {
        Scorecard card = check(
                List.of(ADD, FILL),
                failed("P1", "size"),
                failed("P2", "API", ADD),
                failed("P3", "API", ADD),
                failed("P4", "API", ADD));
        assertEquals("""
                Ring                                           0 of 4 passed
                ------------------------------------------------------------
                > A  Add nodes  P2 P3                            not started
                  B  Weights    P4                                     later
                  C  Table      P1                               not started

                0 of 4 tests passed.

                Next, write Ring.add (s/Ring.java:7). It is needed for step
                A (Add nodes).
                """, shown(card, false));
        assertTrue(shown(card, true).contains("Message of P1."));
    }

    @Test
    @DisplayName(
            "the earliest step's failure is shown in full, others on one line, and those of a waiting step on request")
    void oneProblem() {
        Scorecard card =
                check(List.of(), failed("P1", "cause"), passed("P2"), failed("P3", "size"), failed("P4", "cause"));
        assertEquals(
                List.of(State.STARTED, State.WAITING, State.STARTED),
                card.steps().stream().map(StepProgress::state).toList());
        String text = shown(card, false);
        assertTrue(text.contains("Message of P3.") && text.contains("Start with P3, in step A (Add nodes)."), text);
        assertTrue(text.lines().anyMatch(line -> line.matches("x P1  Title of P1 +step C")), text);
        assertFalse(text.contains("Message of P1.") || text.contains("Title of P4"), text);
        assertTrue(shown(card, true).contains("Message of P4."));
    }

    @Test
    @DisplayName("where steps share a method, the next step is the first whose tests fail, and no empty case is blamed")
    void sharedMethod() {
        Scorecard card = check(
                List.of(ADD_CASE, FILL),
                failed("P1", "API", FILL),
                passed("P2"),
                passed("P3"),
                failed("P4", "size", ADD_CASE));
        assertEquals(Optional.of("Start with P4, in step B (Weights)."), Advice.of(card));
        assertFalse(shown(card, false).contains("TODO"));
    }

    @Test
    @DisplayName("a bug in a later step is shown, but the next step is still the first unfinished one")
    void outOfOrder() {
        Scorecard card = check(
                List.of(ADD),
                failed("P1", "size"),
                failed("P2", "API", ADD),
                failed("P3", "API", ADD),
                failed("P4", "API", ADD));
        assertTrue(shown(card, false).contains("Message of P1."));
        assertTrue(Advice.of(card).orElseThrow().startsWith("Next, write Ring.add"));
    }

    @Test
    @DisplayName("a test's hint appears only for the rules that it is for")
    void hints() {
        Scorecard card =
                check(List.of(), failed("P1", "order"), failed("P2", "owner"), failed("P3", "size"), passed("P4"));
        assertEquals(
                List.of("Hint of P1.", "The rule's hint.", "", ""),
                card.tests().stream().map(test -> test.hint().orElse("")).toList());
    }

    @Test
    @DisplayName("a grade explains failures with one cause once, and its steps survive score.json")
    void grade() {
        Scorecard card = Audience.STUDENT.of(
                card(
                        LAB,
                        List.of(FILL),
                        failed("P1", "API", FILL),
                        passed("P2"),
                        passed("P3"),
                        passed("P4"),
                        failed("A1", "owner"),
                        failed("A2", "owner")),
                LAB);
        String text = TerminalCard.render(card, TerminalCard.Style.DEFAULT, List.of(), Map.of());
        assertEquals(
                1,
                text.lines()
                        .filter(line -> line.contains("The owner is wrong."))
                        .count(),
                text);
        assertTrue(text.contains("same failure as A1") && text.contains("Start with A1. To reproduce"), text);
        assertEquals(card, ScoreJson.read(ScoreJson.bytes(card)));
    }

    @Test
    @DisplayName("in a JUnit lab, hidden assertions with the same message do not count as one failure")
    void junitAssertions() {
        LabManifest lab = LAB.with(new JUnitSettings(List.of("s.Ring"), Map.of(), Set.of(), List.of()));
        Scorecard card = card(
                lab,
                List.of(),
                passed("P1"),
                passed("P2"),
                passed("P3"),
                passed("P4"),
                failed("A1", "assertion"),
                failed("A2", "assertion"));
        assertEquals(2, Failures.byCause(Audience.STUDENT.of(card, lab)).size());
    }

    @Test
    @DisplayName("a manifest must put each public test and graded part into exactly one of at least three steps")
    void manifest() {
        LabManifest broken = new LabManifest(
                "ring",
                "Ring",
                "1",
                "c",
                "s",
                "s.Solution",
                "c.Solution",
                0,
                1,
                LAB.parts(),
                LAB.tests(),
                List.of(),
                new Guidance(
                        List.of(),
                        List.of(),
                        List.of(),
                        List.of(
                                new Step(
                                        "A",
                                        "One",
                                        List.of("add"),
                                        List.of("P1", "P2", "A1"),
                                        List.of(),
                                        List.of(),
                                        Optional.empty(),
                                        List.of()),
                                new Step(
                                        "2",
                                        "Two",
                                        List.of("Ring.add"),
                                        List.of("P2", "P3", "P4"),
                                        List.of("X1"),
                                        List.of(),
                                        Optional.empty(),
                                        List.of()))));
        assertEquals(List.of(), LAB.problems("lab.json"));
        assertEquals(
                List.of(
                        "lab.json: step \"A\" has the id of a part that it does not complete; give it another id",
                        "lab.json: step \"A\" lists the method \"add\"; write it as Class.method",
                        "lab.json: step \"A\" lists \"A1\", which is not a public test of this lab",
                        "lab.json: the public test \"P2\" is listed 2 times in \"steps\"; list it in exactly one step",
                        "lab.json: step \"2\" lists \"X1\", which is not a stress test of this lab",
                        "lab.json: the part \"A\" is listed 0 times in \"steps\"; list it in exactly one step"),
                broken.problems("lab.json"));
    }

    @Test
    @DisplayName("with open tests, a step's line also has its points")
    void points() {
        Scorecard card = card(
                LAB.opening(LAB.testsOf(LAB.part("A"))).withPublicTests(),
                List.of(),
                Stream.of("P1", "P2", "P3", "P4", "A1", "A2")
                        .map(id -> id.equals("A2") ? failed(id, "size") : passed(id))
                        .toArray(Outcome[]::new));
        String text = shown(card, false);
        assertTrue(text.lines().anyMatch(line -> line.matches("> A  Add nodes .* 3 of 4 passed  60 / 100")), text);
    }

    @Test
    @DisplayName("the steps stay valid if an instructor turns off a step's only public test")
    void overrides() {
        LabManifest lab = new Overrides(LAB, new TreeMap<>(), new TreeSet<>(List.of("P4"))).manifest();
        assertEquals(List.of(), lab.forStudents().problems("lab.json"));
    }

    @Test
    @DisplayName("violations of one rule that differ only in numbers are one cause, but those of another rule are not")
    void numbers() {
        Scorecard card =
                check(List.of(), failed("P1", "size"), failed("P2", "size"), failed("P3", "owner"), passed("P4"));
        assertEquals(
                List.of(List.of("P3"), List.of("P2", "P1")),
                Failures.byCause(card).stream()
                        .map(group ->
                                group.stream().map(Scorecard.TestScore::id).toList())
                        .toList());
    }

    @Test
    @DisplayName("three or more consecutive test ids are shown as a range")
    void ranges() {
        assertEquals("P1-P3 P8 P9 P11 own.a", TestIds.inRanges(List.of("P1", "P2", "P3", "P8", "P9", "P11", "own.a")));
    }

    @Test
    void thePageShowsTheStepsAndOneCauseOnce() {
        Scorecard card = check(List.of(FILL), failed("P1", "API", FILL), threw("P2"), threw("P3"), passed("P4"));

        String page = new String(
                HtmlReport.ofCheck(
                        card, List.of(), Map.of(), TerminalCard.Style.DEFAULT.startedAs("./assay"), List.of()),
                StandardCharsets.UTF_8);

        assertEquals(2, page.split("It threw", -1).length, page);
        assertTrue(page.contains("<li id=\"P3\">"), page);
        assertTrue(
                page.replaceAll("<[^>]*>", "")
                        .contains("→A Add nodes (next)0 of 2 passed\n✓B Weightspassed\nC Tablenot started"),
                page);
    }

    private static Outcome threw(String id) {
        return new Outcome(id, Outcome.Status.FAILED, "API", "It threw.", "s/Ring.java", 8, 0, 1, 5, "");
    }

    @Test
    void aWrittenOverloadStartsItsStep() {
        Stub other = new Stub("s.Ring", "add", "s/Ring.java", 7, Stub.Kind.THROWS, true, false);
        Scorecard card = check(
                List.of(other, FILL),
                failed("P1", "API", FILL),
                failed("P2", "size"),
                failed("P3", "API", other),
                failed("P4", "API", other));
        assertEquals(Optional.of("Start with P2, in step A (Add nodes)."), Advice.of(card));
    }

    /** Step n has the stress test Xn. Part A ends with step 2, and the rule "owner" belongs to step 1. */
    private static LabManifest withStress() {
        List<LabManifest.Test> stress = Stream.of("X1", "X2", "X3")
                .map(id -> new LabManifest.Test(
                        id,
                        Guidance.STRESS.id(),
                        id,
                        LabManifest.Visibility.PUBLIC,
                        0,
                        1,
                        "",
                        LabManifest.Feedback.HINT,
                        List.of(),
                        "c.Stress#" + id,
                        List.of()))
                .toList();
        List<Step> steps = Stream.of("1", "2", "3")
                .map(id -> new Step(
                        id,
                        "Title",
                        List.of("Ring.m" + id),
                        List.of("P" + id),
                        List.of("X" + id),
                        id.equals("2") ? List.of("A") : List.of(),
                        Optional.empty(),
                        List.of()))
                .toList();
        return new LabManifest(
                "ring",
                "Ring",
                "1",
                "c",
                "s",
                "s.Solution",
                "c.Solution",
                0,
                1,
                LAB.parts(),
                LAB.tests(),
                List.of(),
                new Guidance(List.of(new Guidance.Rule("owner", "", List.of("1"))), List.of(), stress, steps));
    }

    private static Outcome failedIn(String id, String rule, String workload, String part, String... writers) {
        return new Outcome(
                id,
                Outcome.Status.FAILED,
                rule,
                "Wrong.",
                "",
                0,
                0,
                1,
                5,
                "",
                Optional.empty(),
                "Wrong.",
                "",
                Observations.NONE.from(new Observations.Origin(workload, part, List.of(writers))));
    }

    @Test
    void aStressTestOfUnwrittenCodeIsNotCountedAsAFailure() {
        LabManifest lab = withStress().withStressTests();
        Scorecard card =
                card(lab, List.of(FILL), failed("X1", "size"), failed("X2", "size", FILL), failed("X3", "size", FILL));
        assertEquals("1 of 3 stress tests failed (2 not started).", Sentences.passed(card));
    }

    @Test
    void aStressFailureWithoutATraceSaysWhy() {
        Scorecard card =
                card(withStress().withStressTests(), List.of(), failed("X1", "size"), passed("X2"), passed("X3"));
        assertTrue(
                shown(card, false).contains("trace There is no trace, because this test recorded"), shown(card, false));
    }

    @Test
    void aStressSearchNamesTheFirstUnwrittenMethodAndNotTheOneThatItReached() {
        Stub first = new Stub("s.Ring", "first", "s/Ring.java", 3, Stub.Kind.THROWS);
        Stub last = new Stub("s.Ring", "last", "s/Ring.java", 9, Stub.Kind.THROWS);
        List<String> methods = List.of("Ring.written", "Ring.first", "Ring.last");
        Step step = new Step(
                "1", "Title", methods, List.of(), List.of("X1", "X2", "X3"), List.of(), Optional.empty(), List.of());
        LabManifest lab =
                withStress().withRulesAndSteps(List.of(), List.of(step)).withStressTests();
        Scorecard card = card(lab, List.of(first, last), failed("X1", "size", last), passed("X2"), passed("X3"));
        assertEquals("Ring.first", NotStarted.of(card).orElseThrow().next().name());
    }

    @Test
    void aStressFailureBelongsToTheStepOfItsRuleOrPartAndStopsLaterSteps() {
        LabManifest lab = withStress().withStressTests();
        Scorecard byRule = card(lab, List.of(), passed("X1"), passed("X2"), failed("X3", "owner"));
        assertEquals(Optional.of("Start with X3, which points to step 1 (Title)."), Advice.of(byRule));
        assertEquals(
                List.of("1 of 2 failed", "stopped early"),
                byRule.steps().stream()
                        .map(step -> StepText.result(byRule, step))
                        .toList());

        Scorecard byPart = card(lab, List.of(), passed("X1"), passed("X2"), failedIn("X3", "size", "", "A"));
        assertEquals(Optional.of("Start with X3."), Advice.of(byPart));
        assertFalse(StepText.isTicked(byPart, byPart.steps().getFirst()));
        assertEquals("no test failed", StepText.result(byPart, byPart.steps().getFirst()));
        assertEquals("1 of 3 stress tests failed, and 2 were stopped early.", Sentences.passed(byRule));
        assertEquals("1 of 3 stress tests failed, and 1 was stopped early.", Sentences.passed(byPart));
    }

    @Test
    void aKnownWrongWriteDecidesTheStepOfAStressFailure() {
        LabManifest lab = withStress().withStressTests();
        Outcome failure = failedIn("X3", "owner", "", "", "Ring.m1", "Ring.m2");
        Scorecard card = card(lab, List.of(), passed("X1"), passed("X2"), failure);
        assertEquals(Optional.of("Start with X3, which points to step 2 (Title)."), Advice.of(card));
    }

    private static String adviceAfter(LabManifest lab, Outcome first, Outcome second) {
        Scorecard card = card(lab, List.of(), passed("P1"), passed("P2"), passed("P3"), passed("P4"), first, second);
        return Advice.of(Audience.STUDENT.of(ScoreJson.read(ScoreJson.bytes(card)), lab))
                .orElseThrow();
    }

    @Test
    void aHiddenFailureLeadsToStressOnlyIfTheLabHasStressTests() {
        String advice = adviceAfter(withStress(), failed("A1", "size"), passed("A2"));
        assertTrue(advice.startsWith("Start with A1. ") && advice.contains("run `./assay stress`."), advice);
        assertFalse(adviceAfter(LAB, failed("A1", "size"), passed("A2")).contains("stress"));
    }

    @Test
    void aFailureThatAStressTestReproducesIsPreferred() {
        Outcome reproducible = failedIn("A2", "size", "X2", "");
        assertTrue(adviceAfter(withStress(), failed("A1", "size"), reproducible).startsWith("Start with A2. "));
        String advice = adviceAfter(withStress(), failed("A1", "owner"), reproducible);
        assertTrue(advice.startsWith("Start with A2") && advice.contains("run `./assay stress --test X2`"), advice);
    }

    @Test
    void tasksListOnlyTheirStepsTestsAndLoseThoseThatAreTurnedOff() {
        List<Step> steps = new ArrayList<>(LAB.guidance().steps());
        Step first = steps.getFirst();
        List<Step.Task> tasks = List.of(new Step.Task("One", List.of("P2")), new Step.Task("Two", List.of("P2", "P4")));
        steps.set(
                0,
                new Step("A", "Add", first.methods(), first.tests(), List.of(), first.parts(), first.needs(), tasks));
        LabManifest lab = LAB.withRulesAndSteps(List.of(), steps);
        assertEquals(2, lab.problems("lab.json").size());
        LabManifest reduced = new Overrides(lab, new TreeMap<>(), new TreeSet<>(List.of("P2", "P4"))).manifest();
        assertEquals(List.of(), reduced.problems("lab.json"));
        assertEquals(
                List.of("A.1", "A.2"), reduced.guidance().steps().getFirst().taskIds());
        assertFalse(LAB.json().contains("tasks"));
    }

    @Test
    void aHiddenFailureNamesTheStressTestThatFoundIt() {
        Scorecard card = card(
                withStress(),
                List.of(),
                passed("P1"),
                passed("P2"),
                passed("P3"),
                passed("P4"),
                passed("A1"),
                failedIn("A2", "owner", "X3", ""));
        String advice = Advice.of(Audience.STUDENT.of(ScoreJson.read(ScoreJson.bytes(card)), withStress()))
                .orElseThrow();
        assertTrue(advice.contains("points to step 1") && advice.contains("`./assay stress --test X3`"), advice);
    }

    @Test
    @DisplayName("a step whose answers only hidden tests check has not passed before it is graded")
    void answers() {
        LabManifest lab = new LabManifest(
                "ring",
                "Ring",
                "1",
                "c",
                "s",
                "s.Solution",
                "c.Solution",
                0,
                1,
                LAB.parts(),
                List.of(test("P2", 0), test("A1", 100_00)),
                List.of(),
                new Guidance(
                        List.of(),
                        List.of("A"),
                        List.of(),
                        List.of(new Step(
                                "A",
                                "Estimates",
                                List.of("Ring.add"),
                                List.of("P2"),
                                List.of(),
                                List.of("A"),
                                Optional.empty(),
                                List.of()))));
        String checked = shown(card(lab.withPublicTests(), List.of(), passed("P2")), false);
        assertTrue(checked.contains("answered\nOnly grading checks all answers of step A."), checked);
        Scorecard selected =
                card(lab.withPublicTests(), List.of(), passed("P2")).asSelectionOf(lab);
        assertEquals(List.of(), StepText.notes(selected));
        Scorecard graded = card(lab, List.of(), passed("P2"), passed("A1"));
        assertEquals("passed", StepText.result(graded, graded.steps().getFirst()));
    }

    private static Outcome stating(String id, String statement) {
        return new Outcome(
                id, Outcome.Status.FAILED, "size", "Value 7.", "", 0, 0, 1, 5, "", Optional.empty(), statement, "");
    }

    @Test
    void oneStatementIsOneFailureWhateverItsFaultsAndWorkload() {
        Outcome first = stating("A1", "It was lost.");
        Outcome same =
                stating("A2", "It was lost (a crash) (in the final audit)." + Finished.WORKLOAD_NOTE + "X1 (Title).");
        Outcome other = stating("A2", "It was doubled (a crash).");

        assertEquals(
                1,
                Failures.byCause(Audience.STUDENT.of(card(LAB, List.of(), first, same), LAB))
                        .size());
        assertEquals(
                2,
                Failures.byCause(Audience.STUDENT.of(card(LAB, List.of(), first, other), LAB))
                        .size());
    }

    @Test
    void aCheckOfOneStepClaimsNothingAboutTheOthers() {
        LabManifest whole = LAB.withPublicTests();
        Scorecard card = card(whole.withTests(whole.tests().subList(1, 3)), List.of(), passed("P2"), passed("P3"));
        assertEquals("2 of 2 selected tests passed.", Sentences.passed(card.asSelectionOf(whole)));
    }

    @Test
    void theCallsComeLastAndTakeTenLinesUnlessAllAreAskedFor() {
        String message = "Wrong." + Finished.CALLS_HEADING + "\n  Ring.add()".repeat(29) + "\n  Ring.owner()";
        Scorecard card = check(List.of(), failed("P2", "owner").saying(message));

        String brief = shown(card, false);
        String all = TerminalCard.progress(
                card, TerminalCard.Style.DEFAULT, TerminalCard.Detail.EVERYTHING, List.of(), List.of(), Map.of());

        assertTrue(brief.matches("(?s).*hint .*rerun .*calls ([^\n]+\n){9} +Ring.owner\\(\\)\n\n.*"), brief);
        assertEquals(29, all.lines().filter(line -> line.endsWith("Ring.add()")).count(), all);
    }

    @Test
    void aRepeatedFailureHasNoHintOfItsOwn() {
        Scorecard card = Audience.STUDENT.of(
                card(
                        LAB,
                        List.of(),
                        passed("P1"),
                        passed("P2"),
                        passed("P3"),
                        passed("P4"),
                        failed("A1", "order"),
                        failed("A2", "order")),
                LAB);
        String text = TerminalCard.render(card, TerminalCard.Style.DEFAULT, List.of(), Map.of());
        var content = new ReportContent(card, List.of(), Map.of(), Audience.STUDENT, "", Optional.empty());
        String markdown = new String(Markdown.bytes(content), StandardCharsets.UTF_8);
        String page = new String(HtmlReport.bytes(card, List.of(), Map.of()), StandardCharsets.UTF_8);
        for (String report : List.of(text, markdown, page)) {
            assertTrue(report.contains("Hint of A1.") && !report.contains("Hint of A2."), report);
        }
    }

    @Test
    void theFailingStepFollowsTheHint() {
        String text = TerminalCard.render(
                check(List.of(), failed("P2", "owner")),
                TerminalCard.Style.DEFAULT,
                List.of(),
                Map.of("P2", SampleTraces.of("two-step-save-D2")));
        assertTrue(
                text.contains("hint.\n    trace The test failed in this step:\n            S0 RequestVote from S3"),
                text);
    }

    private static List<String> watched(Scorecard card, int rows) {
        var content = new WatchScreen.Content(
                card, Optional.of(LAB.withPublicTests()), Map.of(), List.of(), Map.of(), List.of());
        return WatchScreen.render(content, new TerminalCard.Style(false, 60, true), rows);
    }

    /** A check that ran only P4, which printed a hundred lines. */
    @Test
    void aPrintedLineThatWouldFillTheScreenKeepsItsEnds() {
        String text = shown(partialCheck("a".repeat(4_000) + "z".repeat(4_000)), false);

        assertTrue(text.contains("| " + "a".repeat(200) + " ... (7600 characters cut) ... " + "z".repeat(200)), text);
    }

    private static Scorecard partialCheck() {
        return partialCheck(
                IntStream.rangeClosed(1, 100).mapToObj(i -> "print " + i).collect(Collectors.joining("\n")));
    }

    private static Scorecard partialCheck(String printed) {
        Outcome failure = new Outcome(
                "P4",
                Outcome.Status.FAILED,
                "owner",
                "The reason.",
                "s/Ring.java",
                9,
                0,
                1,
                5,
                "",
                Optional.empty(),
                "",
                "",
                Observations.NONE.printing(new TestOutput(printed, 0)));
        LabManifest whole = LAB.withPublicTests();
        return card(whole.withTests(List.of(whole.test("P4").orElseThrow())), List.of(), failure)
                .asSelectionOf(whole);
    }

    @Test
    void aSmallWindowKeepsTheReasonTheLineAndTheLatestPrints() {
        assertEquals(
                List.of(
                        "Step B is unfinished: 1 failing.",
                        "x P4  Title of P4",
                        "    why   The reason.",
                        "    at    s/Ring.java:9",
                        "          ... type a for more",
                        "        | print 99",
                        "        | print 100"),
                watched(partialCheck(), 7));
    }

    @Test
    void theScreenNeverExceedsItsWindowAndLeavesOutTheHint() {
        for (int rows = 0; rows < 120; rows++) {
            List<String> screen = watched(partialCheck(), rows);
            assertTrue(screen.size() <= rows, screen::toString);
            assertTrue(
                    screen.stream().allMatch(line -> line.length() <= 60 && !line.contains("hint")), screen::toString);
        }
        assertTrue(watched(partialCheck(), 120).getFirst().matches("  A  Add nodes +not run"));
    }

    @Test
    void aFailureOfAWaitingStepIsNotOfferedForReplay() {
        var trace = SampleTraces.of("two-step-save-D2");
        Scorecard card = check(
                List.of(ADD_CASE),
                failed("P2", "owner"),
                passed("P3"),
                failed("P4", "owner").with(trace.run()),
                passed("P1"));
        assertEquals(State.WAITING, card.steps().get(1).state());
        assertEquals(Optional.empty(), WatchScreen.replayable(card, Map.of("P4", trace)));
    }

    @Test
    void gradedTestsAreNotCalledPublic() {
        LabManifest open = LAB.opening(
                        LAB.tests().stream().filter(LabManifest.Test::isHidden).toList())
                .withPublicTests();
        Outcome[] all = open.tests().stream().map(test -> passed(test.id())).toArray(Outcome[]::new);
        assertEquals("All 6 tests passed.", Sentences.passed(card(open, List.of(), all)));
    }

    @Test
    void thePageShowsTheStressCommandAsCode() {
        Scorecard card = card(withStress(), List.of(), failedIn("A1", "size", "X2", ""));
        byte[] page = HtmlReport.ofCheck(card, List.of(), Map.of(), TerminalCard.Style.DEFAULT, List.of());
        assertTrue(new String(page, StandardCharsets.UTF_8).contains("<code>./assay stress --test X2</code>"));
    }
}
