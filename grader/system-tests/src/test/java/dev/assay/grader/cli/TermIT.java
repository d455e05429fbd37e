package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.networknt.schema.InputFormat;
import com.networknt.schema.SchemaRegistry;
import com.networknt.schema.SpecificationVersion;
import dev.assay.grader.bytecode.compile.CompilerPool;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.input.lab.Installation;
import dev.assay.testing.Await;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

/** The class commands together, in this process. */
@DisplayName("A term")
class TermIT {
    private static final String LAB = "key-value-server";
    private static final String RAFT = "raft-election";

    @TempDir
    private Path folder;

    private String out;
    private String err;

    /** Runs a class command; a word that begins with "./" is a path in the temporary folder. */
    private void run(int exitCode, String... arguments) {
        ByteArrayOutputStream outBytes = new ByteArrayOutputStream();
        ByteArrayOutputStream errBytes = new ByteArrayOutputStream();
        Terminal terminal = new Terminal(
                new PrintStream(outBytes, true, StandardCharsets.UTF_8),
                new PrintStream(errBytes, true, StandardCharsets.UTF_8),
                false,
                100,
                false);
        String[] words = Stream.concat(Stream.of("class"), Stream.of(arguments))
                .map(word -> word.startsWith("./")
                        ? folder.resolve(word.substring(2)).toString()
                        : word)
                .toArray(String[]::new);
        int actual = Assay.commandLine(
                        terminal, Installation::fromSystemProperties, new Processes(new CompilerPool()), true, "")
                .execute(words);
        out = outBytes.toString(StandardCharsets.UTF_8).replace("\r\n", "\n");
        err = errBytes.toString(StandardCharsets.UTF_8);
        assertEquals(exitCode, actual, String.join(" ", arguments) + "\n" + out + err);
    }

    private void inCourse(int exitCode, String... arguments) {
        run(
                exitCode,
                Stream.concat(Stream.of(arguments), Stream.of("--course", "./")).toArray(String[]::new));
    }

    private void copy(String from, String to) throws IOException {
        Path source = Checkout.root().resolve(from);
        try (Stream<Path> files = Files.walk(source)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                Path target = folder.resolve(to).resolve(source.relativize(file));
                Files.createDirectories(target.getParent());
                Files.write(target, Files.readAllBytes(file));
            }
        }
    }

    /** In raft-election, anna has 6 points on 8 October and 100 later; ben's and carl's cannot be graded. */
    private void releasedStore() throws IOException {
        Path released = Checkout.root()
                .resolve("grader/course/src/test/resources/dev/assay/grader/course/store-version-1.db.gz");
        try (InputStream packed = new GZIPInputStream(Files.newInputStream(released))) {
            Files.write(folder.resolve("class.db"), packed.readAllBytes());
        }
    }

    private void assertRow(String regex) {
        inCourse(0, "status");
        assertTrue(out.lines().anyMatch(line -> line.matches(regex)), out);
    }

    @Test
    void initSaysWhichPackItDoesNotList() throws IOException {
        copy("grader/cli/target/assay/labs/" + RAFT, "pack/" + RAFT);
        Files.createDirectory(folder.resolve("course"));
        run(0, "init", "--labs", "./pack", "--course", "./course");
        assertTrue(err.contains("pack is outside the course folder"), err);
        inCourse(0, "init", "--labs", "./pack");
        assertFalse(err.contains("outside the course folder"), err);
        assertTrue(Files.readString(folder.resolve("course.json")).contains("\"pack\""));
    }

    @Test
    @DisplayName("takes its settings from the course file, and every mistake can be undone")
    void courseFile() throws IOException {
        releasedStore();
        inCourse(
                0,
                "init",
                "--time-zone",
                "Europe/Berlin",
                "--lab",
                RAFT + "=2026-10-30 23:59",
                "--percent-per-day",
                "10");
        assertEquals(
                List.of(),
                SchemaRegistry.withDefaultDialect(SpecificationVersion.DRAFT_2020_12)
                        .getSchema(Files.readString(folder.resolve("course-v1.schema.json")))
                        .validate(Files.readString(folder.resolve("course.json")), InputFormat.JSON));
        inCourse(2, "init");
        Files.writeString(folder.resolve("points.csv"), "student,item,points,reason\n");
        Path course = folder.resolve("course.json");
        Files.writeString(
                course,
                Files.readString(course)
                        .replace("\"rubric\": null", "\"rubric\": \"points.csv\"")
                        .replace("\"items\": {}", "\"items\": {\"report\": {\"max\": 5, \"optional\": true}}"));
        inCourse(2, "status", "--lab", "raft-electoin");
        assertRow("anna \\(Anna Berg\\) +100 +0 +100 / 200 +0 +0");

        inCourse(0, "retime", "anna", "--lab", RAFT, "--to", "2026-11-01 12:00", "--reason", "The clock was wrong.");
        assertRow("anna .* 80 \\(2d late\\) .*");
        inCourse(0, "withdraw", "Anna Berg", "--lab", RAFT, "--reason", "Not her own work.");
        assertRow("anna .* 6 +0 +6 / 200 .*");
        inCourse(0, "undo", "2", "--reason", "It was her own.");
        Files.writeString(folder.resolve("points.csv"), "student,item,points,reason\nanna,report,5,Clear.\n");
        inCourse(0, "drop", "dora", "--reason", "Left in week 2.");
        inCourse(0, "export", "--lab", RAFT);
        assertTrue(
                out.contains(RAFT + ",85,100,2,0,\"2 days late, 0 of them free. Points for report: 5 (Clear).\""), out);
        assertEquals(4, out.lines().count(), out);

        Files.writeString(
                folder.resolve("canvas.csv"),
                "Student,ID,SIS Login ID,Raft leader election (1),Consistent hashing (2)\n\"Berg, Anna\",7,anna,,\n");
        inCourse(0, "export", "--into", "./canvas.csv");
        assertTrue(out.endsWith("7,anna,85,0\n"), out + err);
        inCourse(0, "report", "--out", "./course.html");
        assertTrue(Files.readString(folder.resolve("course.html")).contains("85 (2d late)"));

        inCourse(0, "link", "carl", "ben");
        inCourse(0, "status");
        assertFalse(out.lines().anyMatch(line -> line.startsWith("carl")), out);

        inCourse(0, "erase", "anna", "--reason", "Anna Berg asked for it.");
        inCourse(0, "history");
        assertTrue(out.contains("drop dora. Reason: Left in week 2.") && out.contains("[student] asked for it."), out);
        assertFalse(out.contains("anna"), out);
    }

    @Test
    @DisplayName("releases nothing until the printed command has converted the policy, and fails once on a full disk")
    void withoutCourseFile() throws IOException {
        releasedStore();
        Path policy = Files.writeString(folder.resolve("policy.json"), """
                {"schema": "assay/policy/v1", "attempts": "last", "late": {"percentPerDay": 1},
                 "due": {"raft-election": "2026-10-09T23:59:00Z"}}""");
        run(
                0,
                "retime",
                "anna",
                "--lab",
                RAFT,
                "--to",
                "2026-10-12T10:00:00Z",
                "--reason",
                "Late.",
                "--store",
                "./class.db");
        try (ClassStore store = ClassStore.open(folder.resolve("class.db").toString())) {
            store.history().record("", "policy", policy.toString());
            store.history().record("", "time zone", "Europe/Berlin");
        }
        String init =
                "assay class init --store %s --policy %s --time-zone Europe/Berlin --lab consistent-hashing --lab %s"
                        .formatted(folder.resolve("class.db"), policy, RAFT);
        for (String command : List.of("export", "feedback --lab " + RAFT + " --out ./feedback", "update")) {
            run(2, (command + " --store ./class.db").split(" ", -1));
            assertTrue(out.isEmpty() && err.contains("`" + init + "`"), out + err);
        }
        assertFalse(Files.exists(folder.resolve("feedback")));

        inCourse(0, init.substring("assay class ".length()).split(" ", -1));
        inCourse(0, "export");
        assertTrue(out.contains(RAFT + ",97,100,3,"), out);
        // The database has now recorded the rules.
        run(0, "export", "--store", "./class.db");
        assertTrue(out.contains(RAFT + ",97,100,3,"), out);

        assumeTrue(Files.exists(Path.of("/dev/full")));
        run(4, "export", "--store", "./class.db", "--out", "/dev/full");
        assertFalse(err.contains("at java.base"), err);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    @DisplayName("fails when standard output cannot be written")
    void fullStandardOutput() throws Exception {
        releasedStore();
        inCourse(0, "init");
        Process export = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Dassay.home=" + System.getProperty("assay.home"),
                        "-Dassay.root=" + Checkout.root(),
                        "-cp",
                        Path.of(System.getProperty("assay.home"), "lib") + "/*",
                        Assay.class.getName(),
                        "class",
                        "export",
                        "--course",
                        folder.toString())
                .redirectOutput(new File("/dev/full"))
                .start();

        String said = new String(export.getErrorStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(4, Await.exit(export), said);
        assertTrue(said.contains("could not write to standard output"), said);
    }

    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    @DisplayName("grades a folder in two commands, ignores a link beside the sources, and names a second project")
    void grading() throws IOException {
        String reference = "solutions/" + LAB + "/reference/src";
        copy(reference, "in/ada/src");
        Files.createDirectories(folder.resolve("in/ada/venv/lib"));
        Files.createSymbolicLink(folder.resolve("in/ada/venv/lib64"), Path.of("lib"));
        copy(reference, "in/bo/src");
        copy("skeletons/" + LAB + "/src/main", "in/bo/my-solution/src/main");

        String in = folder.resolve("in").toString();
        inCourse(2, "init", "--submissions", in);
        inCourse(2, "init", "--lab", LAB, "--lab", RAFT, "--submissions", in);
        assertTrue(err.contains("does not say which lab it is for"), err);
        inCourse(2, "init", "--lab", LAB, "--submissions", in, "--submissions", LAB + "=other");
        assertTrue(err.contains("given twice"), err);

        inCourse(0, "init", "--lab", LAB, "--submissions", in);
        inCourse(0, "update", "--jobs", "1", "--verbose");
        assertTrue(
                (out + err).lines().anyMatch(line -> line.contains("my-solution") && line.contains("bo")), out + err);
        inCourse(0, "export");
        assertTrue(out.contains("ada,ada,," + LAB + ",100,"), out);

        inCourse(0, "withdraw", "--run", "last", "--reason", "A trial.");
        assertTrue(out.contains("2 submissions counted before, and 0 from other runs count now"), out);
    }
}
