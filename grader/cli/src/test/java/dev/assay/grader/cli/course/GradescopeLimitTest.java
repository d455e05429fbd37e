package dev.assay.grader.cli.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daily limit, with metadata in the form that Gradescope documents. */
class GradescopeLimitTest {
    private static final String GRADED = """
            {"score": 45.00, "output": "Chat: 45 of 100", "extra_data": {}, "tests": [
              {"tags": ["public", "passed"], "visibility": "visible"},
              {"tags": ["hidden", "failed"], "visibility": "visible"}]}""";
    private static final String UNGRADABLE = GRADED.replaceAll("passed|failed", "ungraded");
    private static final String CRASH = "no results";

    @TempDir
    Path folder;

    private final List<String> warnings = new ArrayList<>();

    @Test
    void aSubmissionOverTheLimitKeepsItsScoreAndShowsOnlyPublicTests() throws IOException {
        String text = apply(GRADED, previous("01T13:00:00.5-07:00", GRADED), previous("02T09:00:00-07:00", GRADED));

        JsonObject results = JsonParser.parseString(text).getAsJsonObject();
        assertEquals(45, results.get("score").getAsInt());
        assertEquals(
                List.of("visible", "after_published"),
                results.getAsJsonArray("tests").asList().stream()
                        .map(test -> test.getAsJsonObject().get("visibility").getAsString())
                        .toList());
        assertFalse(results.get("output").getAsString().contains("45"));
        assertTrue(text.contains("submit again after 2026-10-02 13:01 UTC-07:00"), text);
    }

    @Test
    void onlyResultsShownInTheLast24HoursCount() throws IOException {
        String recent = previous("02T09:00:00-07:00", GRADED);
        String withheld = apply(GRADED, recent, recent);

        assertUnchanged(
                GRADED,
                apply(
                        GRADED,
                        recent,
                        previous("01T19:00:00Z", GRADED),
                        previous("02T10:00:00-07:00", UNGRADABLE),
                        previous("02T10:10:00-07:00", withheld),
                        crashed("02T10:20:00-07:00"),
                        previous("02T10:30:00-07:00", "{\"score\": 0}"),
                        previous("02T15:00:00-07:00", GRADED)));
    }

    @Test
    void compilerErrorsAreShownOverTheLimit() throws IOException {
        String recent = previous("02T09:00:00-07:00", GRADED);
        assertUnchanged(UNGRADABLE, apply(UNGRADABLE, recent, recent));
    }

    @Test
    void unreadableMetadataRevealsNothing() throws IOException {
        assertTrue(apply(GRADED, previous("yesterday", GRADED)).contains("after_published"));
        assertEquals(1, warnings.size());
    }

    @Test
    void theLimitAppliesAlthoughOnlyTheLatestSubmissionHasResults() throws IOException {
        assertEquals(List.of(1, 2), shownOf(1, GRADED, GRADED, GRADED, GRADED, GRADED));
    }

    @Test
    void submissionsThatDidNotCompileAreRememberedAndDoNotCount() throws IOException {
        assertEquals(List.of(3, 6), shownOf(1, UNGRADABLE, UNGRADABLE, GRADED, UNGRADABLE, UNGRADABLE, GRADED, GRADED));
    }

    @Test
    void submissionsOverTheLimitDoNotPostponeTheNextResult() throws IOException {
        assertEquals(List.of(1, 2, 5, 6), shownOf(7, GRADED, GRADED, GRADED, GRADED, GRADED, GRADED, GRADED));
    }

    @Test
    void anAutograderErrorNeitherCountsNorResetsTheLimit() throws IOException {
        assertEquals(List.of(1, 3), shownOf(1, GRADED, CRASH, GRADED, CRASH, GRADED, GRADED));
    }

    @Test
    void aSubmissionWithUnknownResultsCounts() throws IOException {
        String text = apply(GRADED, previous("02T11:58:00-07:00", "null"), previous("02T11:59:00-07:00", "{}"));
        assertTrue(text.contains("reached the limit"), text);
    }

    /** Submits at regular intervals, and returns the numbers of the submissions that showed their hidden tests. */
    private List<Integer> shownOf(int hoursApart, String... graded) throws IOException {
        List<Integer> shown = new ArrayList<>();
        JsonArray earlier = new JsonArray();
        for (int i = 0; i < graded.length; i++) {
            String time = OffsetDateTime.parse("2026-10-02T09:00:00.087023-07:00")
                    .plusHours((long) hoursApart * i)
                    .toString();
            JsonObject entry = new JsonObject();
            entry.addProperty("submission_time", time);
            entry.addProperty("autograder_error", graded[i].equals(CRASH));
            if (!graded[i].equals(CRASH)) {
                String results = applyAt(time, graded[i], earlier.toString());
                entry.add("results", JsonParser.parseString(results));
                if (graded[i].equals(GRADED) && !results.contains("after_published")) {
                    shown.add(i + 1);
                }
            }
            earlier.forEach(one -> one.getAsJsonObject().remove("results"));
            earlier.add(entry);
        }
        assertEquals(List.of(), warnings);
        return shown;
    }

    private static void assertUnchanged(String expected, String actual) {
        JsonObject results = JsonParser.parseString(actual).getAsJsonObject();
        results.add("extra_data", new JsonObject());
        assertEquals(JsonParser.parseString(expected), results);
    }

    private static String crashed(String dayAndTime) {
        return "{\"submission_time\": \"2026-10-%s\", \"autograder_error\": true}".formatted(dayAndTime);
    }

    private static String previous(String dayAndTime, String results) {
        return "{\"submission_time\": \"2026-10-%s\", \"score\": 0.0, \"results\": %s}".formatted(dayAndTime, results);
    }

    private String apply(String results, String... previous) throws IOException {
        return applyAt("2026-10-02T12:00:00.000000-07:00", results, "[" + String.join(",", previous) + "]");
    }

    private String applyAt(String time, String results, String previous) throws IOException {
        Path metadata = Files.writeString(
                folder.resolve("submission_metadata.json"),
                "{\"created_at\": \"%s\", \"previous_submissions\": %s}".formatted(time, previous));
        return new String(new GradescopeLimit(2, metadata).apply(results.getBytes(UTF_8), warnings::add), UTF_8);
    }
}
