package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.platform.Classroom50Bundle;
import dev.assay.grader.publish.student.StudentPackage;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.testing.Await;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** An existing JUnit project becomes a lab, and the lab works with the rest of Assay. */
@Tag("slow")
class JUnitLabIT {
    private static final String COUNTER = """
            //// src/Counter.java
            public class Counter {
                public static final int STEP = 2;
                private int total;
                public int next() { return total += STEP; }
            }
            //// tests/CounterTest.java
            import static org.junit.Assert.assertEquals;
            import org.junit.Test;
            public class CounterTest {
                @Test @GradedTest(name = "Step", max_score = 3) public void step() { assertEquals(2, Counter.STEP); }
                @Test @GradedTest public void next() { new Counter().next(); }
                @Test @GradedTest public void threads() { new Thread(new Counter()::next).start(); }
            }
            //// tests/GradedTest.java
            @java.lang.annotation.Retention(java.lang.annotation.RetentionPolicy.RUNTIME)
            @interface GradedTest { String name() default ""; double max_score() default 1; }
            """;

    private static final String TILL = """
            //// src/Till.java
            import java.text.NumberFormat;
            public class Till {
                // BEGIN SOLUTION
                int cents = 150;
                // END SOLUTION
                String price() {
                    NumberFormat format = NumberFormat.getCurrencyInstance();
                    format.setMinimumFractionDigits(3);
                    return format.format(1.5);
                }
                Object like(Object[] array) {
                    return java.lang.reflect.Array.newInstance(array.getClass().getComponentType(), 2);
                }
            }
            //// src/Receipt.java
            class Receipt { static String of(Till till) { return till.price(); } }
            //// src/Window.java
            class Window extends javax.swing.JFrame { Till till; }
            //// src/Main.java
            class Main { void main() { new Window(); } }
            //// test/junit-platform.properties
            junit.jupiter.testinstance.lifecycle.default = per_class
            junit.jupiter.testmethod.order.default = org.junit.jupiter.api.MethodOrderer$MethodName
            //// test/TillTest.java
            import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.api.*;
            class TillTest {
                @Test void total() { assertEquals("$1.500", Receipt.of(new Till())); }
                @Nested class Steps {
                    Till till;
                    @Test void open() { till = new Till(); assertInstanceOf(String[].class, till.like(new String[0])); }
                    @Test void total() { assertEquals(150, till.cents); }
                }
            }
            """;

    private static final String DOUBLER = """
            //// src/Doubler.java
            public class Doubler { public static int twice(int n) { return 2 * n; } }
            //// test/DoublerTest.java
            import org.junit.*;
            import org.junit.runners.*;
            @org.junit.runner.RunWith(Parameterized.class)
            @FixMethodOrder(MethodSorters.NAME_ASCENDING)
            public class DoublerTest {
                @Parameterized.Parameters public static Object[] numbers() { return new Object[] {2, 3}; }
                @Parameterized.Parameter public int number;
                static int result;
                @Test public void first() { result = Doubler.twice(number); }
                @Test public void second() { Assert.assertEquals(number + number, result); }
            }
            """;

    @TempDir
    static Path shared;

    private static JUnitProject bank;
    private static Grader grader;

    @TempDir
    Path folder;

    @BeforeAll
    static void importLab() throws Exception {
        bank = JUnitProject.importInto(shared);
        grader = PreparedCache.grader(bank.installation());
    }

    @AfterAll
    static void close() {
        grader.close();
    }

    private Scorecard grade(Map<String, String> files) throws Exception {
        String path = JUnitProject.write(Files.createTempDirectory(folder, "submission"), files)
                .toString();
        return assertInstanceOf(Grader.Graded.Verdict.class, grader.grade(bank.lab(), path, Grader.Watcher.NOBODY))
                .card();
    }

    /** Runs a published program, with the metered library that the build's program has made already. */
    private Program.Result runFrom(Path home, String... arguments) throws Exception {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "--enable-native-access=ALL-UNNAMED",
                "-Dassay.home=" + home,
                "-Dassay.aot=off",
                "-Dassay.cache=" + bank.installation().cache(),
                "-cp",
                home.resolve("lib") + "/*",
                "dev.assay.grader.cli.Assay"));
        command.addAll(List.of(arguments));
        Process process = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .start();
        String output = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        return new Program.Result(Await.exit(process), output, "");
    }

    private static String json(Scorecard card) {
        return new String(ScoreJson.bytes(card), StandardCharsets.UTF_8);
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), () -> "no \"%s\" in:\n%s".formatted(part, text));
        }
    }

    @Test
    void theImportFindsAllTestsAndVerifies() {
        assertContains(
                bank.output(),
                "12 public tests and 1 hidden test in 4 parts",
                "each runs after the earlier tests of its class: B2",
                "reference    100 points",
                "always return true, passes A9 ");
        assertEquals(
                "The limit is 1000",
                bank.lab().manifest().test("A1").orElseThrow().title());
    }

    @Test
    void theSkeletonHasNothingOfTheSolution() throws Exception {
        String account = Files.readString(bank.pack().resolve("skeletons/bank/src/main/java/Account.java"));
        assertContains(
                account,
                "/** A bank account. */",
                "int LIMIT = 1000;",
                "UnsupportedOperationException(\"Account.deposit\")");
        for (String secret : List.of("secret counter", "opened", "ArrayList", "balance +=")) {
            assertFalse(account.contains(secret), account);
        }
    }

    @Test
    void aMissingMethodOrClassFailsOnlyItsTestsAndIsNamed() throws Exception {
        Map<String, String> files = JUnitProject.solution(
                List.of("String label() => String name()", "public Money money() { return new Money(balance); } => "));
        files.remove("Money.java");
        files.remove("Declined.java"); // the skeleton has it complete, so it need not be submitted
        Scorecard card = grade(files);
        assertEquals(Set.of("label", "money"), bank.failed(card), json(card));
        assertContains(
                json(card),
                "The tests expect the method `String label()` in Account, which does not have it.",
                "was not submitted, so the skeleton's file was used");

        files.put("Money.java", "class Cash {}");
        assertContains(json(grade(files)), "The tests expect the class Money");
    }

    @Test
    void anotherTypeIsAcceptedIfTheTestsCompileWithIt() throws Exception {
        Scorecard card = grade(JUnitProject.solution(List.of("public int balance() => public long balance()")));
        assertEquals(LabManifest.MAX_POINTS, card.score(), json(card));
    }

    @Test
    void failuresShowValuesOfPublicTestsOnlyAndAreReproducible() throws Exception {
        Map<String, String> files =
                JUnitProject.solution(List.of("LIMIT = 1000 => LIMIT = 999", "return balance; => return balance + 1;"));
        Scorecard card = grade(files);
        assertEquals(Set.of("limit", "balance", "secret"), bank.failed(card));
        assertEquals(json(card), json(grade(files)));
        assertContains(json(Audience.STUDENT_FULL.of(card, bank.lab().manifest())), "86753");
        String forStudent = json(Audience.STUDENT.of(card, bank.lab().manifest()));
        assertContains(forStudent, "Case [1] ", "AccountTest.java:", "An assertion failed in this test.");
        assertFalse(forStudent.contains("86753") || forStudent.contains("GradingTest.java"), forStudent);
    }

    @Test
    @FreshProcesses
    void aStudentPackageRunsPublicAndOwnTestsAndHasNoHiddenOnes() throws Exception {
        Bundle bundle = new StudentPackage(bank.installation(), bank.lab()).bundle();
        Set<String> paths = bundle.items().keySet();
        assertTrue(paths.containsAll(List.of("src/test/resources/amounts.csv", "lib/course-1.0.jar")), paths::toString);
        assertTrue(
                paths.stream().noneMatch(path -> path.matches(".*(Grading|secret|hidden|byte-buddy).*")),
                paths::toString);
        bundle.writeFolder(folder);
        JUnitProject.write(folder.resolve("src/main/java"), JUnitProject.solution(List.of()));
        JUnitProject.write(folder, Map.of("src/test/java/MyTest.java", """
                public class MyTest {
                    @org.junit.Test public void mine() { org.junit.Assert.assertEquals(41, new Account().history().size()); }
                }
                """));
        Program.Result check = runFrom(folder.resolve(StudentPackage.HOME), "check");
        assertEquals(1, check.exitCode(), check.out() + check.err());
        assertContains(check.out(), "12 of 13 tests passed", "own.mine", "expected:<41> but was:<0>");
    }

    @Test
    void openTestsComeWithTheirResources() throws Exception {
        Set<String> paths = new StudentPackage(bank.installation(), bank.lab(), new StudentPackage.Contents(true, true))
                .bundle()
                .items()
                .keySet();
        assertTrue(
                paths.containsAll(List.of("src/test/java/GradingTest.java", "src/test/resources/secret-amount.txt")));
    }

    @Test
    void theBundleForClassroom50FitsAndGrades() throws Exception {
        Classroom50Bundle.write(new Classroom50Bundle(bank.installation()).of(bank.lab()), folder);
        Program.Result result =
                runFrom(folder.resolve("assay"), "grade", "bank", bank.project().toString(), "--public");
        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertContains(result.out(), "All 12 tests passed");
    }

    @Test
    void commandsForSimulationsSayThatTheyDoNotApply() throws Exception {
        for (String command : List.of("stress", "explore")) {
            Program.Result result = new Program(folder)
                    .run(
                            command,
                            "bank",
                            bank.project().toString(),
                            "--labs",
                            bank.pack().toString());
            assertEquals(2, result.exitCode());
            assertContains(result.err(), "`%s` does not apply to bank".formatted(command));
        }
    }

    @Test
    void whatCannotWorkIsListedThenSkippedAndEditsAreKept() throws Exception {
        JUnitProject.write(folder.resolve("counter"), JUnitProject.files(COUNTER));
        Program assay = new Program(folder);
        Program.Result refused =
                assay.run("new-lab", "counter", "--from", "counter", "--dir", "pack", "--runtime", "deterministic");
        assertEquals(1, refused.exitCode());
        assertContains(refused.err(), "tests/CounterTest.java:6: The test uses new java.lang.Thread", "--skip-failing");
        assertFalse(Files.exists(folder.resolve("pack/labs")));

        assertEquals(
                0,
                assay.run(
                                "new-lab",
                                "counter",
                                "--from",
                                "pack/imports/counter.import.json",
                                "--dir",
                                "pack",
                                "--skip-failing",
                                "--accept-weak-tests")
                        .exitCode());
        Path manifest = folder.resolve("pack/labs/counter/lab.json");
        assertEquals(List.of(75_00, 25_00), points(manifest));

        Files.writeString(manifest, Files.readString(manifest).replace("\"points\": 75", "\"points\": 25"));
        Path tests = folder.resolve("pack/labs/counter/src/hidden/java/CounterTest.java");
        Files.writeString(
                tests, Files.readString(tests).replaceFirst("}\\s*$", "@Test @GradedTest public void added() {} }"));
        Program.Result verify = assay.run("verify", "counter", "--labs", "pack", "--mutants");
        assertEquals(List.of(33_34, 33_33, 33_33), points(manifest));
        assertEquals(1, verify.exitCode(), verify.out() + verify.err());
        assertContains(verify.out(), "these mutants pass all tests", "Counter.java:4");
        assertFalse(verify.out().contains("Counter.java:2"), "a test reads the constant:\n" + verify.out());
    }

    @Test
    void aWholeProjectIsGradedWithItsGivenClassesAndEachOrderedTestByItsOwnResult() throws Exception {
        JUnitProject.write(folder.resolve("till"), JUnitProject.files(TILL));
        Program assay = new Program(folder);
        Program.Result imported = assay.run("new-lab", "till", "--from", "till", "--dir", "pack");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        assertContains(imported.out(), "in full, because they have no // BEGIN SOLUTION: src/Main.java");

        // Its copy of the tests does not compile without JUnit, and only the tests use Receipt.
        JUnitProject.write(folder.resolve("student"), JUnitProject.files(TILL.replace("= 150", "= 149")));
        Program.Result graded = assay.run("grade", "till", "student", "--labs", "pack");
        assertContains(graded.out(), "2 of 3 tests passed", "expected: <150> but was: <149>");
        assertFalse(graded.out().contains("Window"), "the student did not write it:\n" + graded.out());
    }

    @Test
    void everyCaseOfAnOrderedParameterizedTestCounts() throws Exception {
        JUnitProject.write(folder.resolve("doubler"), JUnitProject.files(DOUBLER));
        Program assay = new Program(folder);
        Program.Result imported = assay.run("new-lab", "doubler", "--from", "doubler", "--dir", "pack");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());

        JUnitProject.write(folder.resolve("student"), JUnitProject.files(DOUBLER.replace("2 * n", "n * n")));
        Program.Result graded = assay.run("grade", "doubler", "student", "--labs", "pack");
        assertContains(graded.out(), "1 of 2 tests passed", "expected:<6> but was:<9>");
    }

    @Test
    void laterEditsNeitherRevealTestsNorCostStudentsPoints() throws Exception {
        JUnitProject.write(folder.resolve("counter"), JUnitProject.files(COUNTER.replaceFirst(".*threads.*", "")));
        Files.writeString(
                folder.resolve("counter/tests/SecretTest.java"),
                "public class SecretTest { @org.junit.Test public void secret() { new Counter().next(); } }");
        Program assay = new Program(folder);
        Program.Result imported = assay.run(
                "new-lab",
                "counter",
                "--from",
                "counter",
                "--dir",
                "pack",
                "--hidden",
                "Secret*",
                "--accept-weak-tests");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        assertContains(
                assay.run("new-lab", "counter", "--from", "counter", "--dir", "pack", "--update")
                        .out(),
                "3 hidden tests");

        Path manifest = folder.resolve("pack/labs/counter/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replace("\"parts\"", "\"closed\": [\"B\"], \"parts\""));
        Path secret = folder.resolve("pack/labs/counter/src/hidden/java/SecretTest.java");
        Files.writeString(secret, Files.readString(secret).replace("secret()", "renamed()"));
        Program.Result graded = assay.run("grade", "counter", "counter", "--labs", "pack", "--audience", "instructor");
        assertEquals(4, graded.exitCode(), graded.out());
        assertContains(graded.err(), "SecretTest#secret, which the lab no longer has");
        assertContains(
                assay.run("grade", "counter", "counter", "--labs", "pack").err(), "run `assay verify` on it");
        assertContains(assay.run("verify", "counter", "--labs", "pack").out(), "closed tests no longer exist");

        Files.writeString(
                secret,
                Files.readString(secret)
                        .replace(
                                "renamed()",
                                "added() { org.junit.Assert.fail(); } @org.junit.Test public void secret()"));
        assertContains(assay.run("verify", "counter", "--labs", "pack").out(), "fails the new test SecretTest#added");
    }

    private static List<Integer> points(Path manifest) {
        return LabManifest.read(manifest).tests().stream()
                .map(LabManifest.Test::points)
                .toList();
    }
}
