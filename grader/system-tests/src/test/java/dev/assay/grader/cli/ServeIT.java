package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** Follows the server's tutorial with the real program, and then breaks the worker, the disk and the server. */
@EnabledOnOs(OS.LINUX)
final class ServeIT {
    private static final String START = "```sh\nassay serve --port 8080\n```\n";
    private static final String DOWNLOAD = "save `fines.zip` in the course folder.\n";
    private static final String MARK = "type 3 into the field *design*.\n";
    private static final String CORRECT = "25 * Math.clamp(days, 0, 20)";

    @TempDir
    private Path temporary;

    private Path clone;
    private Path course;
    private RunningServer server;

    @BeforeEach
    void cloned() throws IOException {
        // As root, the sandbox runs tests as another user, who must be able to enter the folder.
        Files.setPosixFilePermissions(temporary, PosixFilePermissions.fromString("rwxr-xr-x"));
        clone = TutorialsIT.cloneIn(temporary);
    }

    @AfterEach
    void stop() throws Exception {
        if (server != null) {
            server.kill();
        }
        Files.delete(clone.resolve("docs"));
    }

    @Test
    void theReadmeServesASampleClass() throws Exception {
        String readme = Files.readString(Checkout.root().resolve("README.md"));
        int start = readme.indexOf("sh docs/tutorials/sample-course/make");
        String commands = readme.substring(start, readme.indexOf("../assay serve\n", start));
        String output = new TutorialReader(clone, temporary, "./assay")
                .follow("```console\n" + commands.replaceAll("(?m)^", "\\$ ") + "```");
        assertTrue(output.contains("5 students have a first grade"), output);
        assertEquals(
                1, output.lines().filter(line -> line.startsWith("problem: ")).count(), output);

        course = clone.resolve("my-sample");
        server = new RunningServer(course);
        server.awaitReady();
        run("class", "invite", "--out", "links.csv");
        server.signInInstructor();
        server.mark("student-3", "Fines.java", 3);
    }

    @Test
    void everyReceiptBecomesOneAttemptWithOneGrade() throws Exception {
        course = clone.resolve("my-course");
        TutorialReader reader = new TutorialReader(clone, temporary, "./assay").replacing(clone.resolve("assay"));
        TutorialsIT.check(
                "tutorials/first-upload.md",
                text -> follow(reader, text),
                "Submitted to fines.",
                "75 / 100",
                "student-1,15\n");
        server.pageWith("/labs/fines", "15 of 20 points");
        assertTrue(Files.readString(course.resolve("student-1/fines/assay-out/score.json"))
                .contains("7500"));

        // The tutorial has ended the assignment, so open it again.
        setDeadline("2099-10-06 23:59");
        run("class", "update");
        server.pageWith("/labs/fines", "6 Oct 2099");

        server.worker().destroyForcibly();
        JsonObject second = server.upload(202, CORRECT + " + 1");
        assertEquals(
                "graded",
                server.result(second).getAsJsonObject("score").get("status").getAsString());

        server.limitFileSize("0");
        server.upload(503, CORRECT);
        server.limitFileSize("unlimited");

        JsonObject third = server.upload(202, CORRECT);
        server.kill();
        moveDeadlineIntoThePast();
        server = server.successor();
        server.awaitReady();
        JsonObject result = server.result(third);
        assertEquals(third.get("receivedAt"), result.get("receivedAt"));
        assertEquals(100_00, result.getAsJsonObject("score").get("score").getAsInt());
        assertEquals(third.get("id"), server.upload(202, CORRECT).get("id"));

        // The best attempt has all 16 points for tests, and is one day late. Its marks are not the first attempt's.
        server.mark("student-1", "Other work counts than was marked", 4);
        String page = server.pageWith("/labs/fines", "18.4 of 20 points");
        assertEquals(3, RunningServer.uploadsOn(page).size(), page);
        assertHasLine("student-1 .* 18\\.4 \\(1d late\\)  .*", run("class", "status"));
        assertHasLine(".*student-1,(.*,)?18\\.40?(,.*)?", run("class", "export", "--lab", "fines"));
        submitsNothingWithoutAServer();
    }

    private String follow(TutorialReader reader, String text) throws Exception {
        int start = text.indexOf(START) + START.length();
        int download = text.indexOf(DOWNLOAD) + DOWNLOAD.length();
        String followed = reader.follow(text.substring(0, start));
        server = new RunningServer(course);
        server.awaitReady();
        followed += reader.follow(text.substring(start, download));
        server.signIn("student-1");
        server.download("/site/downloads/fines.zip", course.resolve("fines.zip"));
        int mark = text.indexOf(MARK) + MARK.length();
        followed += reader.follow(text.substring(download, mark));
        server.signInInstructor();
        server.mark("student-1", "daysOverdue", 3);
        followed += reader.follow(text.substring(mark));
        return followed.replace(server.url(), "http://127.0.0.1:8080");
    }

    private void moveDeadlineIntoThePast() throws IOException {
        setDeadline(LocalDateTime.now(ZoneId.of("America/New_York"))
                .minusHours(2)
                .format(DateTimeFormatter.ofPattern("uuuu-MM-dd HH:mm", Locale.ROOT)));
    }

    private void setDeadline(String due) throws IOException {
        Path file = course.resolve("course.json");
        Files.writeString(file, Files.readString(file).replaceFirst("(?<=\"due\": \")[^\"]*", due));
    }

    private void submitsNothingWithoutAServer() throws Exception {
        Path project = course.resolve("student-1/fines");
        Files.writeString(
                project.resolve(".assay/submit.json"), "{\"assignment\": \"fines\", \"howToSubmit\": \"Use Canvas.\"}");
        Program.Result result = new Program(project).run("submit");
        assertEquals(2, result.exitCode());
        assertTrue(result.err().matches("(?s).*nothing was submitted.*Use Canvas\\..*"), result.err());
        assertFalse(Files.exists(project.resolve("assay-out/score.json")));
    }

    private String run(String... arguments) throws Exception {
        Program.Result result = new Program(course).run(arguments);
        assertEquals(0, result.exitCode(), result.toString());
        return result.out();
    }

    private static void assertHasLine(String pattern, String table) {
        assertTrue(table.lines().anyMatch(line -> line.matches(pattern)), table);
    }
}
