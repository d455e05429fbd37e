package dev.assay.grader.cli.submit;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.reports.ScoreJson;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Submits a small project to a {@link StubServer}. Every run starts with an old score.json. */
final class SubmitRunTest {
    private static final String SCORE = """
            {"schema": "assay/score/v1", "lab": {"id": "fines", "title": "Fines", "version": "1", "digest": "d"},
             "grader": {"version": "1", "jdk": "25"}, "submission": {"digest": "d", "files": []},
             "status": "graded", "score": 0, "max": 10000,
             "parts": [{"id": "A", "title": "Fees", "score": 0, "max": 10000}],
             "tests": [{"id": "A1", "part": "A", "title": "One day", "visibility": "public", "status": "failed",
                        "score": 0, "max": 10000, "schedules": 1, "message": "expected 25", "needs": [],
                        "schedule": null, "rule": null, "file": null, "line": null, "hint": null,
                        "trace": "traces/A1.json"}],
             "diagnostics": [], "refusals": []}""";
    private static final String GRADED = upload("graded", ", \"score\": " + SCORE);

    @TempDir
    private Path folder;

    private final Map<String, String> environment = new HashMap<>(Map.of("ASSAY_TOKEN", "secret"));
    private final List<Duration> pauses = new ArrayList<>();
    private Optional<String> typed = Optional.empty();
    private boolean confirmsLate;
    private Path project;
    private StubServer server;

    private record Result(int exitCode, String text, boolean hasScore) {
        void is(int expectedCode, String... parts) {
            assertEquals(expectedCode, exitCode, text);
            Stream.of(parts).forEach(part -> assertTrue(text.contains(part), text));
            assertFalse(text.contains("secret"), text);
        }

        void isWithoutScore(int expectedCode, String... parts) {
            is(expectedCode, parts);
            assertFalse(hasScore, text);
        }
    }

    @BeforeEach
    void start() throws IOException {
        server = new StubServer();
        project = folder.resolve("project");
        environment.put("HOME", folder.resolve("home").toString());
        new Bundle().add("src/main/java/Fines.java", "class Fines {}\n").writeFolder(project);
    }

    @AfterEach
    void stop() {
        server.close();
    }

    @Test
    void sendsOnlyTheWorkThenPrintsTheReceiptAndTheResult() throws IOException {
        new Bundle()
                .add("src/test/java/MyTest.java", "class MyTest {}")
                .add("src/design/answer.md", "One server.")
                .add(".env", "password")
                .add("notes.txt", "private")
                .add("target/classes/Fines.class", "compiled")
                .writeFolder(project);
        server.then(202, upload("waiting", "")).then(200, upload("waiting", "")).then(200, GRADED);

        Result result = submit(server.url());

        result.is(0, "Submitted to week 1.", "2027-01-09T10:00:00Z", server.url() + "/uploads/u1", "expected 25");
        assertFalse(result.text().contains("traces/"), "the trace is not on this machine");
        assertEquals(
                List.of("src/design/answer.md", "src/main/java/Fines.java", "src/test/java/MyTest.java"), sentFiles());
        assertEquals(
                List.of("/api/v1/labs/week%201/uploads", "/api/v1/uploads/u1?wait=30", "/api/v1/uploads/u1?wait=30"),
                server.calls.stream().map(StubServer.Call::target).toList());
        assertEquals(List.of("Bearer secret"), headers(server, "Authorization"));
        assertEquals(ScoreJson.read(SCORE.getBytes(UTF_8)), ScoreJson.read(Files.readAllBytes(scoreFile())));
        assertFalse(Files.exists(folder.resolve("home")), "a token from the environment is not saved");
    }

    @Test
    void aDesignAnswerCanBeSentAloneButAnEmptyProjectCannot() throws IOException {
        Files.delete(project.resolve("src/main/java/Fines.java"));
        submit(server.url()).isWithoutScore(3, "nothing was submitted");

        new Bundle().add("src/design/answer.md", "One server.").writeFolder(project);
        server.then(202, GRADED.replace("\"status\": \"graded\"", "\"status\": \"ungradable\""));
        Result result = submit(server.url());

        result.is(3, "Submitted", "No tests were run");
        assertTrue(result.hasScore());
        assertEquals(List.of("src/design/answer.md"), sentFiles());
    }

    @Test
    void writesNoScoreWithoutAFullResult() throws IOException {
        server.then(
                202, upload("limited", ", \"limitedUntil\": \"2027-01-10T08:00:00Z\", \"publicResults\": " + SCORE));
        submit(server.url()).isWithoutScore(0, "daily limit", "not your score", "2027-01-10T08:00:00Z", "expected 25");
        server.then(202, upload("delayed", ""));
        submit(server.url()).isWithoutScore(4, "your work is submitted", "delayed");
        server.then(202, upload("graded", ""));
        submit(server.url()).isWithoutScore(4, "your work is submitted", "no score");
        server.then(202, upload("graded", ", \"score\": {}"));
        submit(server.url()).isWithoutScore(4, "your work is submitted", "cannot read");
        server.then(202, upload("waiting", ""));
        submit(server.url()).isWithoutScore(4, "your work is submitted", "/uploads/u1");
    }

    @Test
    void retriesWithOneIdempotencyKeyForEachSubmission() throws IOException {
        server.thenHangUp()
                .then(429, error("Slow down."), "Retry-After", "9")
                .then(502, "<html>")
                .then(202, GRADED);
        submit(server.url()).is(0, "Submitted");
        assertEquals(1, headers(server, "Idempotency-Key").size());
        assertEquals(Stream.of(1, 9, 4).map(Duration::ofSeconds).toList(), pauses);

        server.then(202, GRADED);
        submit(server.url()).is(0);
        assertEquals(2, headers(server, "Idempotency-Key").size());
    }

    @Test
    void saysThatNothingWasSubmittedOnlyIfThatIsCertain() throws IOException {
        server.then(429, error("You have made 100 uploads today."), "Retry-After", "3600");
        submit(server.url()).isWithoutScore(2, "nothing was submitted: You have made 100 uploads today.");
        server.thenHangUp().then(403, error("Closed."));
        submit(server.url()).isWithoutScore(4, "may not have been submitted");
        server.then(200, "<html>Sign in to the campus network</html>");
        submit(server.url()).isWithoutScore(4, "may not have been submitted");
        server.then(202, GRADED.replace("@sha@", "0".repeat(64)));
        submit(server.url()).isWithoutScore(4, "other bytes");
        server.close();
        submit(server.url()).isWithoutScore(4, "nothing was submitted: cannot connect");
    }

    @Test
    void aLateUploadNeedsAConfirmation() throws IOException {
        server.then(409, error("This costs 10 %.\\u001b[2J")).then(202, GRADED);
        submit(server.url()).isWithoutScore(2, "nothing was submitted: This costs 10 %.\\u{1b}", "--late");
        confirmsLate = true;
        submit(server.url()).is(0);
        assertTrue(server.calls.getLast().target().endsWith("?late=true"));
    }

    @Test
    void aSavedTokenGoesOnlyToItsOwnServerAndNeverAcrossARedirect() throws IOException {
        environment.remove("ASSAY_TOKEN");
        typed = Optional.of(" secret\n");
        server.then(202, GRADED);
        submit(server.url()).is(0, "saved your token in " + folder.resolve("home"));
        if (folder.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            try (Stream<Path> saved = Files.list(folder.resolve("home/.config/assay/tokens"))) {
                Path file = saved.findFirst().orElseThrow();
                assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
            }
        }
        typed = Optional.empty();
        try (StubServer other = new StubServer()) {
            submit(other.url()).isWithoutScore(2, "you need a token", other.url() + "/tokens");
            server.then(307, "Moved", "Location", other.url() + "/api/v1/labs/fines/uploads");
            submit(server.url() + "/").isWithoutScore(2, "redirects");
            assertEquals(List.of(), other.calls);
        }
        assertEquals(List.of("Bearer secret"), headers(server, "Authorization"));
    }

    @Test
    void aRevokedTokenIsReplacedButNeverSavedInTheProject() throws IOException {
        environment.remove("ASSAY_TOKEN");
        for (String token : List.of("first-secret", "second-secret")) {
            typed = Optional.of(token);
            server.then(202, GRADED).then(401, error("No."));
            submit(server.url()).is(0, "saved your token");
        }
        typed = Optional.empty();
        submit(server.url()).isWithoutScore(2, "does not accept your saved token");
        assertEquals("Bearer second-secret", server.calls.getLast().headers().getFirst("Authorization"));

        environment.put("HOME", project.toString());
        typed = Optional.of("secret");
        server.then(202, GRADED);
        submit(server.url()).is(0, "your token was not saved");

        environment.put("ASSAY_TOKEN", "secret\nsecret");
        submit(server.url()).isWithoutScore(2, "does not accept ASSAY_TOKEN");
    }

    @Test
    void anAddressIsAnOriginWithHttpsOrOnLoopback() throws SubmitFailure {
        for (String wrong : List.of(
                "http://labs.example",
                "http://127.0.0.1.example",
                "http://localhost@labs.example",
                "https://ada:secret@labs.example",
                "https://labs.example/sign-in#secret",
                "https://labs.example:99999",
                "ftp://localhost",
                "localhost:8080",
                "https://a b",
                "")) {
            SubmitFailure refused = assertThrows(SubmitFailure.class, () -> ServerAddress.of(wrong), wrong);
            assertEquals(2, refused.exitCode());
            assertFalse(refused.getMessage().contains("secret"));
        }
        assertEquals(
                "https://labs.example",
                ServerAddress.of("HTTPS://Labs.example:443/").toString());
        assertEquals("http://[::1]:8080", ServerAddress.of("http://[::1]:8080").toString());
        assertNotEquals(
                ServerAddress.of("http://localhost").toString(),
                ServerAddress.of("https://localhost").toString());
    }

    private Result submit(String url) throws IOException {
        OutputFolder out = new OutputFolder(scoreFile().getParent());
        out.write("score.json", "old".getBytes(UTF_8));
        ByteArrayOutputStream text = new ByteArrayOutputStream();
        PrintStream stream = new PrintStream(text, true, UTF_8);
        Terminal terminal = new Terminal(stream, stream, false, 100, false);
        int exitCode;
        try {
            exitCode = SubmitRun.start(terminal, out, new Tokens(environment, _ -> typed), pauses::add)
                    .submit(new SubmitRun.Request(
                            project, new Intake(), ServerAddress.of(url), "week 1", confirmsLate));
        } catch (SubmitFailure failure) {
            terminal.say(failure.getMessage());
            exitCode = failure.exitCode();
        }
        return new Result(exitCode, text.toString(UTF_8), Files.exists(scoreFile()));
    }

    private Path scoreFile() {
        return folder.resolve("out/score.json");
    }

    private List<String> sentFiles() throws IOException {
        List<String> names = new ArrayList<>();
        try (ZipInputStream zip = new ZipInputStream(
                new ByteArrayInputStream(server.calls.getFirst().body()))) {
            for (ZipEntry entry = zip.getNextEntry(); entry != null; entry = zip.getNextEntry()) {
                names.add(entry.getName());
            }
        }
        return names;
    }

    private static List<String> headers(StubServer server, String name) {
        return server.calls.stream()
                .map(call -> call.headers().getFirst(name))
                .distinct()
                .toList();
    }

    private static String upload(String state, String more) {
        return """
                {"id": "u1", "receivedAt": "2027-01-09T10:00:00Z", "sha256": "@sha@", "state": "%s", "lab": "fines",
                 "files": ["Fines.java"], "notes": [], "retry": false%s}""".formatted(state, more);
    }

    private static String error(String message) {
        return "{\"error\": \"any\", \"message\": \"%s\"}".formatted(message);
    }
}
