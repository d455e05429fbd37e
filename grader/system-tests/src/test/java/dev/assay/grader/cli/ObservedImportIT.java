package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An import takes a project's tests and files from what JUnit does with it, and not from what its sources say. */
@Tag("slow")
class ObservedImportIT {
    private static final String TILL = """
            //// src/main/java/shop/Till.java
            package shop;
            import static org.junit.jupiter.api.Assertions.assertTrue;
            import java.nio.file.*;
            public class Till {
                static int add(int a, int b) { assertTrue(a >= 0); course.Log.note(); return a + b; }
                static Object fake() { return org.mockito.Mockito.mock(Runnable.class); }
                static void save() throws Exception { Files.writeString(Path.of("slips/slip.txt"), "due"); }
                static void log() throws Exception { try (var out = new java.io.FileWriter("till.log", true)) { out.write("sold"); } }
            }
            """;

    private static final String PROJECT = TILL + """
            //// pom.xml
            <project>
            <build><plugins><plugin><artifactId>maven-surefire-plugin</artifactId><configuration>
            <excludes><exclude>**/Staff*</exclude></excludes><excludedGroups>staff</excludedGroups>
            <systemPropertyVariables><prices>tables/prices</prices></systemPropertyVariables>
            </configuration></plugin></plugins></build></project>
            //// tables/prices.csv
            7
            //// tables/secret.csv
            8
            //// tables/unused.csv
            9
            //// stock.txt
            3
            //// slips/slip.txt
            due
            //// till.log
            sold
            //// src/test/java/shop/TillTest.java
            package shop;
            import static org.junit.jupiter.api.Assertions.*;
            import java.nio.file.*;
            import org.junit.jupiter.api.*;
            class TillTest {
                static String read(String path) throws Exception { return Files.readString(Path.of(path)).strip(); }
                @Test void adds() throws Exception { assertEquals(read(System.getProperty("prices") + ".csv"), "" + Till.add(3, 4)); }
                @Test void fakes() throws Exception { Files.walk(Path.of("tables")).toList(); assertNotNull(Till.fake()); }
                @Test void saves() throws Exception { Till.save(); assertEquals("due", read("slips/slip.txt")); }
                @Test void logs() throws Exception { Till.log(); assertTrue(read("till.log").endsWith("sold")); }
                @Test void stock() throws Exception { Files.writeString(Path.of("stock.txt"), read("stock.txt") + "0"); assertEquals("" + Till.add(30, 0), read("stock.txt")); }
                @Test void rules() throws Exception { assertFalse(read("src/main/java/shop/Till.java").contains("BigInteger")); }
                /** For staff only. */
                @Test @Tag("staff") void tagged() { assertEquals(86753, Till.add(86753, 0)); }
                @Test @Disabled void later() { fail(); }
            }
            //// src/test/java/shop/GradingTest.java
            package shop;
            class GradingTest { @org.junit.jupiter.api.Test void secret() throws Exception { assert TillTest.read("tables/secret.csv").equals("" + Till.add(4, 4)); } }
            //// src/test/java/shop/StaffTest.java
            package shop;
            class StaffTest { @org.junit.jupiter.api.Test void excluded() {} }
            //// src/test/java/shop/Scratch.java
            package shop;
            class Scratch { @org.junit.jupiter.api.Test void unnamed() {} }
            """;

    @TempDir
    Path folder;

    @BeforeAll
    static void requireSandbox() {
        Assumptions.assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
    }

    @Test
    void theLabHasSurefiresTestsAndTheirDataAndGradesTheSubmission() throws Exception {
        // The jar also has a copy of the solution, and the pack is in a folder that the sandbox's user cannot enter.
        JUnitProject.write(
                folder.resolve("library"),
                Map.of(
                        "Log.java", "package course; public class Log { public static void note() {} }",
                        "Till.java",
                                "package shop; public class Till { static int add(int a, int b) { return a + b; } }"));
        String classes = folder.resolve("classes").toString();
        JUnitProject.run("javac", "-d", classes, folder + "/library/Log.java", folder + "/library/Till.java");
        JUnitProject.run("jar", "--create", "--file", folder + "/course.jar", "-C", classes, ".");
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwx------"));

        Program.Result imported = importProject(PROJECT, "--hidden", "Grading*", "--lib", "course.jar");

        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        assertTrue(imported.out().contains("6 public tests and 1 hidden test"), imported.out());
        assertTrue(imported.out().contains("description): shop.TillTest#tagged"), imported.out());
        assertEquals(
                Set.of(
                        "test/files/slips/.keep",
                        "test/files/src/main/java/shop/.keep",
                        "test/files/stock.txt",
                        "test/files/tables/prices.csv",
                        "test/java/shop/TillTest.java",
                        "hidden/files/tables/secret.csv",
                        "hidden/java/shop/GradingTest.java",
                        "hidden/resources/ASSAY-guarded-files.txt",
                        "starter/java/shop/Till.java"),
                files(folder.resolve("pack/labs/till/src")));
        Path skeleton = folder.resolve("pack/skeletons/till");
        for (String file : files(skeleton)) {
            String text = Files.readString(skeleton.resolve(file), StandardCharsets.ISO_8859_1);
            assertFalse(text.matches("(?s).*(a \\+ b|86753|For staff).*"), file + "\n" + text);
        }
        assertTrue(Files.readString(skeleton.resolve("pom.xml")).contains("<prices>tables/prices</prices>"));

        String wrong = TILL.replace("a + b", "a - b")
                .replace("Mockito.mock(Runnable.class)", "Mockito.mockStatic(java.util.Objects.class)")
                .replaceFirst("Files.writeString.*;", "/* BigInteger */")
                .replace("out.write(\"sold\");", "");
        JUnitProject.write(folder.resolve("student"), JUnitProject.files(wrong));
        Program.Result graded = new Program(folder).run("grade", "till", "student", "--labs", "pack");
        assertEquals(0, graded.exitCode(), graded.out() + graded.err());
        assertEquals(
                Set.of("adds", "fakes", "saves", "logs", "rules", "secret"),
                ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json"))).tests().stream()
                        .filter(Scorecard.TestScore::hasFailed)
                        .map(Scorecard.TestScore::title)
                        .collect(Collectors.toSet()));
    }

    @Test
    void anUpdateRecordsTheFilesThatOnlyTestsOpenUnlessDataReleasesThem() throws Exception {
        String project = """
                //// answer.txt
                7
                //// src/Till.java
                public class Till { static String sum() throws Exception { return "" + (3 + 4); } }
                //// test/GradingTest.java
                import java.nio.file.*;
                class GradingTest {
                    @org.junit.jupiter.api.Test void sum() throws Exception { assert Files.readString(Path.of("answer.txt")).strip().equals(Till.sum()); }
                }
                """;
        JUnitProject.write(folder.resolve("student"), Map.of("Till.java", """
                public class Till { static String sum() throws Exception { return new java.util.Scanner(new java.io.File("answer.txt")).next(); } }
                """));
        Path hidden = folder.resolve("pack/labs/till/src/hidden");
        assertEquals(0, importProject(project).exitCode());
        // Earlier releases wrote no record.
        Files.delete(hidden.resolve("resources/ASSAY-guarded-files.txt"));
        assertFalse(studentFails());

        assertEquals(0, importProject(project, "--update").exitCode());
        assertTrue(studentFails());

        assertEquals(
                0, importProject(project, "--update", "--data", "answer.txt").exitCode());
        assertFalse(studentFails());
        assertEquals(Set.of("files/answer.txt", "java/GradingTest.java"), files(hidden));
    }

    @Test
    @FreshProcesses
    void aRefusalSaysWhatPlainJUnitDidAndNamesTheSandbox() throws Exception {
        Program.Result refused = importProject("""
                //// src/Till.java
                public class Till { public int sum() { return 0; } }
                //// test/TillTest.java
                import java.net.*;
                import org.junit.jupiter.api.*;
                class TillTest {
                    @Test void sum() { assert new Till().sum() == 0; }
                    @Test void exits() { System.exit(0); }
                    @Test void hoards() { assert new long[100_000_000].length > 0; }
                    @Test void environment() { assert System.getenv("HOME") != null; }
                    @Test void reloads() throws Exception {
                        var places = new java.util.ArrayList<URL>();
                        for (String place : System.getProperty("java.class.path").split(":")) {
                            places.add(new java.io.File(place).toURI().toURL());
                        }
                        new URLClassLoader(places.toArray(URL[]::new), null).loadClass(Till.class.getName());
                    }
                }
                """, "--runtime", "standard");

        assertEquals(1, refused.exitCode(), refused.out());
        for (String part : List.of(
                "add --runtime standard --skip-failing to import the other 1 test",
                "This passes in plain JUnit, where it loads classes again",
                "This also fails when JUnit runs the unchanged project in the sandbox",
                "no other hosts, display, environment variables",
                "The lab gives tests 512 MB of memory, even if",
                "add --runtime standard --heap 2048",
                "did not get past TillTest#exits")) {
            assertTrue(refused.err().contains(part), part + "\n" + refused.err());
        }
    }

    @Test
    void codeThatNoTestRunsDoesNotChooseTheRuntime() throws Exception {
        Program.Result imported = importProject("""
                //// src/main/java/Till.java
                import org.mockito.Mockito;
                public class Till {
                    int sum() { return 3; }
                    Object copy() { return Mockito.spy(this); }
                }
                //// src/main/java/Benchmark.java
                class Benchmark { long run() { return java.util.List.of(1).parallelStream().count(); } }
                //// src/test/java/TillTest.java
                class TillTest {
                    @org.junit.jupiter.api.Test void sum() { assert new Till().sum() == 3; }
                    Object unused() { return org.mockito.Mockito.mock(Runnable.class); }
                }
                """);

        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        assertEquals(JUnitRuntime.DETERMINISTIC, setup().runtime(), imported.out());
        assertEquals(List.of(), setup().libraryClasses());
    }

    @Test
    void theOptionsInARefusalLetStudentsWriteADynamicProxy() throws Exception {
        String project = """
                //// src/main/java/Audit.java
                import java.lang.reflect.*;
                public class Audit {
                    static Object untested() throws Exception { return new ProcessBuilder(); }
                    static <T> T of(Class<T> type, T target, java.util.List<String> calls) {
                        if (type.getMethods().length == 0) { throw new IllegalArgumentException(); }
                        return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> {
                            if (!method.isAnnotationPresent(Deprecated.class)) { calls.add(method.getName()); }
                            try { return method.invoke(target, arguments); } catch (InvocationTargetException e) { throw e.getCause(); }
                        }));
                    }
                }
                //// src/main/java/Server.java
                class Server { Object open() { return ProcessHandle.current(); } }
                //// src/test/java/AuditTest.java
                class AuditTest {
                    interface Till { int sum(); }
                    @org.junit.jupiter.api.Test void records() {
                        var calls = new java.util.ArrayList<String>();
                        assert Audit.of(Till.class, () -> 3, calls).sum() == 3 && calls.contains("sum");
                    }
                }
                """;
        String refusal = importProject(project).err();
        String options =
                refusal.lines().filter(line -> line.startsWith("--runtime")).collect(Collectors.joining());
        assertTrue(options.contains("java.lang.reflect.Proxy") && !options.matches(".*(Process|List).*"), refusal);
        assertTrue(importProject(project, "--allow", "Proxy").err().contains("full name"));
        assertTrue(importProject(project, options.replace("standard", "threads").split(" "))
                .err()
                .contains("needs --runtime standard"));

        for (String given : List.of(options, "--update")) {
            Program.Result imported = importProject(project, given.split(" "));
            assertEquals(0, imported.exitCode(), imported.out() + imported.err());
            assertTrue(imported.out().contains("might forge a result"), imported.out());
            assertEquals(options, "--runtime standard --allow " + String.join(",", setup().libraryClasses()));
        }
    }

    @Test
    void oneRefusalListsEachFailureOnceAndOffersCompleteOptions() throws Exception {
        String project = """
                //// src/Till.java
                import java.io.*;
                class Till {
                    static long save(int sum) throws Exception {
                        if (sum < 0) {
                            new ProcessBuilder().start();
                        }
                        try (var out = new ObjectOutputStream(new FileOutputStream("till"))) { out.writeInt(sum); }
                        return new File("till").length();
                    }
                }
                //// test/TillTest.java
                class TillTest {
                    @org.junit.jupiter.api.Test void saves() throws Exception { assert Till.save(1) > 0; }
                    @org.junit.jupiter.api.Test void outdated() throws Exception { assert Till.save(1) < 0; }
                }
                """;
        String all = "--runtime standard --skip-failing --allow all";
        String refusal = importProject(project).err();
        String streams = "--skip-failing --allow java.io.Externalizable,java.io.ObjectInput,java.io.ObjectInputStream,"
                + "java.io.ObjectOutput,java.io.ObjectOutputStream\n";
        for (String part :
                List.of("TillTest#saves uses files", streams, all, "classes are allowed:\nTillTest#outdated: ")) {
            assertTrue(refusal.contains(part), part + "\n" + refusal);
        }
        assertEquals(1, refusal.lines().filter("TillTest#outdated"::equals).count(), refusal);
        assertTrue(refusal.contains("TillTest#saves failed in a trial run"), refusal);

        Program.Result imported = importProject(project, all.split(" "));
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        assertTrue(setup().allowsAll() && imported.out().contains("as under `mvn test`"), imported.out());
    }

    @Test
    void theOptionsInAWarningSupplyTheClassesThatHoldTheExpectedValues() throws Exception {
        String project = """
                //// src/main/java/Till.java
                class Till { static String greet() { return Messages.welcome(); } }
                //// src/main/java/Messages.java
                class Messages { static String welcome() { return Style.loud("hello"); } }
                //// src/main/java/Style.java
                class Style { static String loud(String text) { return text + "!"; } }
                //// src/test/java/TillTest.java
                class TillTest {
                    @org.junit.jupiter.api.Test void greets() {
                        org.junit.jupiter.api.Assertions.assertEquals(Messages.welcome(), Till.greet());
                    }
                }
                """;
        String options = "--update --supplied Messages.java --supplied Style.java";
        String refusal = importProject(project).err();
        assertTrue(refusal.contains("add --supplied Messages.java --supplied Style.java\n"), refusal);
        String warned = importProject(project, "--accept-weak-tests").out();
        assertTrue(
                warned.lines().anyMatch(line -> line.contains("earns 100 points") && line.endsWith(options)), warned);

        Program.Result supplied = importProject(project, options.split(" "));
        assertEquals(0, supplied.exitCode(), supplied.out() + supplied.err());
        assertFalse(supplied.out().contains("earns"), supplied.out());
    }

    @Test
    void aStudentsLambdasAreDeserializedAndStillChecked() throws Exception {
        String till = """
                //// src/Till.java
                import java.io.*;
                import java.util.function.*;
                class Till {
                    record Sum(Object get) implements Supplier<Object>, Serializable {}
                    static Object sum(int a) { return new Sum(a); }
                    static Object other() { return new Sum(0); }
                    static Object restore(Object task) throws Exception {
                        var bytes = new ByteArrayOutputStream();
                        try (var out = new ObjectOutputStream(bytes)) { out.writeObject(task); }
                        return ((Supplier<?>) new ObjectInputStream(new ByteArrayInputStream(bytes.toByteArray())).readObject()).get();
                    }
                }
                """;
        Program.Result imported = importProject(
                till + """
                //// test/TillTest.java
                class TillTest {
                    @org.junit.jupiter.api.Test void sum() throws Exception { assert Till.restore(Till.sum(3)).equals(3); }
                    @org.junit.jupiter.api.Test void other() throws Exception { assert Till.restore(Till.other()) != null; }
                }
                """, "--runtime", "standard", "--allow", "java.io.ObjectInputStream,java.io.ObjectOutputStream");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());

        String lambdas = till.replace("new Sum(a)", "(Supplier<Object> & Serializable) () -> a")
                .replace("new Sum(0)", "(Supplier<Object> & Serializable) ProcessHandle::current");
        JUnitProject.write(folder.resolve("student"), JUnitProject.files(lambdas));
        Program.Result graded = new Program(folder).run("grade", "till", "student", "--labs", "pack");
        assertEquals(
                List.of("other"),
                ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json"))).tests().stream()
                        .filter(Scorecard.TestScore::hasFailed)
                        .map(Scorecard.TestScore::title)
                        .toList(),
                graded.out());
    }

    private boolean studentFails() throws Exception {
        Program.Result graded = new Program(folder).run("grade", "till", "student", "--labs", "pack");
        assertEquals(0, graded.exitCode(), graded.out() + graded.err());
        return ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")))
                .tests()
                .getFirst()
                .hasFailed();
    }

    private JUnitSetup setup() throws IOException {
        return LabManifest.read(folder.resolve("pack/labs/till/lab.json")).setup();
    }

    private Program.Result importProject(String files, String... options) throws Exception {
        JUnitProject.write(folder.resolve("project"), JUnitProject.files(files));
        return new Program(folder)
                .run(Stream.concat(
                                Stream.of("new-lab", "till", "--from", "project", "--dir", "pack"), Stream.of(options))
                        .toArray(String[]::new));
    }

    private static Set<String> files(Path root) throws IOException {
        try (Stream<Path> all = Files.walk(root)) {
            return all.filter(Files::isRegularFile)
                    .map(file -> root.relativize(file).toString())
                    .collect(Collectors.toSet());
        }
    }
}
