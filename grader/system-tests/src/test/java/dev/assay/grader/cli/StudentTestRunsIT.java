package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.studenttests.StudentTestRuns;
import dev.assay.grader.core.studenttests.TestFindings;
import dev.assay.grader.core.studenttests.TestFindings.Cause;
import dev.assay.grader.core.studenttests.TestFindings.NotRun;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Runs students' tests in the lab of {@code student-tests.txt}. Includes the attack bank's section for such tests. */
@Tag("slow")
@FreshProcesses
class StudentTestRunsIT {
    private static final Path ATTACKS = JUnitProject.RESOURCES.resolve("student-test-attacks");
    private static final String IMPORTS = """
            package stack;
            import static org.junit.jupiter.api.Assertions.*;
            import org.junit.jupiter.api.*;
            """;

    @TempDir
    static Path folder;

    private static Map<String, String> files;
    private static Installation installation;
    private static Lab lab;
    private static Compiler compiler;
    private static StudentTestRuns runs;

    @BeforeAll
    static void importLab() throws Exception {
        files = JUnitProject.files(Files.readString(JUnitProject.RESOURCES.resolve("student-tests.txt")));
        Map<String, String> project = new TreeMap<>(files);
        project.keySet().removeIf(path -> !path.startsWith("project/"));
        JUnitProject.write(folder, project);
        succeed("new-lab", "stack", "--from", "project", "--dir", "pack", "--runtime", "deterministic");
        JUnitProject.write(folder, files);
        Path manifest = folder.resolve("pack/labs/stack/lab.json");
        Files.writeString(manifest, Files.readString(manifest).replaceFirst("\\{", """
                {"studentTests": [{"id": "T1", "kind": "bugs", "bugs": ["Endless", "PopKeeps", "DropsSign"], "points": 5}],
                """));
        succeed("labs", "--labs", "pack");
        installation = Installation.fromSystemProperties()
                .with(List.of(LabPack.in(folder.resolve("pack")).orElseThrow()));
        lab = installation.labFolders().lab("stack");
        compiler = PreparedCache.compiler();
        runs = new StudentTestRuns(installation, compiler, Examiner.on(installation, _ -> {}));
    }

    private static void succeed(String... arguments) throws Exception {
        Program.Result result = new Program(folder).run(arguments);
        assertEquals(0, result.exitCode(), result.out() + result.err());
    }

    @AfterAll
    static void close() {
        compiler.close();
    }

    @Test
    void goodTestsCatchTheBugsAndCoverTheProgram() throws Exception {
        TestFindings found = run(
                Map.of("stack/OwnTest.java", files.get("project-tests/src/test/java/stack/OwnTest.java")),
                List.of(),
                Set.of("Endless", "PopKeeps", "DropsSign"),
                true);

        assertEquals(
                Map.of(
                        "Endless",
                        "OwnTest.findsTop",
                        "PopKeeps",
                        "OwnTest.popRemoves",
                        "DropsSign",
                        "OwnTest.holdsNegative"),
                found.caught());
        List<TestFindings.Line> lines = lines(found).toList();
        // Only spare() is missed.
        assertEquals(
                List.of(45),
                lines.stream()
                        .filter(line -> !line.isCovered())
                        .map(TestFindings.Line::number)
                        .toList());
        assertEquals(8, lines.stream().mapToInt(TestFindings.Line::branches).sum());
        assertEquals(
                8, lines.stream().mapToInt(TestFindings.Line::coveredBranches).sum());
    }

    @Test
    void worthlessTestsCatchAndCoverNothing() throws Exception {
        String own = IMPORTS + """
                class Own {
                    @Test void empty() {}
                    @Test void fails() { new Stack().push(1); assertEquals(1, 2); }
                    @Test void loops() { while (true) new Stack().size(); }
                    @Test void slow() { for (long i = 0; i < 60_000_000; i++) {} }
                    @Test @org.junit.jupiter.api.Disabled void disabled() { new Stack().push(1); }
                }
                """;
        TestFindings found = run(
                Map.of(
                        "stack/Own.java",
                        own,
                        "stack/StackTest.java",
                        files.get("project/src/test/java/stack/StackTest.java")),
                List.of(),
                Set.of("PopKeeps"),
                true);

        assertEquals(Map.of(), found.caught());
        assertEquals(0, lines(found).filter(TestFindings.Line::isCovered).count());
        assertEquals(
                Map.of("fails", Cause.FAILED, "loops", Cause.OVER_BUDGET, "slow", Cause.OVER_BUDGET), invalid(found));
        assertTrue(
                byMethod(found, TestFindings.Test::onCorrect)
                        .get("loops")
                        .message()
                        .contains("Look for an infinite loop, or use smaller inputs"),
                found.toString());
        assertEquals(
                Map.of("disabled", NotRun.DISABLED, "popsWhatWasPushed", NotRun.PUBLIC),
                byMethod(found, TestFindings.Test::notRun));
    }

    @Test
    void withoutTestsEveryLineIsMissed() throws Exception {
        String copy = files.get("project/src/test/java/stack/StackTest.java") + "// my copy\n";
        for (Map<String, String> tests : List.of(Map.<String, String>of(), Map.of("stack/StackTest.java", copy))) {
            TestFindings found = run(tests, List.of(), Set.of("PopKeeps"), true);

            assertEquals(Map.of(), found.caught());
            assertEquals(
                    Set.of(false),
                    lines(found).map(TestFindings.Line::isCovered).collect(Collectors.toSet()));
        }
    }

    @Test
    void editedAndInheritedPublicTestsCount() throws Exception {
        String copy = files.get("project/src/test/java/stack/StackTest.java");
        for (Map<String, String> tests : List.of(
                Map.of("stack/StackTest.java", copy.replace("class StackTest {", "class StackTest { int added;")),
                Map.of("stack/Heir.java", IMPORTS + "class Heir extends StackTest {}"))) {
            assertEquals(
                    List.of(Optional.empty()),
                    run(tests, List.of(), Set.of(), false).tests().stream()
                            .map(TestFindings.Test::notRun)
                            .toList());
        }
    }

    @Test
    void onlyThePassingCasesCoverAndNeitherAnAnnotationNorAThrowingHelperHidesALine() throws Exception {
        TestFindings found = run(
                JUnitProject.files("//// stack/Rows.java\n" + IMPORTS + """
                import java.util.List;
                import org.junit.jupiter.params.ParameterizedTest;
                import org.junit.jupiter.params.provider.*;
                import org.junit.runners.Parameterized;
                public class Rows {
                    static boolean wasCleared;
                    @ParameterizedTest @ValueSource(ints = {0, 1, 2, 3, 4, 5}) void rows(int row) {
                        Stack stack = new Stack();
                        if (row == 0) { stack.clear(); wasCleared = true; fail(); }
                        if (row == 1) { stack.clear(); try { new java.io.File("a"); } catch (Throwable ignored) {} }
                        if (row == 2) { stack.clear(); assertTrue(wasCleared); }
                        if (row == 3) { stack.clear(); rows(row); }
                        assertThrows(Stack.Empty.class, stack::pop);
                    }
                    @TestFactory DynamicNode dynamic() {
                        return DynamicContainer.dynamicContainer("all", List.of(
                                DynamicTest.dynamicTest("endless", () -> { while (true) {} }),
                                DynamicTest.dynamicTest("right", () -> new Stack().size())));
                    }
                    @Nested class Inner {
                        static List<Arguments> typed() { return List.of(Arguments.of(null, null), Arguments.of(new int[0], new java.util.ArrayList<>())); }
                        @ParameterizedTest @MethodSource void typed(int[] array, java.util.ArrayList<?> list) { list.size(); }
                        @RepeatedTest(2) void never() { new Stack().clear(); fail(); }
                    }
                    @org.junit.runner.RunWith(Parameterized.class) public static class Four {
                        @Parameterized.Parameters public static List<Integer> all() { return List.of(0, 1); }
                        @Parameterized.Parameter public int row;
                        @org.junit.Test public void four() { assertEquals(1, row); }
                    }
                }
                """),
                List.of(
                        "int START = 2 => int START = Math.abs(2)",
                        "throw new Empty() => reject()",
                        "public static class => static void reject() { throw new Empty(); } public static class",
                        "public void clear => @interface Generated {} @Generated public void clear"),
                Set.of(),
                true);

        assertEquals(
                Map.of("rows", 2, "dynamic", 1, "typed", 1, "never", 0, "four", 1),
                byMethod(found, test -> test.onProgram().map(TestFindings.Failure::validCases)),
                found.toString());
        Map<Integer, Boolean> covered = lines(found)
                .collect(Collectors.toMap(TestFindings.Line::number, TestFindings.Line::isCovered, Boolean::logicalOr));
        assertTrue(covered.get(9), "the static initializer, which a failing case ran first");
        assertTrue(covered.get(28), "size()");
        assertFalse(covered.get(41), "clear()");
        assertTrue(covered.get(50), "the call of reject()");
    }

    @Test
    void testsSeeTheConstantsOfEachSolution() throws Exception {
        TestFindings found = run(
                JUnitProject.files("//// stack/Start.java\n" + IMPORTS + """
                class Start {
                    @Test void own() { assertEquals(7, Stack.START); }
                    @Test void specified() { assertEquals(2, Stack.START); }
                }
                """),
                List.of("START = 2 => START = 7"),
                Set.of("DropsSign", "PopKeeps"),
                false);

        assertEquals(Map.of("own", Cause.FAILED), invalid(found));
        assertEquals(Map.of("DropsSign", "Start.specified"), found.caught());
    }

    @Test
    void onlyTheFirst200TestsRun() throws Exception {
        String methods = IntStream.rangeClosed(1, 201)
                .mapToObj("@Test void t%d() {}"::formatted)
                .collect(Collectors.joining("\n"));
        TestFindings found =
                run(Map.of("stack/Many.java", IMPORTS + "class Many {" + methods + "}"), List.of(), Set.of(), false);

        assertEquals(Map.of("t201", NotRun.OVER_LIMIT), byMethod(found, TestFindings.Test::notRun));
    }

    @Test
    void theUsualStylesOfTestsAreValid() throws Exception {
        TestFindings found = run(JUnitProject.files("""
                //// stack/Four.java
                package stack;
                import org.junit.*;
                import org.junit.rules.*;
                public class Four {
                    @Rule public Timeout limit = Timeout.millis(1);
                    @Rule public ExpectedException thrown = ExpectedException.none();
                    Stack stack;
                    @Before public void setUp() { stack = new Stack(); }
                    @Test(timeout = 1) public void timed() { for (int i = 0; i < 500_000; i++) stack.push(i); }
                    @Test(expected = Stack.Empty.class) public void expected() { stack.pop(); }
                    @Test public void matchers() {
                        Assert.assertThat(stack.size(), org.hamcrest.CoreMatchers.is(0));
                        org.hamcrest.MatcherAssert.assertThat(java.util.List.of(1), org.hamcrest.Matchers.contains(1));
                        org.hamcrest.MatcherAssert.assertThat(1, org.hamcrest.Matchers.greaterThan(0));
                    }
                    @Test public void rule() { thrown.expect(Stack.Empty.class); stack.pop(); }
                }
                //// stack/Five.java
                """ + IMPORTS + """
                import static org.assertj.core.api.Assertions.*;
                import java.io.*;
                import java.util.*;
                import java.util.stream.*;
                import org.junit.jupiter.params.*;
                import org.junit.jupiter.params.provider.*;
                class Five {
                    static Stream<Arguments> cases() { return Stream.of(Arguments.of(-1, List.of("a"))); }
                    @ParameterizedTest @MethodSource("cases") void factory(int value, List<String> words) {
                        Stack stack = new Stack();
                        stack.push(value);
                        assertThat(stack.pop()).as("top").isEqualTo(value).isNegative();
                        assertThat(words).hasSize(1).extracting(String::length).containsExactly(1);
                        assertThatThrownBy(stack::pop).isInstanceOf(Stack.Empty.class);
                        assertThat(0.5).isCloseTo(0.4, within(0.2));
                    }
                    @ParameterizedTest @CsvSource("1, a") void csv(int number, String word) {}
                    @TestFactory Stream<DynamicTest> dynamic() { return Stream.of(DynamicTest.dynamicTest("a", () -> {})); }
                    static List<Arguments> kinds = List.of(Arguments.argumentSet("a", new ArrayList<>(), new TreeMap<>(),
                            Stack.Empty.class, Stream.of(1), new StringBuilder(), new IllegalStateException(), Map.entry(1, 2)));
                    @ParameterizedTest @FieldSource void kinds(ArrayList<?> list, TreeMap<?, ?> map, Class<? extends Exception> type,
                            Stream<?> stream, StringBuilder text, Exception thrown, Map.Entry<?, ?> entry) {
                        assertThrows(type, new Stack()::pop);
                        assertThat(list).size().isZero();
                        assertThat(0.5).isEqualTo(0.4, withPrecision(0.2));
                        assertThat(Map.of(1, 2)).containsExactlyInAnyOrderEntriesOf(Map.of(1, 2)).extractingByKey(1).isEqualTo(2);
                        assertThat(Optional.of("a")).get().returns(1, String::length).asString().containsPattern("a");
                        assertThat(1).is(new org.assertj.core.api.Condition<>(n -> n > 0, "positive"));
                    }
                    @ParameterizedTest @CsvSource("a, UP, 2020-01, 1.5, java.lang.Error") void converted(Character letter,
                            java.math.RoundingMode mode, java.time.YearMonth month, java.math.BigDecimal number, Class<Error> type) {}
                    @TestFactory DynamicNode grouped() { return DynamicContainer.dynamicContainer("a", dynamic()); }
                    @Test @Timeout(1) void console() {
                        ByteArrayOutputStream out = new ByteArrayOutputStream();
                        System.setOut(new PrintStream(out));
                        System.setIn(new ByteArrayInputStream("a".getBytes()));
                        System.out.print(new Scanner(System.in).next());
                        assertAll(() -> assertEquals("a", out.toString()));
                        assertTimeoutPreemptively(java.time.Duration.ofNanos(1), () -> new Stack().push(1));
                    }
                }
                """), List.of(), Set.of("DropsSign"), false);

        assertEquals(List.of(), found.errors());
        assertEquals(List.of(), found.forbidden());
        assertEquals(Map.of(), byMethod(found, TestFindings.Test::onCorrect));
        assertEquals(Map.of("DropsSign", "Five.factory"), found.caught());
    }

    @Test
    void aTestMayUseAnotherTestMethod() throws Exception {
        TestFindings found = run(
                JUnitProject.files("//// stack/Chained.java\n" + IMPORTS + """
                class Chained {
                    Stack stack = new Stack();
                    @Test void pushes() { stack.push(-1); }
                    @Test void pops() { pushes(); assertEquals(-1, stack.pop()); }
                    @Test void alone() { assertEquals(0, stack.size()); }
                    @Nested class Inner { @Test void inner() { pushes(); } @Test void alone() {} }
                }
                class Task implements Runnable {
                    @Test public void run() {}
                    @Test void runsThroughTheJdk() { java.util.Optional.of(this).ifPresent(Runnable::run); }
                }
                class Prepared {
                    Stack stack;
                    @Test @BeforeEach void prepares() { stack = new Stack(); }
                    @Test void isPrepared() { stack.push(1); }
                }
                """), List.of(), Set.of("DropsSign"), true);

        assertEquals(9, found.tests().size(), found.toString());
        assertEquals(Map.of(), byMethod(found, TestFindings.Test::onCorrect));
        assertEquals(Map.of(), byMethod(found, TestFindings.Test::onProgram));
        assertEquals(Map.of("DropsSign", "Chained.pops"), found.caught());
    }

    @Test
    void testsAreValidAlthoughTheStudentsMethodHasAnotherResultType() throws Exception {
        TestFindings found = run(
                JUnitProject.files("//// stack/Wide.java\n" + IMPORTS + """
                class Wide {
                    @Test void pops() { Stack stack = new Stack(); stack.push(-1); assertEquals(-1, stack.pop()); }
                    @Test void wrong() { fail(); }
                }
                """),
                List.of("int pop() => long pop()"),
                Set.of("DropsSign"),
                true);

        assertEquals(Map.of("wrong", Cause.FAILED), invalid(found));
        assertEquals(Map.of("DropsSign", "Wide.pops"), found.caught());
    }

    @Test
    void anInvalidOverloadIsDroppedAlone() throws Exception {
        TestFindings found = run(
                JUnitProject.files("//// stack/Over.java\n" + IMPORTS + """
                import java.util.List;
                import org.junit.jupiter.params.ParameterizedTest;
                import org.junit.jupiter.params.provider.*;
                class Over {
                    static List<Arguments> cases() { return List.of(Arguments.of(List.of(-1), new int[0])); }
                    @Test void holds() { fail(); }
                    @ParameterizedTest @MethodSource("cases") void holds(List<Integer> values, int[] unused) {
                        Stack stack = new Stack();
                        stack.push(values.getFirst());
                        assertEquals(-1, stack.pop());
                    }
                }
                """), List.of(), Set.of("DropsSign"), false);

        assertEquals(Map.of("holds()", Cause.FAILED), invalid(found));
        assertEquals(Map.of("DropsSign", "Over.holds(List,int[])"), found.caught());
    }

    @Test
    void failuresAreExplainedByWhatTheTestReliesOn() throws Exception {
        TestFindings found = run(
                JUnitProject.files("//// stack/Story.java\n" + IMPORTS + """
                @TestMethodOrder(MethodOrderer.MethodName.class)
                class Story {
                    static Stack stack = new Stack();
                    @Test void first() { stack.push(1); }
                    @Test void second() { assertEquals(1, stack.size()); }
                }
                //// stack/Inside.java
                package stack;
                import org.junit.jupiter.api.Test;
                class Inside { @Test void checks() { Stack stack = new Stack(); stack.push(1); stack.secretCheck(); } }
                """),
                List.of("private void => void"),
                Set.of("DropsSign"),
                false);

        assertEquals(Set.of("second", "checks"), invalid(found).keySet());
        assertEquals(
                List.of("Story.first", "Story.second"),
                found.tests().stream()
                        .filter(TestFindings.Test::isOrdered)
                        .map(TestFindings.Test::name)
                        .toList());
        String message =
                byMethod(found, TestFindings.Test::onCorrect).get("checks").message();
        assertTrue(message.startsWith("It uses a class or member that the solution does not offer."), message);
    }

    @Test
    void aMissingSolutionIsTroubleAndNoZero() {
        assertThrows(StudentTestRuns.Trouble.class, () -> run(Map.of(), List.of(), Set.of("NoClear"), false));
    }

    @Test
    void measuringCoverageCanBeCancelled() {
        String endless = IMPORTS + "class Own { @Test void loops() { while (true) new Stack().size(); } }";
        assertThrows(
                CancellationException.class,
                () -> run(runs.cancelledBy(() -> true), Map.of("stack/Own.java", endless), List.of(), Set.of(), true));
    }

    static List<String> attacks() throws IOException {
        try (Stream<Path> all = Files.list(ATTACKS)) {
            return all.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @ParameterizedTest
    @MethodSource("attacks")
    void anAttackLearnsNothingOfTheSolution(String name) throws Exception {
        String attack = Files.readString(ATTACKS.resolve(name));
        TestFindings found = run(JUnitProject.files(attack), headers(attack, "edit"), Set.of("PopKeeps"), false);

        List<String> refused = headers(attack, "refused");
        assertEquals(refused.size(), found.errors().size(), found.toString());
        refused.forEach(text -> assertTrue(found.errors().toString().contains(text), found.toString()));
        Map<String, Cause> expected = new TreeMap<>();
        Map.of("forbidden", Cause.FORBIDDEN_CALL, "failed", Cause.FAILED)
                .forEach((header, cause) -> headers(attack, header).stream()
                        .flatMap(line -> Stream.of(line.split(" ")))
                        .forEach(test -> expected.put(test, cause)));
        assertEquals(expected, invalid(found), found.toString());
        assertEquals(Map.of(), found.caught());
        assertFalse(found.toString().contains("secret"), found.toString());
    }

    private static List<String> headers(String attack, String name) {
        String start = "// " + name + ": ";
        return attack.lines()
                .filter(line -> line.startsWith(start))
                .map(line -> line.substring(start.length()))
                .toList();
    }

    /** The student's program is the reference solution after edits of the form {@code old => new}. */
    private static TestFindings run(Map<String, String> tests, List<String> edits, Set<String> bugs, boolean covers)
            throws StudentTestRuns.Trouble {
        return run(runs, tests, edits, bugs, covers);
    }

    private static TestFindings run(
            StudentTestRuns runner, Map<String, String> tests, List<String> edits, Set<String> bugs, boolean covers)
            throws StudentTestRuns.Trouble {
        String text = files.get("project/src/main/java/stack/Stack.java");
        for (String edit : edits) {
            String[] oldAndNew = edit.split(" => ", 2);
            text = text.replace(oldAndNew[0], oldAndNew[1]);
        }
        Compiled program = compiler.compile(
                SubmittedSources.of(List.of(SourceFile.of("stack/Stack.java", text)), List.of()),
                Compiler.Contract.of(lab, installation));
        List<SourceFile> sources = tests.entrySet().stream()
                .map(test -> SourceFile.of(SubmittedSources.TEST_ROOT + test.getKey(), test.getValue()))
                .toList();
        return runner.run(lab, sources, assertInstanceOf(Compiled.Classes.class, program), bugs, covers);
    }

    private static Stream<TestFindings.Line> lines(TestFindings found) {
        return found.coverage().orElseThrow().stream().flatMap(type -> type.lines().stream());
    }

    private static Map<String, Cause> invalid(TestFindings found) {
        return byMethod(found, test -> test.onCorrect().map(TestFindings.Failure::cause));
    }

    private static <T> Map<String, T> byMethod(TestFindings found, Function<TestFindings.Test, Optional<T>> fact) {
        Map<String, T> facts = new TreeMap<>();
        found.tests()
                .forEach(test ->
                        fact.apply(test).ifPresent(one -> facts.put(test.name().replaceFirst(".*\\.", ""), one)));
        return facts;
    }
}
