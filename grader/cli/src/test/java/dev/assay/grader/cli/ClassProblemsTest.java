package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.write.feedback.MarkerFolders;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the class commands print while a problem withholds grades. */
@Tag("slow")
final class ClassProblemsTest {
    private static final String HOME = "assay.home";
    private static final Path RELEASED =
            Checkout.root().resolve("grader/course/src/test/resources/dev/assay/grader/course/store-version-1.db.gz");

    @TempDir
    private Path folder;

    /** The exit code and output of a command. */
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
        // With a course file, the commands list the installed labs. This installation has none.
        earlierHome = System.setProperty(HOME, folder.toString());
        Files.createDirectory(folder.resolve("labs"));
        Files.createDirectory(folder.resolve("box"));
        try (InputStream packed = Files.newInputStream(RELEASED)) {
            Files.write(folder.resolve("class.db"), new GZIPInputStream(packed).readAllBytes());
        }
    }

    private Result run(String... arguments) {
        List<String> all = new ArrayList<>(List.of("class"));
        all.addAll(Arrays.asList(arguments));
        all.addAll(List.of("--store", folder.resolve("class.db").toString()));
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                false,
                100,
                false);
        int code = Assay.commandLine(
                        terminal,
                        () -> {
                            throw new IllegalStateException("these commands need no installation");
                        },
                        new Processes(new CompilerPool()),
                        true,
                        "")
                .execute(all.toArray(String[]::new));
        return new Result(code, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** A course file whose rule for an unknown student withholds every grade of the lab. */
    private String courseWithProblem() throws Exception {
        return Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "labs": {"raft-election": {"maxPoints": 100}},
                 "students": {"nobody": {"excused": ["raft-election"]}}}""").toString();
    }

    @Test
    void statusPointsToTheProblems() throws Exception {
        String course = courseWithProblem();
        Result overview = run("status", "--course", course);
        assertTrue(overview.out().contains("docs/reference/problems.md"), overview.toString());
        Result lab = run("status", "--lab", "raft-election", "--course", course);
        assertTrue(lab.err().contains("docs/reference/problems.md"), lab.toString());
    }

    @Test
    void anExportFailsUntilStaffHaveChosenAboutAnEnteredValue() throws Exception {
        Path canvas = Files.writeString(
                folder.resolve("canvas.csv"),
                "Student,ID,SIS Login ID,Raft (7)\nPoints Possible,,,100\nAnna Berg,501,anna,93\n");
        String export = "export|--lab|raft-election|--column|Raft|--into|" + canvas;
        Result kept = run(export.split("\\|"));
        assertEquals(1, kept.exitCode(), kept.toString());
        assertTrue(kept.out().contains("anna,93") && kept.err().contains("93 (Assay has 100)"), kept.toString());

        assertEquals(
                2, run((export + "|--keep|anna|--replace|anna").split("\\|")).exitCode());
        assertEquals(0, run((export + "|--keep|anna").split("\\|")).exitCode());
        Result remembered = run(export.split("\\|"));
        assertTrue(remembered.exitCode() == 0 && remembered.out().contains("anna,93"), remembered.toString());
        assertTrue(run((export + "|--replace|anna").split("\\|")).out().contains("anna,100"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "class.db",
                "class.db-wal",
                "course.json",
                "course.key",
                "rubric.csv",
                "roster.csv",
                "work/ada/A.java",
                "policy.json",
                "pack/labs/fee/lab.json",
                "work/../rubric.csv",
                "link"
            })
    void noOutputOverwritesAnInput(String name) throws Exception {
        String course = courseWithFiles();
        Path file = folder.resolve(name);
        if (name.equals("link")) {
            Files.createLink(file, folder.resolve("rubric.csv"));
        }
        Optional<String> before = content(file);
        for (String command : List.of("export", "report")) {
            String policy = folder.resolve("policy.json").toString();
            Result refused = run(command, "--course", course, "--policy", policy, "--out", file.toString());
            assertTrue(refused.exitCode() == 2 && refused.err().contains("would overwrite"), refused.toString());
            assertEquals(before, content(file));
        }
    }

    @Test
    void anExportMayReplaceItsOwnFileAndTheOneThatItFillsIn() throws Exception {
        Path canvas = Files.writeString(
                folder.resolve("canvas.csv"),
                "Student,ID,SIS Login ID,Raft (7)\nPoints Possible,,,100\nAnna Berg,501,anna,\n");
        String file = canvas.toString();
        assertEquals(
                0,
                run("export", "--lab", "raft-election", "--column", "Raft", "--into", file, "--out", file)
                        .exitCode());
        assertTrue(Files.readString(canvas).contains("anna,100"));
        assertEquals(0, run("export", "--out", file).exitCode());
        assertTrue(Files.readString(canvas).startsWith("student,"));
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void otherUsersCannotReadANewDatabaseOrExport() throws Exception {
        Path plain = Files.writeString(folder.resolve("list.csv"), "student,name\nada,Ada\n");
        Set<PosixFilePermission> expected = Files.getPosixFilePermissions(plain);
        expected.removeIf(one -> one.name().startsWith("OTHERS"));
        run("export", "--out", folder.resolve("grades.csv").toString());
        run("report", "--out", folder.resolve("class.html").toString());
        run("export", "--lab", "raft-election", "--code", folder.resolve("code").toString());
        Files.delete(folder.resolve("class.db"));
        run("import", plain.toString());

        for (String name : List.of("grades.csv", "class.html", "code/" + MarkerFolders.INDEX, "class.db")) {
            assertEquals(expected, Files.getPosixFilePermissions(folder.resolve(name)), name);
        }
        assertFalse(Files.getPosixFilePermissions(folder.resolve("code")).contains(PosixFilePermission.OTHERS_EXECUTE));
    }

    private String courseWithFiles() throws Exception {
        for (String name : List.of("course.key", "rubric.csv", "work/ada/A.java", "pack/labs/fee/lab.json")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "student,design\n");
        }
        Files.writeString(folder.resolve("roster.csv"), "student,path\nada,work/ada\n");
        Files.writeString(folder.resolve("policy.json"), "{\"schema\": \"assay/policy/v1\"}");
        return Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "courseKey": "course.key", "packs": "pack",
                 "labs": {"raft-election": {"rubric": "rubric.csv", "submissions": "roster.csv"}}}""").toString();
    }

    private static Optional<String> content(Path file) throws Exception {
        return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1)) : Optional.empty();
    }

    @Test
    void withheldGradesHaveNoParts() throws Exception {
        Result released = run("export", "--lab", "raft-election", "--format", "json", "--parts");
        assertTrue(released.out().contains("\"A\": "), released.toString());

        Result withheld =
                run("export", "--lab", "raft-election", "--format", "json", "--parts", "--course", courseWithProblem());
        assertEquals(1, withheld.exitCode(), withheld.toString());
        assertTrue(withheld.out().contains("\"parts\": {}") && !withheld.out().contains("\"A\": "), withheld.out());
    }
}
