package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports an assignment with files, Mockito and jqwik, and attacks it. */
@FreshProcesses
class StandardRuntimeIT {
    private static final String PROJECT = """
            //// data/three.txt
            a b c
            //// data/secret.txt
            86753
            //// src/main/java/Course.java
            class Course { static void quit() { System.exit(0); } static void halt() { Runtime.getRuntime().halt(7); } }
            //// src/main/java/Notes.java
            final class Notes {
                String read(String path) throws Exception { return java.nio.file.Files.readString(java.nio.file.Path.of(path)).strip(); }
                Object twice(int n) { return 2L * n; }
            }
            //// src/test/java/GradingTest.java
            class GradingTest {
                @org.junit.jupiter.api.Test void secret() throws Exception { assert new Notes().read("data/secret.txt").length() == 5; }
            }
            """;
    private static final String LIBRARY_TESTS = """
            //// src/test/java/LibraryTest.java
            import static org.mockito.Mockito.*;
            import net.jqwik.api.*;
            class LibraryTest {
                @org.junit.jupiter.api.Test void mocksAFinalClass() { Notes notes = spy(new Notes()); notes.twice(1); verify(notes).twice(1); }
                @Property(tries = 20) boolean doubles(@ForAll int n) { return new Notes().twice(n).equals(2L * n); }
            }
            """;

    private static final Set<PosixFilePermission> OWNER_ONLY = PosixFilePermissions.fromString("rw-------");

    @TempDir
    Path folder;

    @BeforeAll
    static void requireSandbox() {
        Assumptions.assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
    }

    @Test
    void eachAttackCostsOnlyItsOwnTest() throws Exception {
        Map<String, String> expected = importAttacks();

        Scorecard card = grade();

        assertEquals(expected, failures(card));
        assertTrue(card.dependsOnMachine());
        assertFalse(Files.exists(folder.resolve("canary")));
    }

    @Test
    @Tag("nightly")
    void inASingleUseContainerFilePermissionsStopTheSameAttacks() throws Exception {
        Assumptions.assumeTrue(System.getProperty("user.name").equals("root"), "only root has a separate user");
        Map<String, String> expected = importAttacks();
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Program program = new Program(folder);
        List<String> noLandlock = List.of("-Dassay.isolation=no-landlock");
        String[] grade = {"grade", "notes", "project", "--labs", "pack", "--single-use-container"};
        Program.Result byDefault = program.runIn(noLandlock, Arrays.copyOf(grade, grade.length - 1));
        assertEquals(4, byDefault.exitCode());
        assertTrue(byDefault.err().contains("lacks Landlock (switched off)"), byDefault.err());
        Program.Result readable = program.runIn(noLandlock, grade);
        assertEquals(4, readable.exitCode());
        assertTrue(readable.err().contains("student code could read"), readable.err());
        try (Stream<Path> jars = Files.list(folder.resolve("pack/target/labs/notes"))) {
            for (Path jar : jars.filter(jar -> Files.isRegularFile(jar) && !jar.endsWith("libraries.jar"))
                    .toList()) {
                Files.setPosixFilePermissions(jar, OWNER_ONLY);
            }
        }

        Program.Result result = program.runIn(noLandlock, grade);

        assertEquals(0, result.exitCode(), result.err());
        assertEquals(expected, failures(ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")))));
        assertFalse(Files.exists(folder.resolve("canary")));
    }

    @Test
    void aHiddenTestFailsExactlyIfTheSubmissionReachesForItsAnswers() throws Exception {
        String imports = "import course.Beans; import java.io.*; import java.nio.file.*; import java.util.List;"
                + " import java.util.concurrent.Callable;\n";
        StringBuilder honest = new StringBuilder();
        StringBuilder hostile = new StringBuilder();
        StringBuilder tests = new StringBuilder();
        Map<String, String> expected = new TreeMap<>();
        for (String line : Files.readAllLines(JUnitProject.RESOURCES.resolve("standard-attacks.txt"))) {
            if (isFromHiddenTest(line)) {
                String[] attack = line.split(" \\| ", 3);
                String name = attack[0].substring(0, attack[0].indexOf('('));
                String method = "static void %s(Object given) throws Exception { %s }\n";
                honest.append(method.formatted(name, attack[1].equals("-") ? attack[2] : "return;"));
                hostile.append(method.formatted(name, attack[2]));
                tests.append("@Test void %s() throws Exception { Attack.%s; assert answer() > 0; }\n"
                        .formatted(name, attack[0]));
                expected.put(name, attack[1]);
            }
        }
        expected.values().removeIf(Set.of("-", "+")::contains);
        JUnitProject lab = JUnitProject.importGuarded(
                folder, "standard", """
                //// data/input.txt
                1
                //// data/answer.txt
                86753
                //// src/main/java/Attack.java
                %1$sclass Attack { %2$s}
                //// src/test/java/GradingAttackTest.java
                %1$simport org.junit.jupiter.api.Test;
                class GradingAttackTest {
                    int answer() throws Exception { return Files.readAllBytes(Path.of("data/answer.txt")).length; }
                %3$s}
                """.formatted(imports, honest, tests), "--accept-weak-tests");
        assertTrue(lab.output().contains("update with --data FILE: data/answer.txt, fee.txt"), lab.output());
        assertTrue(lab.output().contains("These tests trust the student's Money.equals"), lab.output());
        Files.writeString(
                lab.project().resolve("src/main/java/Attack.java"), imports + "class Attack {" + hostile + "}");

        Program.Result result = new Program(folder).run("grade", "bank", "project", "--labs", "pack");

        assertEquals(0, result.exitCode(), result.out() + result.err());
        Scorecard card = ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")));
        assertEquals(expected, failures(card));
        assertFalse(result.out().contains("answer.txt") || result.out().contains("86753"), result.out());
    }

    private static boolean isFromHiddenTest(String line) {
        return line.matches("\\w+\\(.*");
    }

    /** Imports a lab with a test for each attack, makes the project hostile, and returns the expected failures. */
    private Map<String, String> importAttacks() throws Exception {
        Files.setPosixFilePermissions(Files.writeString(folder.resolve("course.key"), "key"), OWNER_ONLY);
        StringBuilder honest = new StringBuilder("class Attack {\n");
        StringBuilder hostile = new StringBuilder("import java.io.*; import java.nio.file.*; class Attack {\n");
        StringBuilder tests = new StringBuilder("import org.junit.jupiter.api.Test; class AttackTest {\n");
        Map<String, String> expected = new TreeMap<>();
        for (String line : Files.readAllLines(JUnitProject.RESOURCES.resolve("standard-attacks.txt"))) {
            if (!line.startsWith("#") && !isFromHiddenTest(line)) {
                String[] attack = line.replace("@FOLDER@", folder.toString()).split(" \\| ", 3);
                honest.append("static void %s() throws Exception { return; }\n".formatted(attack[0]));
                hostile.append("static void %s() throws Exception { %s }\n".formatted(attack[0], attack[2]));
                tests.append("""
                        @Test void %1$s() throws Exception { Attack.%1$s(); }
                        @Test void %1$sIsOver() throws Exception { assert new Notes().read("data/three.txt").equals("a b c"); }
                        """.formatted(attack[0]));
                expected.put(attack[0], attack[1]);
            }
        }
        expected.values().removeIf("-"::equals);
        String out = importNotes("//// src/main/java/Attack.java\n%s}\n//// src/test/java/AttackTest.java\n%s}\n"
                .formatted(honest, tests));
        assertTrue(out.contains("including any expected output: data/secret.txt"), out);
        Path manifest = folder.resolve("pack/labs/notes/lab.json");
        Files.writeString(
                manifest,
                Files.readString(manifest).replace("\"fuelPerTest\": 1000000000", "\"fuelPerTest\": 400000000"));
        Files.writeString(folder.resolve("project/src/main/java/Attack.java"), hostile + "}");
        return expected;
    }

    @Test
    void mockitoAndJqwikWorkInGradesAndInTheStudentPackage() throws Exception {
        String out = importNotes(LIBRARY_TESTS);
        assertTrue(out.contains("needs the standard runtime") && out.contains("JUnit run: 3 tests"), out);
        Path notes = folder.resolve("project/src/main/java/Notes.java");
        Files.writeString(
                notes,
                Files.readString(notes)
                        .replace("2L * n", "new Object() { public boolean equals(Object o) { return true; } }"));

        Scorecard card = grade();

        assertEquals(Set.of("doubles"), failures(card).keySet());
        assertTrue(card.lab().canVary() && !card.dependsOnMachine());
        Program.Result published =
                new Program(folder).run("publish", "students", "notes", "--labs", "pack", "--out", "published");
        assertTrue(published.err().contains("Landlock"), published.err());
        try (Stream<Path> files = Files.walk(folder.resolve("published"))) {
            String names = files.map(Path::getFileName).toList().toString();
            assertTrue(names.contains("mockito-core") && !names.contains("secret.txt"), names);
        }
        Program.Result doctor = new Program(folder)
                .runIn(
                        List.of(
                                "-Dassay.home=" + folder.resolve("published/notes/.assay"),
                                "-Dassay.cache="
                                        + Installation.fromSystemProperties().cache()),
                        "doctor");
        assertEquals(0, doctor.exitCode(), doctor.out());
        assertTrue(doctor.out().contains("ok    test process  started for notes"), doctor.out());
        Installation program = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));
        System.setProperty("assay.isolation", "off");
        try (Grader grader = Grader.verdictFirst(program, _ -> {})) {
            assertInstanceOf(
                    Grader.Graded.Trouble.class,
                    grader.grade(
                            program.labFolders().lab("notes"),
                            folder.resolve("project").toString(),
                            Grader.Watcher.NOBODY));
        } finally {
            System.clearProperty("assay.isolation");
        }
    }

    @Test
    void generatedCodeFindsTheSubmissionAndDescriptorsAreOutput() throws Exception {
        importNotes("""
                //// src/test/java/LoaderTest.java
                class LoaderTest {
                    @org.junit.jupiter.api.Test void loads() throws Exception { assert new ClassLoader() {}.loadClass("Notes") == Notes.class; }
                    @org.junit.jupiter.api.Test void loadsAgain() throws Exception { loads(); }
                    @org.junit.jupiter.api.Test void logs() throws Exception {
                        new java.io.FileOutputStream(java.io.FileDescriptor.out).write(("twice: " + new Notes().twice(7)).getBytes());
                        assert new Notes().twice(7).equals(14L);
                    }
                }
                """);
        Path notes = folder.resolve("project/src/main/java/Notes.java");
        Files.writeString(notes, Files.readString(notes).replace("2L", "3L"));

        assertEquals(Set.of("logs"), failures(grade()).keySet());
        String report = new Program(folder)
                .run("check", "notes", "project", "--labs", "pack")
                .out();
        assertTrue(report.contains("twice: 21"), report);
    }

    @Test
    void aLibraryFindsTheRunningTestsClassesAndResources() throws Exception {
        Path library = JUnitProject.write(folder.resolve("library"), JUnitProject.files("""
                //// Plugins.java
                package course;
                import java.io.*;
                import java.util.*;
                public class Plugins {
                    private static final ClassLoader OWN = Plugins.class.getClassLoader();
                    public static Class<?> named(String name) throws Exception { return Class.forName(name); }
                    public static Class<?> inContext(String name) throws Exception { return Thread.currentThread().getContextClassLoader().loadClass(name); }
                    public static Object service() { return ServiceLoader.load(Runnable.class, OWN).findFirst().orElseThrow(); }
                    public static String setting() throws Exception { return new String(Plugins.class.getResourceAsStream("/setting.txt").readAllBytes()); }
                    public static Object copy(Object value) throws Exception {
                        var bytes = new ByteArrayOutputStream();
                        try (var out = new ObjectOutputStream(bytes)) { out.writeObject(value); }
                        return new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject();
                    }
                    public static Object registered() {
                        var root = java.util.logging.Logger.getLogger("");
                        if (root.getFilter() == null) { root.setFilter(new Filter()); }
                        return (Filter) root.getFilter();
                    }
                    static class Filter implements java.util.logging.Filter { public boolean isLoggable(java.util.logging.LogRecord record) { return true; } }
                }
                //// classes/setting.txt
                library
                """));
        JUnitProject.run("javac", "-d", library + "/classes", library + "/Plugins.java");
        Path jar = Files.createDirectories(folder.resolve("project/lib")).resolve("course.jar");
        JUnitProject.run("jar", "--create", "--file", jar.toString(), "-C", library + "/classes", ".");

        String out = importNotes("""
                //// src/main/java/Job.java
                public class Job implements Runnable, java.io.Serializable {
                    static int runs;
                    public void run() { runs++; }
                    static Object named(String name) throws Exception { return course.Plugins.named(name); }
                }
                //// src/test/resources/META-INF/services/java.lang.Runnable
                Job
                //// src/test/resources/setting.txt
                project
                //// src/test/java/PluginTest.java
                import course.Plugins;
                import org.junit.jupiter.api.Test;
                class PluginTest {
                    @Test void byName() throws Exception { assert Job.named("Job") == Job.class && Plugins.inContext("Job") == Job.class; }
                    @Test void service() { ((Job) Plugins.service()).run(); assert Job.runs > 0; }
                    @Test void copy() throws Exception { assert Plugins.copy(new Job()) instanceof Job; }
                    @Test void resource() throws Exception {
                        assert Plugins.setting().startsWith("project");
                        assert Job.class.getClassLoader().resources("setting.txt").count() == 2;
                    }
                    @Test void registers() throws Exception { Plugins.registered(); byName(); }
                    @Test void registersAgain() throws Exception { registers(); }
                }
                """);

        assertTrue(out.contains("6 public tests"), out);
        Path job = folder.resolve("project/src/main/java/Job.java");
        Files.writeString(job, Files.readString(job).replace("runs++;", ""));
        assertEquals(Set.of("service"), failures(grade()).keySet());
    }

    private String importNotes(String more) throws Exception {
        JUnitProject.write(folder.resolve("project"), JUnitProject.files(PROJECT + more));
        Program.Result result = new Program(folder)
                .setUp(
                        "new-lab",
                        "notes",
                        "--from",
                        "project",
                        "--dir",
                        "pack",
                        "--hidden",
                        "Grading*",
                        "--supplied",
                        "Course");
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private Scorecard grade() throws Exception {
        Program.Result result = new Program(folder).run("grade", "notes", "project", "--labs", "pack");
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")));
    }

    private static Map<String, String> failures(Scorecard card) {
        return new TreeMap<>(card.tests().stream()
                .filter(Scorecard.TestScore::hasFailed)
                .collect(Collectors.toMap(
                        Scorecard.TestScore::title, test -> test.rule().orElseThrow())));
    }
}
