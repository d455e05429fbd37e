package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.format.QuestionFormat;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Sheets of questions, made as an instructor makes them. {@link QuestionKeysIT} tries their answers out. */
@DisplayName("Questions about a student's own code")
class QuestionsIT {

    private static SubmittedSources submission;
    private static Questioner questioner;

    @TempDir
    private Path folder;

    @BeforeAll
    static void lab() throws Exception {
        Installation program = Installation.fromSystemProperties();
        Lab lab = program.labFolders().lab("raft-election");
        submission = new Intake().read(Checkout.root().resolve("solutions/raft-election/reference").toString());
        questioner = new Questioner(program, lab, said -> {});
    }

    @AfterAll
    static void end() {
        questioner.close();
    }

    @Test
    @DisplayName("ask about a failure late in a long test, where a grade or all tests have shown it")
    @Tag("nightly")
    void lateFailure() throws Exception {
        Path code = folder.resolve("in/ada");
        for (SourceFile file : flawed("payment-gateway", "OutboxAfterCommit").files()) {
            Files.createDirectories(code.resolve(file.path()).getParent());
            Files.writeString(code.resolve(file.path()), file.text());
        }
        Program assay = new Program(folder);
        assertEquals(0, assay.run("class", "grade", "--lab", "payment-gateway", "--submissions", "in").exitCode());
        assertEquals(0, assay.run("class", "questions", "--lab", "payment-gateway", "--count", "2").exitCode());
        assertEquals(0, assay.run("questions", "payment-gateway", "in/ada", "--count", "2", "--student", "ada",
                "--all-tests", "--out", "alone").exitCode());
        assertTrue(Files.readString(folder.resolve("alone/questions.html")).contains("with your program as submitted"));
        assertEquals(-1, Files.mismatch(folder.resolve("questions/keys/ada.html"), folder.resolve("alone/key.html")));
    }

    /** A lab's reference with the edits of a flawed solution. */
    private static SubmittedSources flawed(String labId, String name) throws Exception {
        Path solutions = Checkout.root().resolve("solutions").resolve(labId);
        List<SourceFile> files = new Intake().read(solutions.resolve("reference").toString()).files();
        String edits = Files.readString(solutions.resolve("flawed/" + name + ".edit"));
        for (MatchResult edit : StudentProject.EDIT.matcher(edits).results().toList()) {
            files = files.stream()
                    .map(file -> SourceFile.of(file.path(), file.text().replace(edit.group(1), edit.group(2))))
                    .toList();
        }
        return SubmittedSources.of(files, List.of());
    }

    @Test
    @DisplayName("are the same for the same student, and others for another one with the same code")
    void repeatable() throws Exception {
        byte[] first = QuestionFormat.HTML.key(questioner.ask(submission, "", "ada", 6));
        assertArrayEquals(first, QuestionFormat.HTML.key(questioner.ask(submission, "", "ada", 6)));
        assertFalse(java.util.Arrays.equals(first, QuestionFormat.HTML.key(questioner.ask(submission, "", "grace", 6))));
    }

    @Test
    @DisplayName("come as a page for the student, which a phone can show, and a key apart from it; for a class too")
    void pages() throws Exception {
        StudentProject.in(Files.createDirectories(folder.resolve("in/ada")))
                .edited("votes.size() > ctx.clusterSize() / 2", "votes.size() == ctx.clusterSize()");
        StudentProject.in(Files.createDirectories(folder.resolve("in/grace")));
        Program assay = new Program(folder);
        assertEquals(0, assay.run("class", "grade", "--lab", "raft-election", "--submissions", "in").exitCode());
        Program.Result asked = assay.run(
                "class", "questions", "--lab", "raft-election", "--count", "4", "--format", "html,moodle");
        assertEquals(0, asked.exitCode(), asked.err());
        Path page = folder.resolve("questions/students/ada/questions.html");
        assertFalse(Files.readString(page).contains("Follow-up question"));
        assertTrue(Files.readString(folder.resolve("questions/keys/ada.html")).contains("Follow-up question"));
        assertTrue(Files.exists(folder.resolve("questions/quizzes.moodle.xml")));
        // Alone, a student has all processors; beside another one, fewer.
        assertEquals(0, assay.run("class", "questions", "--lab", "raft-election", "--count", "4", "--student", "grace",
                "--out", "alone").exitCode());
        assertEquals(-1, Files.mismatch(folder.resolve("questions/keys/grace.html"), folder.resolve("alone/keys/grace.html")));
        Optional<Path> browser = Browser.find();
        if (browser.isEmpty()) {
            System.err.println("QuestionsIT: there is no Chromium on the path, so nobody has looked at the page");
            return;
        }
        try (Browser look = new Browser(browser.get())) {
            for (Path file : List.of(page, folder.resolve("questions/keys/ada.html"))) {
                for (int width : new int[] {390, 1280}) {
                    look.screen(width, 900, width < 1000 ? "light" : "dark", "screen");
                    look.open(file.toUri());
                    assertEquals(Integer.toString(width), look.value("document.documentElement.scrollWidth"));
                    assertEquals("[]", Axe.violations(look));
                }
            }
        }
    }
}
