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
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.Statement;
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

    /** Writes a course file whose rule for an unknown student withholds every grade of the lab. */
    private void addProblem() throws Exception {
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "labs": {"raft-election": {"maxPoints": 100}},
                 "students": {"nobody": {"excused": ["raft-election"]}}}""");
    }

    @Test
    void statusPointsToTheProblems() throws Exception {
        addProblem();
        Result overview = run("status");
        assertTrue(overview.out().contains("docs/reference/problems.md"), overview.toString());
        Result lab = run("status", "--lab", "raft-election");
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
        assertTrue(kept.out().contains("501,anna\n") && kept.err().contains("93 (Assay has 100)"), kept.toString());

        assertEquals(
                2, run((export + "|--keep|anna|--replace|anna").split("\\|")).exitCode());
        assertEquals(0, run((export + "|--keep|anna").split("\\|")).exitCode());
        Result remembered = run(export.split("\\|"));
        assertTrue(remembered.exitCode() == 0 && remembered.out().contains("501,anna\n"), remembered.toString());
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
                "pack/labs/fee/lab.json",
                "work/../rubric.csv",
                "link"
            })
    void noOutputOverwritesAnInput(String name) throws Exception {
        addFiles();
        Path file = folder.resolve(name);
        if (name.equals("link")) {
            Files.createLink(file, folder.resolve("rubric.csv"));
        }
        Optional<String> before = content(file);
        for (String command : List.of("export", "report")) {
            Result refused = run(command, "--out", file.toString());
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
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "store": "new.db", "classList": "list.csv"}""");
        Files.delete(folder.resolve(".assay-databases"));
        run("status");

        for (String name : List.of("grades.csv", "class.html", "code/" + MarkerFolders.INDEX, "new.db")) {
            assertEquals(expected, Files.getPosixFilePermissions(folder.resolve(name)), name);
        }
        assertFalse(Files.getPosixFilePermissions(folder.resolve("code")).contains(PosixFilePermission.OTHERS_EXECUTE));
    }

    private void addFiles() throws Exception {
        for (String name : List.of("course.key", "rubric.csv", "work/ada/A.java", "pack/labs/fee/lab.json")) {
            Files.createDirectories(folder.resolve(name).getParent());
            Files.writeString(folder.resolve(name), "student,design\n");
        }
        Files.writeString(folder.resolve("roster.csv"), "student,path\nada,work/ada\n");
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "courseKey": "course.key", "packs": "pack",
                 "labs": {"raft-election": {"rubric": "rubric.csv", "submissions": "roster.csv"}}}""");
    }

    private static Optional<String> content(Path file) throws Exception {
        return Files.exists(file) ? Optional.of(Files.readString(file, StandardCharsets.ISO_8859_1)) : Optional.empty();
    }

    @Test
    void anExportThatCannotRecordItsReleaseWritesNothing() throws Exception {
        assertEquals(0, run("export").exitCode());
        Result corrected = run("correct", "anna", "--lab", "raft-election", "--points", "90/100", "--reason", "Oral.");
        assertEquals(0, corrected.exitCode(), corrected.toString());
        try (Connection connection = DriverManager.getConnection("jdbc:sqlite:" + folder.resolve("class.db"));
                Statement statement = connection.createStatement()) {
            List<String> tables = new ArrayList<>();
            try (ResultSet names = statement.executeQuery("select name from sqlite_master where type = 'table'")) {
                while (names.next()) {
                    tables.add(names.getString(1));
                }
            }
            for (String table : tables) {
                statement.execute("create trigger full_%s before insert on %<s begin select raise(abort, 'full'); end"
                        .formatted(table));
            }
        }
        Path file = folder.resolve("grades.csv");

        for (Result stopped : List.of(run("export"), run("export", "--out", file.toString()))) {
            assertEquals(4, stopped.exitCode(), stopped.toString());
            assertTrue(stopped.out().isEmpty() && stopped.err().contains("nothing was written"), stopped.toString());
        }
        assertFalse(Files.exists(file));
    }

    @Test
    void withheldGradesHaveNoParts() throws Exception {
        Result released = run("export", "--lab", "raft-election", "--format", "json", "--parts");
        assertTrue(released.out().contains("\"A\": "), released.toString());

        addProblem();
        Result withheld = run("export", "--lab", "raft-election", "--format", "json", "--parts");
        assertEquals(1, withheld.exitCode(), withheld.toString());
        assertTrue(withheld.out().contains("\"parts\": {}") && !withheld.out().contains("\"A\": "), withheld.out());
    }
}
