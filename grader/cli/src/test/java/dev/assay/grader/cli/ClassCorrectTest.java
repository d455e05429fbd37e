package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** On a store of an older Assay: anna has 6 and then 100 points, ben's and carl's cannot be graded, dora has none. */
@DisplayName("A correction")
@Tag("slow")
class ClassCorrectTest {
    private static final String HOME = "assay.home";
    private static final Path RELEASED = Checkout.root()
            .resolve("grader/course/src/test/resources/dev/assay/grader/course/store-version-1.db.gz");

    @TempDir
    private Path folder;

    /** What a command has printed, and how it ended. */
    private record Result(int exitCode, String out, String err) {}

    private String earlierHome;

    @AfterEach
    void restoreHome() {
        if (earlierHome == null) {
            System.clearProperty(HOME);
        } else {
            System.setProperty(HOME, earlierHome);
        }
    }

    @BeforeEach
    void store() throws Exception {
        // The commands list the installed labs. This installation has none.
        earlierHome = System.setProperty(HOME, folder.toString());
        Files.createDirectory(folder.resolve("labs"));
        Files.createDirectory(folder.resolve("box"));
        Files.writeString(folder.resolve("course.json"), "{\"schema\": \"assay/course/v1\"}");
        try (InputStream packed = Files.newInputStream(RELEASED)) {
            Files.write(folder.resolve("class.db"), new GZIPInputStream(packed).readAllBytes());
        }
    }

    private Result run(String... arguments) {
        List<String> all = new ArrayList<>(List.of("class"));
        all.addAll(Arrays.asList(arguments));
        all.addAll(List.of("--course", folder.toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8), new PrintStream(err, true, StandardCharsets.UTF_8),
                false, 100, false);
        int code = Assay.commandLine(terminal, () -> {
            throw new IllegalStateException("made up: there is no program");
        }, new Processes(new CompilerPool()), true, "").execute(all.toArray(String[]::new));
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    private Result correct(String student, String... arguments) {
        List<String> all = new ArrayList<>(List.of("correct", student, "--lab", "raft-election"));
        all.addAll(Arrays.asList(arguments));
        return run(all.toArray(String[]::new));
    }

    @Test
    @DisplayName("is seen with its reason in the list and in every export, and another one takes it back")
    void seen() {
        String before = run("status", "--lab", "raft-election").out();
        Result done = correct("anna", "--points", "93,5", "--reason", "Shown in the exam.");
        assertEquals("anna, raft-election: 100 -> 93.5 points\n", done.out().replace("\r\n", "\n"), done.err());
        assertTrue(done.err().contains("2796ecfc4650 (2026-10-08T10:00:00Z, 6 points); select one with --submission"), done.err());
        String sentence = "Corrected from 100 to 93.5 points: Shown in the exam.";
        assertTrue(run("status", "--lab", "raft-election").out().contains(sentence));
        for (String format : List.of("csv", "json", "moodle", "lti")) {
            String marks = run("export", "--lab", "raft-election", "--format", format).out();
            assertTrue(marks.contains(sentence) && marks.contains("93.5"), marks);
        }
        assertEquals(0, correct("anna", "--computed", "--reason", "It was somebody else.").exitCode());
        assertEquals(before, run("status", "--lab", "raft-election").out());
    }

    @Test
    @DisplayName("of a test changes the points of that submission by those of the test")
    void test() {
        assertEquals(0, correct(
                "anna", "--submission", "2796", "--test", "A2", "--points", "5", "--reason", "The handout allows it.")
                .exitCode());
        assertTrue(run("status", "--lab", "raft-election").out().contains("A2 corrected from 0 to 5 points: The handout allows it."));
        assertTrue(run("status", "--lab", "raft-election").out().matches(
                "(?s).*anna \\(Anna Berg\\) +11  2026-10-08T10:00:00Z.*anna \\(Anna Berg\\) +100 .*"));
    }

    @Test
    @DisplayName("gives points for what could not be graded")
    void ungradable() {
        assertEquals(0, correct("ben", "--points", "8/20", "--reason", "A semicolon is missing.").exitCode());
        String marks = run("export", "--lab", "raft-election").out();
        assertTrue(marks.contains("raft-election,40,40,0,0,Corrected to 40 points: A semicolon is missing."), marks);
    }

    @Test
    @DisplayName("that makes no sense is refused with the reason, and changes nothing")
    void refused() {
        String before = run("status", "--lab", "raft-election").out();
        refused("test A2 is worth 0 to 5 points", "anna", "--test", "A2", "--points", "6", "--reason", "x");
        refused("has no test \"Z9\"; its tests are: P1, ", "anna", "--test", "Z9", "--points", "6", "--reason", "x");
        refused("a submission is worth 0 to 100 points", "anna", "--points", "1.234", "--reason", "x");
        refused("could not be graded, so it has no test results", "ben", "--test", "A2", "--points", "5", "--reason", "x");
        for (String share : List.of("21/20", "0/0", "-1/-2", "1/", "1/2/3")) {
            refused("or a share such as 15/20", "anna", "--points=" + share, "--reason", "x");
        }
        refused("dora has no submission", "dora", "--points", "5", "--reason", "x");
        refused("the reason must have 1 to 250", "anna", "--points", "5", "--reason", " ");
        refused("has no matching submission", "anna", "--submission", "9", "--points", "5", "--reason", "x");
        assertEquals(before, run("status", "--lab", "raft-election").out());
        assertEquals(0, correct("anna", "--points", "50", "--reason", "x").exitCode());
        refused("total score of this submission is corrected", "anna", "--test", "A2", "--points", "5", "--reason", "x");
    }

    @Test
    @DisplayName("applies to the attempt that counts, and can be removed from one that no longer does")
    void counted() {
        correct("anna", "--points", "1", "--reason", "Copied.");
        assertTrue(correct("anna", "--points", "7", "--reason", "Appeal.").out().contains("6 -> 7 points"));
        assertTrue(correct("anna", "--computed", "--reason", "A mistake.").out().contains("7 -> 6 points"));
        assertTrue(correct("anna", "--computed", "--reason", "A mistake.").out().contains("1 -> 100 points"));
    }

    @Test
    @DisplayName("of a test is in the table of tests, where work that was not tested has empty cells")
    void tableOfTests() {
        correct("anna", "--test", "A2", "--points", "1.25", "--reason", "x");
        List<String> rows = run("export", "--lab", "raft-election", "--tests").out().lines().toList();
        assertTrue(rows.get(1).matches("anna,Anna Berg,graded,[0-9.,]*,1.25,[0-9.,]*"), rows.get(1));
        assertTrue(rows.get(2).matches("ben,.*,cannot be graded,+"), rows.get(2));
    }

    @Test
    @DisplayName("can change whose sources are exported, but an earlier export is never overwritten")
    void exportedCode() throws Exception {
        assertEquals(0, exportCode("first").exitCode());
        correct("anna", "--points", "1", "--reason", "Copied.");
        assertEquals(2, exportCode("first").exitCode());
        assertEquals(0, exportCode("second").exitCode());
        assertTrue(Files.mismatch(folder.resolve("first/anna/report.html"), folder.resolve("second/anna/report.html")) >= 0);
        assertTrue(Files.isDirectory(folder.resolve("second/anna/sources")));
    }

    private Result exportCode(String name) {
        return run("export", "--lab", "raft-election", "--code", folder.resolve(name).toString());
    }

    private void refused(String why, String student, String... arguments) {
        Result result = correct(student, arguments);
        assertEquals(2, result.exitCode(), result.out());
        assertTrue(result.err().contains(why), result.err());
    }
}
