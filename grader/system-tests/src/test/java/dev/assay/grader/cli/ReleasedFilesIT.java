package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.io.SearchPath;
import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Opens files that earlier releases wrote. The script {@code released/make} shows how each was created. */
@DisplayName("Files of earlier releases")
class ReleasedFilesIT {
    private static final Path RELEASED = Checkout.root().resolve("grader/system-tests/src/test/resources/released");
    private static final Path HOME = Path.of(System.getProperty("assay.home"));
    private static final String VERSION_1 = "57025fe6";
    private static final String VERSION_2 = "dc7988af";
    private static final String LAB = "key-value-server";

    @TempDir
    Path folder;

    @ParameterizedTest
    @CsvSource({"23966d66", VERSION_1, VERSION_2})
    @DisplayName("a grade database exports the grades that its release exported")
    void database(String release) throws Exception {
        unpack(release, "class");

        for (String format : List.of("csv", "json")) {
            assertEquals(
                    Files.readAllLines(file(release, "grades." + format)),
                    run("class", "export", "--lab", LAB, "--format", format)
                            .lines()
                            .toList());
        }
        run("class", "feedback", "--lab", LAB, "--out", "feedback");
        assertContains("Start with C2", Files.readString(folder.resolve("feedback/students/student-5/feedback.txt")));
    }

    @Test
    @DisplayName("a grade database keeps its history, and its actions can be undone")
    void history() throws Exception {
        unpack(VERSION_1, "class");

        assertEquals(
                // Corrections are now numbered actions, with their times and reasons.
                Files.readAllLines(file(VERSION_1, "history.txt")).stream()
                        .map(line -> line.replaceFirst("override: .* to ", ""))
                        .toList(),
                run("class", "history")
                        .lines()
                        .map(line -> line.replaceFirst("action \\d+: correct .* to ", ""))
                        .toList());
        run("class", "undo", "3", "--reason", "The clock was right.");
        assertContains("Student 4,,key-value-server,63,63,0,", run("class", "export", "--lab", LAB));
    }

    @ParameterizedTest
    @CsvSource({"23966d66, cluster", "23966d66, service", "57025fe6, cluster", "57025fe6, service", "dc7988af, threads"
    })
    @DisplayName("a trace reproduces its failure")
    void trace(String release, String kernel) throws Exception {
        unpack(release, "traces");

        Program.Result result = new Program(folder).run("replay", kernel + ".json", kernel);

        assertEquals(1, result.exitCode(), result.err());
        assertContains("REPRODUCED: it fails in the same way", result.out());
    }

    @Test
    @DisplayName("a saved explore session replays with the same states")
    void session() throws Exception {
        unpack(VERSION_1, "traces");

        assertContains(
                "the session runs as recorded",
                run("replay", file(VERSION_1, "play.json").toString(), "cluster"));
    }

    @Test
    @DisplayName("an answer key marks one right and one wrong answer")
    void answerKey() throws Exception {
        Files.writeString(folder.resolve("responses.csv"), "student,Question 1,Question 2\nstudent-1,29,34\n");

        run(
                "class",
                "answers",
                "responses.csv",
                "--points",
                "14",
                "--questions",
                file(VERSION_1, "key.json").toString());

        assertContains(",7,", Files.readString(folder.resolve("answers.csv")));
    }

    /** Every run starts with empty data, so the file is opened as a restarted server opens it. */
    @Test
    @DisplayName("a data file of assay run yields its records")
    void dataFile() throws Exception {
        unpack(VERSION_1, "run");
        Files.writeString(folder.resolve("Read.java"), """
                import dev.assay.runner.*;
                import dev.assay.runner.node.*;
                void main() throws Exception {
                    var codec = new PlainJson(List.of("dev.assay.labs.keyvalue"));
                    new Journal(Path.of("data/server/journal"), codec, IO::println, IO::println).close();
                }
                """);
        String classPath = Stream.of("run", "lib", "labs/" + LAB)
                .map(jars -> HOME.resolve(jars) + "/*")
                .collect(Collectors.joining(File.pathSeparator));

        String records = execute(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-cp",
                classPath,
                "Read.java");

        assertEquals(
                List.of("Put[key=greeting, value=hello, version=0]", "Put[key=greeting, value=again, version=1]"),
                records.lines().toList());
    }

    @ParameterizedTest
    @CsvSource({"counter, junit-pack", "clock, maven-pack"})
    @DisplayName("a pack passes its own CI unchanged, and grades with the jars that its release built")
    void pack(String lab, String pack) throws Exception {
        unpack(VERSION_1, "packs");

        run("verify", lab, "--labs", pack, "--check");
        run("grade", lab, pack + "/solutions/" + lab + "/reference", "--labs", "built-labs", "--fail-under", "100");
    }

    @ParameterizedTest
    @CsvSource({"deterministic", "standard", "threads"})
    @DisplayName("a pack with a runtime passes its own CI unchanged, and grades with the jars that its release built")
    void packWithRuntime(String lab) throws Exception {
        unpack(VERSION_2, "packs");
        String pack = lab + "-pack";

        run("verify", lab, "--labs", pack, "--check");
        run("grade", lab, pack + "/solutions/" + lab + "/reference", "--labs", "built-labs", "--fail-under", "100");
    }

    @Test
    @DisplayName("an accepted problem stays accepted when the same files are graded again")
    void acceptedProblem() throws Exception {
        unpack(VERSION_2, "class");

        // The exit code tells whether today's tests change any score, which does not matter here.
        new Program(folder).run("class", "regrade", "--lab", LAB);
        run("class", "update");

        assertContains("Student 1,,key-value-server,105,100,", run("class", "export", "--lab", LAB));
    }

    @Test
    @DisplayName("Maven builds a customized pack whose pom names version 0.1.0")
    void customizedPack() throws Exception {
        unpack(VERSION_1, "packs");
        Path pom = folder.resolve("maven-pack/pom.xml");
        assertContains("<assay.version>0.1.0<", Files.readString(pom));
        Files.writeString(pom, Files.readString(pom).replaceFirst("<properties>", "<properties><course>1</course>"));

        run("grade", "clock", "maven-pack/solutions/clock/reference", "--labs", "maven-pack", "--fail-under", "100");

        assertTrue(Files.exists(folder.resolve("maven-pack/target/build.log")), "Maven has run");
    }

    @Test
    @DisplayName("a student project whose pom names version 0.1.0 works with check and with Maven")
    void studentProject() throws Exception {
        StudentProject.in(folder).file("pom.xml", Files.readString(file(VERSION_1, "student-pom.xml")));
        String maven =
                SearchPath.find("mvn").orElse(Checkout.root().resolve("mvnw")).toString();

        assertContains("All 8 tests passed", run("check"));
        execute(maven, "-q", "-B", "-Dassay.home=" + HOME, "test-compile");
        assertTrue(Files.exists(folder.resolve("target/classes/raft/RaftServer.class")));
    }

    @Test
    @DisplayName("a published project whose pom names version 0.2.0 works with check and with Maven")
    void publishedProject() throws Exception {
        unpack(VERSION_2, "student");
        String maven =
                SearchPath.find("mvn").orElse(Checkout.root().resolve("mvnw")).toString();
        String reference = Checkout.root()
                .resolve("solutions/" + LAB + "/reference/src/main")
                .toString();
        execute("cp", "-R", reference, LAB + "/src");

        assertContains("tests passed", run("check", LAB, LAB));
        execute(maven, "-q", "-B", "-f", LAB, "-Dassay.home=" + HOME, "test-compile");
        assertTrue(Files.exists(folder.resolve(LAB + "/target/classes/keyvalue/Clerk.class")));
    }

    private static Path file(String release, String name) {
        return RELEASED.resolve(release).resolve(name);
    }

    private void unpack(String release, String archive) {
        String zip = file(release, archive + ".zip").toString();
        assertEquals(
                0,
                ToolProvider.findFirst("jar")
                        .orElseThrow()
                        .run(System.out, System.err, "--extract", "--file", zip, "--dir", folder.toString()));
    }

    private String run(String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(arguments);
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private String execute(String... command) throws Exception {
        ProcessBuilder builder =
                new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true);
        builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
        builder.environment().remove("JDK_JAVA_OPTIONS");
        Process process = builder.start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertEquals(0, process.waitFor(), output);
        return output;
    }

    private static void assertContains(String expected, String text) {
        assertTrue(text.contains(expected), text);
    }
}
