package dev.assay.grader.server;

import static dev.assay.grader.course.serving.ServedFixture.DUE;
import static dev.assay.grader.course.serving.ServedFixture.zip;
import static dev.assay.grader.server.TestClient.location;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.course.serving.ServedFixture;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.jsoup.Jsoup;
import org.jsoup.nodes.Document;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages as a browser without scripts uses them. */
class UploadPagesTest {
    private static final String UPLOADS = "/labs/kv/uploads";
    private static final byte[] SOURCE = "package kv;\nclass Solution { int points = 70; }\n".getBytes(UTF_8);

    private TestServer web;
    private TestClient ada;

    @BeforeEach
    void start(@TempDir Path folder) throws Exception {
        web = new TestServer(folder);
        ada = web.browser("ada");
    }

    @AfterEach
    void stop() {
        web.close();
    }

    @Test
    void aStudentGetsAReceiptThenTheResultAndAfterTheDeadlineTheGrade() throws Exception {
        assertHas("Fri 9 Oct 2020, 23:59 UTC · in 5 days", ada.page("/"));
        String receipt = location(ada.post(UPLOADS, Map.of(), Map.of("Solution.java", SOURCE)));
        assertHas("Received Sun 4 Oct 2020, 23:59 UTC from Ada", ada.page(receipt));
        assertTrue(ada.page(receipt).select("#graded-files").text().endsWith("Solution.java"));
        assertHas("Being graded", ada.page("/labs/kv"));

        web.course.settle();
        assertHas("70 of 100 points", ada.page(receipt));
        assertHas("70 of 100 points Counts", ada.page("/labs/kv"));
        assertTrue(ada.page("/labs/kv").select("#grade").isEmpty());
        assertTrue(
                header(ada.get(receipt + "/report"), "Content-Security-Policy").startsWith("sandbox;"));
        HttpResponse<String> file = ada.get(receipt + "/files/0");
        assertEquals(new String(SOURCE, UTF_8), file.body());
        assertEquals("attachment; filename*=UTF-8''Solution.java", header(file, "Content-Disposition"));

        web.course.setTime(DUE.plus(Duration.ofDays(6)));
        web.course.settle();
        ada = web.browser("ada");
        assertEquals(
                "70 of 100 points", ada.page("/labs/kv").select("#grade").text().replace(".00", ""));
        assertTrue(header(ada.get("/labs/kv/report"), "Content-Security-Policy").startsWith("sandbox;"));
    }

    @Test
    void aDoubleClickIsOneAttemptButGoingBackToEarlierWorkIsAnother() throws Exception {
        Map<String, String> form = Map.of(Visit.TOKEN_FIELD, ada.formToken());
        var clicks = Stream.generate(() -> CompletableFuture.supplyAsync(
                        () -> ada.post(UPLOADS, form, Map.of("Solution.java", SOURCE)), Thread::startVirtualThread))
                .limit(3)
                .toList();
        assertEquals(
                1,
                clicks.stream()
                        .map(one -> location(one.join()).replace("?retry=true", ""))
                        .distinct()
                        .count());
        assertEquals(1, web.uploads());
        assertHas("no new attempt", ada.page(location(ada.post(UPLOADS, form, Map.of("Solution.java", SOURCE)))));

        web.course.advance(Duration.ofMinutes(1));
        ada.post(UPLOADS, form, Map.of("work.zip", zip(10)));
        web.course.advance(Duration.ofMinutes(1));
        ada.post(UPLOADS, form, Map.of("Solution.java", SOURCE));
        assertEquals(3, web.uploads());
    }

    @Test
    void aLateUploadNeedsAConfirmationOfTodaysCost() throws Exception {
        web.course.setTime(DUE.plusSeconds(60));
        ada = web.browser("ada");
        HttpResponse<String> refused = ada.post(UPLOADS, Map.of(), Map.of("work.zip", zip(80)));
        assertEquals(409, refused.statusCode());
        String cost = Jsoup.parse(refused.body()).select("[name=late]").val();

        web.course.advance(Duration.ofDays(1));
        ada = web.browser("ada");
        assertEquals(
                409,
                ada.post(UPLOADS, Map.of("late", cost), Map.of("work.zip", zip(80)))
                        .statusCode());
        assertEquals(0, web.uploads());
        cost = ada.page("/labs/kv").select("[name=late]").val();
        assertHas("2 days late", ada.page(location(ada.post(UPLOADS, Map.of("late", cost), Map.of("a.zip", zip(80))))));
    }

    @Test
    void aWrongChoiceOfFilesShowsTheFormAgainAndStoresNothing() {
        List<Map<String, byte[]>> choices = List.of(
                Map.of(),
                Map.of("", new byte[0]),
                Map.of("Solution.class", SOURCE),
                Map.of("work.zip", SOURCE),
                Map.of("work.zip", zip(80), "Solution.java", SOURCE),
                Map.of("a/Solution.java", SOURCE, "b/Solution.java", SOURCE),
                Map.of("git:Solution.java", SOURCE));
        for (Map<String, byte[]> files : choices) {
            HttpResponse<String> response = ada.post(UPLOADS, Map.of(), files);
            assertEquals(400, response.statusCode(), files.keySet().toString());
            assertFalse(Jsoup.parse(response.body())
                    .select("#upload #problem")
                    .text()
                    .isEmpty());
        }
        assertEquals(0, web.uploads());
    }

    @Test
    void noClientsNameBecomesAPath() {
        for (String name : List.of("../../Solution.java", "/etc/Solution.java")) {
            String receipt = location(ada.post(UPLOADS, Map.of(), Map.of(name, SOURCE)));
            assertFalse(ada.page(receipt).select("#graded-files").text().matches(".*(\\.\\.|etc).*"));
        }
        String receipt = location(ada.post(UPLOADS, Map.of(), Map.of("git:../x#main.zip", zip(5))));
        assertEquals(
                "kv/Solution.java", ada.page(receipt).select("#graded-files").text());
        for (String path : List.of(
                receipt + "/files/1",
                receipt + "/files/-1",
                receipt + "/files/99999999999",
                receipt + "/files/Solution.java",
                "/site/../class.csv",
                "/site/%2e%2e/class.csv",
                "/site/..%2fclass.csv",
                "/assets/..%2fframe.mustache",
                "/uploads/%00",
                "/labs/..%2f..")) {
            HttpResponse<String> response = ada.get(path);
            assertTrue(response.statusCode() == 404 || response.statusCode() == 400, path + " " + response);
            assertFalse(response.body().matches("(?si).*(jetty|javalin|exception).*"), response.body());
        }
    }

    @Test
    void anInstructorUploadsForAStudentAndTriesAnUnreleasedLab() {
        TestClient prof = web.browser("prof");
        Map<String, byte[]> files = Map.of("work.zip", zip(60));
        for (String time : List.of("", "soon", "2030-01-01T10:00")) {
            var form = Map.of("student", "ada", "time", time, "reason", "by email");
            assertEquals(400, prof.post("/staff" + UPLOADS, form, files).statusCode(), time);
        }
        var form = Map.of("student", "ada", "time", "2020-10-02T10:30", "reason", "by email");
        assertHas("Received Fri 2 Oct 2020, 10:30 UTC", ada.page(location(prof.post("/staff" + UPLOADS, form, files))));

        assertHas("not released", prof.page("/labs/" + ServedFixture.UNRELEASED));
        String trial = location(prof.post("/labs/kv-2/uploads", Map.of(), files));
        assertHas("This is a trial", prof.page(trial));
        assertEquals(404, ada.get(trial).statusCode());
    }

    @Test
    void theTimeLeftIsNeverOverstated() {
        assertEquals(
                List.of("passed", "in under a minute", "in 119 minutes", "in 47 hours", "in 2 days"),
                Stream.of(-1, 59, 7199, 172_799, 259_199)
                        .map(seconds -> AssignmentRoutes.timeLeft(Duration.ofSeconds(seconds)))
                        .toList());
    }

    private static String header(HttpResponse<String> response, String name) {
        return response.headers().firstValue(name).orElseThrow();
    }

    private static void assertHas(String text, Document page) {
        assertTrue(page.text().contains(text), page.text());
    }
}
