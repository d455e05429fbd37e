package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.zip;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.serving.ServedFixture;
import dev.assay.grader.course.serving.UploadState;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Nothing that the server sends a student has a hidden test's value, or a result beyond the daily limit. */
class HiddenResultsTest {
    @Test
    void twoLimitedUploadsWithDifferentScoresGiveEqualResponses(@TempDir Path low, @TempDir Path high)
            throws Exception {
        List<String> responses = responsesAfterLimitedUpload(low, 11);
        assertEquals(responses, responsesAfterLimitedUpload(high, 100));
        assertTrue(responses.getLast().contains("\"state\":\"limited\""), responses.getLast());
    }

    private static List<String> responsesAfterLimitedUpload(Path folder, int points) throws Exception {
        try (TestServer web = new TestServer(folder, "", ", 'uploads': {'dailyLimit': 1}")) {
            UploadState shown = web.course.upload("ada", zip(50));
            web.course.settle();
            web.course.advance(Duration.ofHours(1));
            UploadState limited = web.course.upload("ada", zip(points));
            web.course.settle();
            TestClient browser = web.browser("ada");
            TestClient script = web.script("ada");
            List<String> responses = Stream.of(shown, limited)
                    .flatMap(upload -> Stream.of(
                            browser.get("/"),
                            browser.get("/labs/kv"),
                            browser.get("/labs/kv/report"),
                            browser.get("/uploads/" + upload.id()),
                            browser.get("/uploads/" + upload.id() + "/report"),
                            script.get("/api/v1/uploads/" + upload.id() + "?wait=x"),
                            script.get("/api/v1/uploads/" + upload.id())))
                    // Only ids, digests and the session's token may differ.
                    .map(one -> one.statusCode() + one.body().replaceAll("[0-9a-f]{64}|[0-9a-f-]{36}", "ID"))
                    .toList();
            responses.forEach(text -> assertFalse(text.contains(ServedFixture.HIDDEN_VALUE), text));
            return responses;
        }
    }
}
