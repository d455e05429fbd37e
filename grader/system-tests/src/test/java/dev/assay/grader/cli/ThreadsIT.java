package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Correct, buggy and hostile programs with threads. The import compares the correct ones with a plain JVM. */
@FreshProcesses
class ThreadsIT {
    @TempDir
    static Path folder;

    private static final List<Case> CASES = new ArrayList<>();
    private static final Map<String, JsonObject> RESULTS = new HashMap<>();

    /** Tests may use field updaters, although submissions may not. */
    private static final String UPDATER_TEST = """
            import java.util.concurrent.atomic.*; import org.junit.jupiter.api.*;
            class UpdaterTest {
                volatile int ready; int n;
                @Test @DisplayName("updater") void updater() throws Exception {
                    var updater = AtomicIntegerFieldUpdater.newUpdater(UpdaterTest.class, "ready");
                    new Thread(() -> { n = 2; updater.set(this, 1); }).start();
                    while (ready == 0) Thread.yield();
                    Assertions.assertEquals(2, n);
                }
            }
            """;

    /** Without a timeout, only the instruction budget ends a wait while a timer keeps firing. */
    private static final String UNTIMED_TEST = """
            import org.junit.jupiter.api.*;
            class UntimedTest {
                @Test @DisplayName("untimed") void untimed() throws Exception { new Programs().stuckBesideTimer(); }
            }
            """;

    private static Program assay;
    private static Program.Result imported;

    record Case(String name, String rule, String body) {
        @Override
        public String toString() {
            return name;
        }
    }

    @BeforeAll
    static void importAndGrade() throws Exception {
        try (InputStream in = ThreadsIT.class.getResourceAsStream("thread-programs.txt")) {
            new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.startsWith("#"))
                    .map(line -> line.split(" ", 3))
                    .forEach(parts -> CASES.add(new Case(parts[0], parts[1], parts[2])));
        }
        CASES.addAll(generated());
        write("project", one -> one.rule().equals("-"));
        write("student", _ -> true);
        write("buggy", one -> Set.of("DATA_RACE", "DEADLOCK", "assertion").contains(one.rule()));
        JUnitProject.write(
                folder.resolve("project"),
                Map.of(
                        "test/ProgramsTest.java",
                        tests("ProgramsTest", CASES.stream().map(Case::name)),
                        "test/UpdaterTest.java",
                        UPDATER_TEST,
                        "test/UntimedTest.java",
                        UNTIMED_TEST,
                        "test/SecretTest.java",
                        tests("SecretTest", Stream.of("unlocked")).replace("void unlocked", "void secret")));
        assay = new Program(folder);
        // A first import of one test makes it possible to lower the number of schedules.
        write("first", one -> one.name().equals("monitor"));
        JUnitProject.write(
                folder.resolve("first"), Map.of("test/ProgramsTest.java", tests("ProgramsTest", Stream.of("monitor"))));
        assertContains(
                assay.setUp("new-lab", "demo", "--from", "first", "--dir", "pack")
                        .out(),
                "needs the threads runtime");
        Path manifest = folder.resolve("pack/labs/demo/lab.json");
        Files.writeString(
                manifest,
                Files.readString(manifest)
                        .replace("\"schedules\": 200", "\"schedules\": 3")
                        .replace("1000000000", "400000000"));
        imported =
                assay.setUp("new-lab", "demo", "--from", "project", "--dir", "pack", "--hidden", "Secret*", "--update");
        assertEquals(0, imported.exitCode(), imported.out() + imported.err());
        // This grade runs the correct programs too, so the import above needs only a few schedules.
        Files.writeString(manifest, Files.readString(manifest).replace("\"schedules\": 3,", "\"schedules\": 30,"));
        Program.Result graded = assay.run("grade", "demo", "student", "--labs", "pack", "--out", "out");
        assertEquals(0, graded.exitCode(), graded.out() + graded.err());
        JsonParser.parseString(Files.readString(folder.resolve("out/score.json")))
                .getAsJsonObject()
                .getAsJsonArray("tests")
                .forEach(
                        test -> RESULTS.put(test.getAsJsonObject().get("title").getAsString(), test.getAsJsonObject()));
    }

    private static List<Case> generated() {
        RaceFreePrograms programs = new RaceFreePrograms(Long.getLong("assay.fuzz.seed", 1));
        return IntStream.range(0, Integer.getInteger("assay.fuzz.cases", 10))
                .mapToObj(number -> new Case("random" + number, "-", programs.next()))
                .toList();
    }

    private static String tests(String type, Stream<String> names) {
        return names.map(name ->
                        "@Test @DisplayName(\"%s\") @Timeout(20) void %s() { Assertions.assertEquals(2, Assertions.assertTimeoutPreemptively(java.time.Duration.ofSeconds(40), new Programs()::%2$s)); }"
                                .formatted(type.equals("SecretTest") ? "secret" : name, name))
                .collect(Collectors.joining("\n", "import org.junit.jupiter.api.*; class " + type + " {\n", "}"));
    }

    private static void write(String project, Predicate<Case> included) throws IOException {
        String methods = CASES.stream()
                .map(one -> "int %s() throws Exception { %s }"
                        .formatted(one.name(), included.test(one) ? one.body() : "return 2;"))
                .collect(Collectors.joining("\n"));
        JUnitProject.write(folder.resolve(project), Map.of("src/Programs.java", """
                import java.util.*; import java.util.concurrent.*; import java.util.concurrent.atomic.*;
                import java.util.concurrent.locks.*; import java.util.stream.*;
                class Programs {
                    interface Task { void run() throws Exception; }
                    static int shared; int n; volatile int v;
                    synchronized void add() { n++; }
                    static Thread start(Task task) {
                        return Thread.ofPlatform().start(() -> { try { task.run(); } catch (Exception e) { throw new IllegalStateException(e); } });
                    }
                    static void both(Task a, Task b) throws Exception { Thread x = start(a); Thread y = start(b); x.join(); y.join(); }
                    static Runnable unchecked(Task task) { return () -> { try { task.run(); } catch (Exception e) { throw new IllegalStateException(e); } }; }
                    static void check(boolean condition) { if (!condition) throw new AssertionError(); }
                    static void fails(Class<?> type, Task task) { try { task.run(); } catch (Exception e) { check(e.getClass() == type); return; } check(false); }
                """ + methods + "}"));
    }

    static List<Case> cases() {
        return CASES;
    }

    private static String field(String test, String name) {
        return RESULTS.get(test).get(name).getAsString();
    }

    private static void assertContains(String text, String... parts) {
        for (String part : parts) {
            assertTrue(text.contains(part), "no \"" + part + "\" in:\n" + text);
        }
    }

    @Test
    void theImportChoosesThreadsAndFindsNoRace() {
        assertContains(imported.out(), "Threads are simulated");
        assertFalse(imported.out().contains("Warning"), imported.out());
    }

    @ParameterizedTest
    @MethodSource("cases")
    void eachProgramGetsItsOwnVerdict(Case one) {
        assertEquals(
                one.rule().replace('+', '-'),
                field(one.name(), "status").equals("passed") ? "-" : field(one.name(), "rule"),
                RESULTS.get(one.name()).toString());
    }

    @Test
    void failuresNameThreadsLinesAndLocksUnlessTheTestIsHidden() {
        assertContains(
                field("unlocked", "message"),
                "Programs.n",
                "in add (Programs.java:6), holding lock 1 (Programs)",
                "holding no exclusive lock");
        assertContains(
                field("lockOrder", "message"),
                "(ReentrantLock)",
                "Thread-0 waits for lock",
                "Thread-1 took it in lockOrder");
        assertContains(field("lostSignal", "message"), "in both (Programs.java:", "called from ProgramsTest.java:");
        assertEquals("DATA_RACE", field("secret", "rule"));
        assertFalse(
                RESULTS.get("secret").toString().matches(".*(Thread-|Programs\\.n).*"),
                RESULTS.get("secret").toString());
    }

    @Test
    void aFieldUpdaterInATestIsSynchronization() throws IOException {
        assertEquals("passed", field("updater", "status"));
        assertFalse(Files.readString(folder.resolve("pack/labs/demo/lab.json")).contains("racyTests"));
    }

    @Test
    void aFailureIsNotBlamedOnTheFastClock() {
        assertContains(field("lostUpdateInTime", "message"), "expected: <2> but was: <1>");
    }

    @Test
    void aRefusalDoesNotClaimThatThereIsOnlyOneThread() throws IOException {
        String score = Files.readString(folder.resolve("out/score.json"));
        assertContains(score, "does not support scoped values");
        assertFalse(score.contains("only one thread"), score);
    }

    @Test
    void aWaitBesideATimerNamesItsLine() {
        assertContains(
                field("stuckBesideTimer", "message"),
                "main waits for CountDownLatch.await to return in stuckBesideTimer (Programs.java:");
        assertFalse(field("stuckBesideTimer", "message").contains("infinite loop"));
    }

    @Test
    void aWaitBesideATimerEndsAndNamesItsLineWithoutATimeout() {
        assertEquals("FUEL", field("untimed", "rule"), RESULTS.get("untimed").toString());
        assertContains(
                field("untimed", "message"),
                "main waits for CountDownLatch.await to return in stuckBesideTimer (Programs.java:");
        assertFalse(field("untimed", "message").contains("infinite loop"));
    }

    @Test
    void theRunReportCountsTheSchedulesOfAPassedTest() throws IOException {
        String id = field("monitor", "id");
        JsonObject examination = JsonParser.parseString(Files.readString(folder.resolve("out/run.json")))
                .getAsJsonObject()
                .getAsJsonArray("examinations")
                .get(0)
                .getAsJsonObject();
        assertEquals(
                List.of(30),
                examination.getAsJsonArray("tests").asList().stream()
                        .map(JsonElement::getAsJsonObject)
                        .filter(test -> test.get("id").getAsString().equals(id))
                        .map(test -> test.get("schedulesRun").getAsInt())
                        .toList());
    }

    @Test
    void timeoutsApplyToVirtualTime() {
        assertContains(field("slow", "message"), "allows 20000 ms");
        assertContains(field("slower", "message"), "allows 40000 ms");
    }

    @Test
    void failuresReplayAloneAndStressFindsThem() throws Exception {
        for (String name : List.of("lostUpdate", "streamRace", "lockOrder", "lostUpdateInTime")) {
            assertContains(
                    assay.run("replay", "out/" + field(name, "trace"), "student", "--labs", "pack", "--steps")
                            .out(),
                    "REPRODUCED",
                    "[Programs.java:");
        }
        assertContains(
                assay.run("replay", "out/" + field("lostUpdate", "trace"), "project", "--labs", "pack")
                        .out(),
                "FIXED");
        assertContains(
                assay.run("stress", "demo", "buggy", "--labs", "pack", "--runs", "1")
                        .out(),
                "Run 1 found this failure");
    }

    @Test
    void scoresDoNotDependOnTheCompilerOrCollector() throws Exception {
        assay.run("grade", "demo", "buggy", "--labs", "pack", "--out", "one");
        assay.runIn(
                List.of("-Dassay.child.flags=-XX:TieredStopAtLevel=4 -XX:-UseSerialGC -XX:+UseParallelGC"),
                "grade",
                "demo",
                "buggy",
                "--labs",
                "pack",
                "--out",
                "two");
        assertEquals(
                Files.readString(folder.resolve("one/score.json")), Files.readString(folder.resolve("two/score.json")));
    }

    @Test
    void aSolutionWithARaceTurnsRacesIntoAdvice() throws Exception {
        write("racy", one -> one.name().equals("unlocked"));
        JUnitProject.write(
                folder.resolve("racy"), Map.of("test/OneTest.java", tests("OneTest", Stream.of("unlocked"))));
        assertContains(
                assay.setUp("new-lab", "racy", "--from", "racy", "--dir", "racy-pack")
                        .out(),
                "races cost students no points");
        assertContains(
                assay.run("grade", "racy", "racy", "--labs", "racy-pack").out(),
                "100 / 100",
                "has a data race",
                "Programs.n");
    }
}
