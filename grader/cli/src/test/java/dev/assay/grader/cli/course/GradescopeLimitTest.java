package dev.assay.grader.cli.course;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The daily limit, with metadata in the form that Gradescope documents. */
class GradescopeLimitTest {
    private static final String GRADED = """
            {"score": 45.00, "output": "Chat: 45 of 100", "tests": [
              {"tags": ["public", "passed"], "visibility": "visible"},
              {"tags": ["hidden", "failed"], "visibility": "visible"}]}""";
    private static final String UNGRADABLE = GRADED.replaceAll("passed|failed", "ungraded");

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

        assertEquals(
                GRADED,
                apply(
                        GRADED,
                        recent,
                        previous("01T19:00:00Z", GRADED),
                        previous("02T10:00:00-07:00", UNGRADABLE),
                        previous("02T10:10:00-07:00", withheld),
                        previous("02T10:20:00-07:00", "null"),
                        previous("02T10:30:00-07:00", "{\"score\": 0}"),
                        previous("02T15:00:00-07:00", GRADED)));
    }

    @Test
    void compilerErrorsAreShownOverTheLimit() throws IOException {
        String recent = previous("02T09:00:00-07:00", GRADED);
        assertEquals(UNGRADABLE, apply(UNGRADABLE, recent, recent));
    }

    @Test
    void unreadableMetadataRevealsNothing() throws IOException {
        assertTrue(apply(GRADED, previous("yesterday", GRADED)).contains("after_published"));
        assertEquals(1, warnings.size());
    }

    private static String previous(String dayAndTime, String results) {
        return "{\"submission_time\": \"2026-10-%s\", \"score\": 0.0, \"results\": %s}".formatted(dayAndTime, results);
    }

    private String apply(String results, String... previous) throws IOException {
        Path metadata = Files.writeString(
                folder.resolve("submission_metadata.json"),
                "{\"created_at\": \"2026-10-02T12:00:00.000000-07:00\", \"previous_submissions\": [%s]}"
                        .formatted(String.join(",", previous)));
        return new String(new GradescopeLimit(2, metadata).apply(results.getBytes(UTF_8), warnings::add), UTF_8);
    }
}
