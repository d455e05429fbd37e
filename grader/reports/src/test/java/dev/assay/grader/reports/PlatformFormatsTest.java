package dev.assay.grader.reports;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.reports.format.ReportFormat;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What each platform is told, beyond what a schema can say. */
class PlatformFormatsTest {
    private static final Scorecard GRADED = SampleCards.graded("Wrong.");
    private static final Scorecard UNGRADABLE = SampleCards.ungradable("Not so.");

    private static String text(ReportFormat format, Scorecard card) {
        byte[] bytes = format.bytes(SampleCards.content(card));
        assertEquals(List.of(), Formats.problems(format, bytes));
        return Shape.text(bytes);
    }

    private static JsonObject json(ReportFormat format, Scorecard card) {
        return JsonParser.parseString(text(format, card)).getAsJsonObject();
    }

    private static List<JsonObject> tests(JsonObject json) {
        return json.getAsJsonArray("tests").asList().stream().map(one -> one.getAsJsonObject()).toList();
    }

    // --------------------------------------------------------------------------------------------------- Gradescope

    @Test
    void gradescopeGetsPointsAStatusAndTheReason() {
        JsonObject json = json(ReportFormat.GRADESCOPE, GRADED);
        assertEquals(new BigDecimal("10.00"), json.get("score").getAsBigDecimal());
        assertEquals(
                "Sample lab: 10 / 100\n2 of 6 tests passed.\n"
                        + "Start with P2.\n\nWrong.:3: Wrong.\n\nWrong.",
                json.get("output").getAsString());
        JsonObject failed = tests(json).get(2);
        assertEquals("2.1", failed.get("number").getAsString());
        assertEquals("failed", failed.get("status").getAsString());
        assertEquals(new BigDecimal("60.00"), failed.get("max_score").getAsBigDecimal());
        assertTrue(failed.get("output").getAsString().startsWith("Wrong.\nat Wrong.:12\n"), failed.toString());
    }

    @Test
    void gradescopeShowsAnOpenStretchGoalAsNeitherPassedNorFailed() {
        JsonObject open = tests(json(ReportFormat.GRADESCOPE, GRADED)).get(6);
        assertEquals("[S1] Title of S1 (stretch goal, no points)", open.get("name").getAsString());
        assertFalse(open.has("status") || open.has("score"), open.toString());
    }

    @Test
    void gradescopeHidesFromStudentsWhatWasMadeForInstructors() {
        ReportContent content = SampleCards.content(GRADED);
        ReportContent whole = new ReportContent(
                content.card(),
                content.sources(),
                Map.of(),
                Audience.INSTRUCTOR,
                content.sourceRoot(),
                content.classroom50());
        String text = Shape.text(ReportFormat.GRADESCOPE.bytes(whole));
        assertFalse(text.contains("\"visibility\": \"visible\""), text);
    }

    // ------------------------------------------------------------------------------------------------- Classroom 50

    @Test
    void classroom50GetsWholeNumbersThatAddUpAndTheTimeOfTheSubmission() {
        JsonObject json = json(ReportFormat.CLASSROOM50, GRADED);
        List<JsonObject> tests = tests(json);
        for (String field : List.of("score", "max-score")) {
            assertEquals(json.get(field).getAsInt(), tests.stream().mapToInt(one -> one.get(field).getAsInt()).sum());
        }
        assertTrue(tests.stream().allMatch(one -> one.get("score").getAsInt() <= one.get("max-score").getAsInt()));
        assertEquals("2026-11-20T14:32:05Z", json.get("datetime").getAsString());
        assertEquals("commit", json.get("review").getAsString());
        assertFalse(json.toString().contains("S1"), "a stretch goal can be neither passed nor failed there");
    }

    @ParameterizedTest
    @CsvSource({"individual, individual", "group, group", "team, team", "'', individual"})
    void classroom50IsToldItsOwnTypeOfAssignment(String said, String repeated) {
        Map<String, String> environment = new HashMap<>(SampleCards.CALLED);
        environment.put("ASSIGNMENT_TYPE", said);
        ReportContent content = new ReportContent(
                GRADED, List.of(), Map.of(), Audience.STUDENT, "", Optional.of(Classroom50.Call.from(environment)));
        byte[] result = ReportFormat.CLASSROOM50.bytes(content);
        assertEquals(List.of(), Formats.problems(ReportFormat.CLASSROOM50, result));
        assertTrue(Shape.text(result).contains("\"assignment_type\": \"%s\"".formatted(repeated)), Shape.text(result));
    }

    @Test
    void classroom50MustHaveCalled() {
        Map<String, String> environment = new HashMap<>(Map.of(
                "CLASSROOM", "ds", "ASSIGNMENT", "sample", "OWNER", "alice", "SUBMISSION_TAG", "submit/x",
                "COMMIT_URL", "commit", "RELEASE_URL", "release"));
        assertEquals("1970-01-01T00:00:00Z", Classroom50.Call.from(environment).time());
        environment.put("SUBMISSION_TAG", "v1");
        assertTrue(complaint(environment).contains("must begin with submit/"));
        environment.put("SUBMISSION_TAG", "submit/x");
        environment.remove("OWNER");
        environment.put("COMMIT_URL", " ");
        assertEquals(
                "Classroom 50's runner sets COMMIT_URL, OWNER, which are not set here", complaint(environment));
    }

    private static String complaint(Map<String, String> environment) {
        return assertThrows(IllegalArgumentException.class, () -> Classroom50.Call.from(environment)).getMessage();
    }

    // ------------------------------------------------------------------------------------------------- PrairieLearn

    @Test
    void prairieLearnGetsAShareAndPointsForEveryTest() {
        JsonObject json = json(ReportFormat.PRAIRIELEARN, GRADED);
        assertEquals(new BigDecimal("0.1000"), json.get("score").getAsBigDecimal());
        assertEquals("First steps", tests(json).get(2).get("description").getAsString());
    }

    @Test
    void prairieLearnTakesNoAttemptForWhatCannotBeGraded() {
        JsonObject json = json(ReportFormat.PRAIRIELEARN, UNGRADABLE);
        assertFalse(json.get("gradable").getAsBoolean());
        JsonArray errors = json.getAsJsonArray("format_errors");
        assertEquals("Not so.:3: Not so.", errors.get(0).getAsString());
        assertEquals("Not so.:7: Not so.\nUse Not so.", errors.get(2).getAsString());
    }

    @ParameterizedTest
    @CsvSource({"PRAIRIELEARN", "GRADESCOPE"})
    void aGradedResultNamesIgnoredFilesAndForbiddenCalls(ReportFormat format) {
        Scorecard card = withFindings(10_00, "was ignored: it is a copy", List.of(
                new Scorecard.Refusal("Price.java", 4, "api", "String.intern is not allowed.", "equals.")));
        card = card.withTests(List.of(new Scorecard.TestScore("A1", "A", "Label", true, Scorecard.TestStatus.FAILED, 0, 90_00, 10,
                OptionalInt.empty(), Optional.of("FORBIDDEN"), Optional.empty(), Optional.empty(), OptionalInt.empty(),
                Optional.empty(), Optional.empty(), List.of())));

        String output = json(format, card).get("output").getAsString();

        assertTrue(output.contains("Shop.java:2: was ignored: it is a copy"), output);
        assertTrue(output.contains("Price.java:4: String.intern is not allowed.\nUse equals."), output);
    }

    @ParameterizedTest
    @CsvSource({"1000", "10000"})
    void anUndecodableSourceCostsNoAttemptOnPrairieLearnAndRevealsNoScore(int score) {
        JsonObject json = json(ReportFormat.PRAIRIELEARN, withFindings(score, SubmittedSources.UNDECODABLE, List.of()));
        assertEquals(
                JsonParser.parseString(
                        "{gradable: false, format_errors: ['Shop.java:2: %s']}".formatted(SubmittedSources.UNDECODABLE)),
                json);
    }

    private static Scorecard withFindings(int score, String warning, List<Scorecard.Refusal> refusals) {
        return new Scorecard(
                GRADED.lab(), GRADED.grader(), GRADED.submission(), GRADED.status(), score, GRADED.max(), GRADED.parts(),
                GRADED.tests(), List.of(new Scorecard.Diagnostic("Shop.java", 2, 0, "warning", warning)), refusals,
                List.of(), List.of(), List.of());
    }

    // ------------------------------------------------------------------------------------------------------- GitHub

    @Test
    void gitHubGetsAnAnnotationForEveryFindingAtItsPlace() {
        assertTrue(
                text(ReportFormat.GITHUB, GRADED).startsWith("::error file=src/main/java/Wrong.,line=12,"
                        + "title=P2%3A Title of P2::Wrong.%0Aat Wrong.:12%0Aschedule 3 of 10"));
        assertTrue(
                text(ReportFormat.GITHUB, UNGRADABLE).startsWith("::error file=src/main/java/Not so.,line=3,col=9,"
                        + "title=javac%3A The submission cannot be graded::Not so.\n"));
    }

    @Test
    void gitHubGetsNoMoreThanItShows() {
        List<Scorecard.Diagnostic> many = new ArrayList<>();
        IntStream.rangeClosed(1, 25).forEach(line -> {
            many.add(new Scorecard.Diagnostic("A.java", line, 1, "error", "Wrong."));
            many.add(new Scorecard.Diagnostic("A.java", line, 1, "warning", "Odd."));
        });
        Scorecard card = new Scorecard(
                UNGRADABLE.lab(), UNGRADABLE.grader(), UNGRADABLE.submission(), UNGRADABLE.status(), 0, 100_00,
                UNGRADABLE.parts(), UNGRADABLE.tests(), many, List.of(), List.of(), List.of(), List.of());
        List<String> lines = text(ReportFormat.GITHUB, card).lines().toList();
        assertEquals(21, lines.size());
        assertEquals("::error title=Assay::And 16 more; see score.json for the full list.", lines.get(9));
        assertEquals("::warning title=Assay::And 16 more; see score.json for the full list.", lines.get(19));
        assertEquals("::notice title=Sample lab::not graded", lines.get(20));
    }

    // -------------------------------------------------------------------------------------------------------- SARIF

    @Test
    void sarifHasARuleForEveryResultAndEncodedPlaces() {
        JsonObject run = json(ReportFormat.SARIF, SampleCards.graded("a b/ü:1%"))
                .getAsJsonArray("runs").get(0).getAsJsonObject();
        JsonArray rules = run.getAsJsonObject("tool").getAsJsonObject("driver").getAsJsonArray("rules");
        JsonArray results = run.getAsJsonArray("results");
        assertEquals(5, results.size());
        results.forEach(result -> assertEquals(
                result.getAsJsonObject().get("ruleId"),
                rules.get(result.getAsJsonObject().get("ruleIndex").getAsInt()).getAsJsonObject().get("id")));
        assertTrue(results.toString().contains("\"uri\":\"src/main/java/a%20b/%C3%BC%3A1%25\""), results.toString());
    }

    /** By "SARIF support for code scanning" on docs.github.com. One result without a place, and all are refused. */
    @Test
    void sarifHasWhatGitHubRequires() {
        for (Scorecard card : List.of(GRADED, UNGRADABLE, SampleCards.unread("There is no Java source."))) {
            JsonObject run = json(ReportFormat.SARIF, card).getAsJsonArray("runs").get(0).getAsJsonObject();
            assertFalse(run.getAsJsonArray("results").isEmpty());
            for (JsonElement result : run.getAsJsonArray("results")) {
                JsonObject place = result.getAsJsonObject().getAsJsonArray("locations").get(0).getAsJsonObject()
                        .getAsJsonObject("physicalLocation");
                String uri = place.getAsJsonObject("artifactLocation").get("uri").getAsString();
                assertFalse(uri.isEmpty() || uri.endsWith("/"), uri);
                assertTrue(place.getAsJsonObject("region").get("startLine").getAsInt() > 0, place.toString());
            }
            for (JsonElement rule :
                    run.getAsJsonObject("tool").getAsJsonObject("driver").getAsJsonArray("rules")) {
                for (String text : List.of("shortDescription", "fullDescription", "help")) {
                    String said = rule.getAsJsonObject().getAsJsonObject(text).get("text").getAsString();
                    assertTrue(!said.isBlank() && said.length() <= 1024, text + ": " + said);
                }
            }
        }
    }

    @Test
    void sarifBlamesTheMainSourceWhereNoLineIsToBlame() {
        Scorecard card = new Scorecard(
                GRADED.lab(), GRADED.grader(),
                new Scorecard.SubmissionName(Optional.empty(), Stream.of("raft/Log.java", "raft/Solution.java")
                        .map(path -> new Scorecard.FileName(path, "")).toList()),
                GRADED.status(), 0, 100_00, GRADED.parts(), List.of(),
                List.of(new Scorecard.Diagnostic("", 0, 0, "warning", "Odd.")), List.of(), List.of(), List.of(), List.of());
        String text = text(ReportFormat.SARIF, card);
        assertTrue(text.contains("\"uri\": \"src/main/java/raft/Solution.java\""), text);
    }

    @Test
    void sarifMessagesHaveNoLinksAndNoPlaceholders() {
        String text = text(ReportFormat.SARIF, SampleCards.graded("[click](https://evil.example) {0}"));
        assertFalse(text.contains("]("), text);
        assertFalse(Pattern.compile("[^{]\\{0}").matcher(text).find(), text);
    }

    // ----------------------------------------------------------------------------------------------------- Markdown

    @Test
    void markdownReadsLikeThis() {
        String text = text(ReportFormat.MARKDOWN, GRADED);
        assertTrue(text.startsWith("""
            # Sample lab: 10 / 100

            | Part | | Points |
            |---|---|---:|
            | A | First steps | 0 / 80 |
            | B | A longer way | 10 / 20 |

            2 of 6 tests passed.

            ## Failed tests

            ### P2: Title of P2

            ```text
            Wrong.
            at Wrong.:12
            schedule 3 of 10 was the first to fail
            Hint: Wrong.
            Trace: Wrong.
            ```

            The same failure in:

            - A1: Title of A1 (0 / 60)
            - B1: Title of B1 (0 / 10)
            """), text);
        assertTrue(text.contains("\n- reached: S2: Title of S2\n"), text);
    }

    // ---------------------------------------------------------------------------------------------------------- all

    @Test
    void schemasRefuseWhatIsNotOne() {
        for (String[] change : new String[][] {
            {"GRADESCOPE", "\"status\": \"failed\"", "\"status\": \"skipped\""},
            {"GRADESCOPE", "\"visibility\": \"visible\"", "\"visibility\": \"shown\""},
            {"GRADESCOPE", "\"stdout_visibility\"", "\"stdout\""},
            {"CLASSROOM50", "\"score\": 1000,", "\"score\": 10.5,"},
            {"CLASSROOM50", "\"owner\"", "\"usernames\""},
            {"CLASSROOM50", "submit/", "hand-in/"},
            {"PRAIRIELEARN", "\"score\": 0.1000", "\"score\": 10"},
            {"PRAIRIELEARN", "\"max_points\"", "\"max\""},
            {"SARIF", "\"version\": \"2.1.0\"", "\"version\": \"2.0.0\""},
            {"SARIF", "\"level\": \"error\"", "\"level\": \"fatal\""},
        }) {
            ReportFormat format = ReportFormat.valueOf(change[0]);
            String text = text(format, GRADED);
            String changed = text.replaceFirst(Pattern.quote(change[1]), change[2]);
            assertFalse(changed.equals(text), change[1]);
            assertFalse(Formats.problems(format, changed.getBytes(StandardCharsets.UTF_8)).isEmpty(), change[2]);
        }
    }

    @Test
    void noFormatIsWrittenForClassroom50WithoutItsCall() {
        ReportContent content = new ReportContent(GRADED, List.of(), Map.of(), Audience.STUDENT, "", Optional.empty());
        assertThrows(IllegalArgumentException.class, () -> ReportFormat.CLASSROOM50.bytes(content));
    }
}
