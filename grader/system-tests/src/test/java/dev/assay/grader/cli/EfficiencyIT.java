package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.Measurement;
import dev.assay.grader.core.score.Scorecard.TestScore;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports a project with efficiency assertions, and grades fast and slow code with it. */
@FreshProcesses
class EfficiencyIT {
    private static final Map<String, String> EXPECTED_RULES = new TreeMap<>();

    @TempDir
    static Path folder;

    private static Map<String, TestScore> results;
    private static String page;

    @BeforeAll
    static void importAndGrade() throws Exception {
        Map<String, String> files =
                JUnitProject.files(Files.readString(JUnitProject.RESOURCES.resolve("efficiency-project.txt")));
        StringBuilder solution = new StringBuilder();
        StringBuilder code = new StringBuilder();
        StringBuilder tests = new StringBuilder();
        for (String line : files.remove("cases").lines().toList()) {
            String[] parts = line.split(" \\| ", 3);
            solution.append("void %s(int i) { calls++; }\n".formatted(parts[0]));
            code.append("void %s(int i) { %s }\n".formatted(parts[0], parts[2]));
            tests.append("@Test void %1$s() { constant(Cases::%1$s); }\n".formatted(parts[0]));
            EXPECTED_RULES.put(parts[0], parts[1]);
        }
        String cases = files.remove("Cases.java");
        files.put("src/main/java/Cases.java", cases.replace("// methods", solution));
        files.put("submission/Cases.java", cases.replace("// methods", code));
        files.put("empty/src/main/java/Pile.java", files.get("src/main/java/Pile.java"));
        files.computeIfPresent("src/test/java/CasesTest.java", (_, text) -> text.replace("// methods", tests));
        for (var file : files.entrySet()) {
            Path root = file.getKey().startsWith("src/") ? folder.resolve("project") : folder;
            JUnitProject.write(root, Map.ofEntries(file));
        }
        Files.copy(
                Installation.fromSystemProperties().home().resolve("junit/assay-efficiency.jar"),
                Files.createDirectories(folder.resolve("project/lib")).resolve("assay-efficiency.jar"));

        String notes = succeed("new-lab pile --from project --dir pack --hidden Hidden* --accept-weak-tests");
        assertFalse(notes.contains("Skipped") || notes.contains("assay-efficiency"), notes);
        results = grade("pack --audience student");
        page = Files.readString(folder.resolve("assay-out/report.html"));
    }

    @Test
    void onlyCodeThatGrowsTooFastFails() {
        assertVerdicts(results);
    }

    @Test
    void aFailureHasTheCountsTheLineAndAPlot() {
        TestScore test = results.get("failsWorstCase");
        assertEquals(Optional.of("Pile.java"), test.file());
        assertEquals(OptionalInt.of(9), test.line());
        Measurement counts = test.measurement().orElseThrow();
        assertEquals(16_384, counts.points().getLast().size());
        assertTrue(test.message()
                .orElseThrow()
                .contains(
                        "%,d for n = 16,384".formatted(counts.points().getLast().count())));
        assertTrue(results.get("loopsLater").measurement().orElseThrow().isStopped());
        assertFalse(results.get("searchesList").measurement().orElseThrow().isStopped());
        assertEquals(
                results.values().stream()
                        .filter(one -> one.measurement().isPresent())
                        .count(),
                page.split("<figure class=\"growth\">", -1).length - 1);
    }

    @Test
    void printingInAMeasuredOperationIsNamed() {
        String message = results.get("printsList").message().orElseThrow();

        assertTrue(message.contains("remove any debug output first. Your code prints at Cases.java:"), message);
        assertFalse(results.get("searchesList").message().orElseThrow().contains("debug output"));
    }

    @Test
    void retainedMemoryIsBlamedOnTheFieldThatHoldsIt() {
        String message = results.get("failsLoitering").message().orElseThrow();
        assertTrue(message.contains("The field Pile.items keeps 16,385 of"), message);
        message = results.get("failsStaticMemory").message().orElseThrow();
        assertTrue(message.contains("The field Pile.log keeps"), message);
    }

    @Test
    void bytesAreCountedAsInATextbook() {
        assertEquals(
                new Measurement.Point(129, 129 * 32),
                results.get("passesWithExactBytes")
                        .measurement()
                        .orElseThrow()
                        .points()
                        .getLast());
        String message = results.get("failsBytes").message().orElseThrow();
        assertTrue(message.contains("at most 31n + 64 bytes, which is 2,079 for n = 65, but it is 2,080"), message);
        assertTrue(message.contains("The field Pile.Link.next keeps"), message);
    }

    @Test
    void studentsSeeTheCountsOfAPassingTestOnlyIfItIsPublic() {
        assertEquals(
                12,
                results.get("passesMemory").measurement().orElseThrow().points().size());
        assertEquals(Optional.empty(), results.get("passesInSecret").measurement());
    }

    @Test
    void theCountsExplainAStackOverflow() {
        String message = results.get("failsBeforeOverflow").message().orElseThrow();
        assertTrue(message.contains("must be O(log n)") && message.contains("recursed too deeply"), message);
    }

    @Test
    void aHiddenTestShowsNeitherCountsNorLine() {
        TestScore test = results.get("failsInSecret");
        assertEquals(
                Optional.of("The work of the most expensive operation grows faster than this test allows."),
                test.message());
        assertEquals(Optional.empty(), test.measurement());
        assertEquals(Optional.empty(), test.file());
    }

    @Test
    void theImportRefusesWhatMeasuresNothingAndWhatTheSolutionFails() throws Exception {
        String refusal = fail("new-lab empty --from empty --dir none");
        assertTrue(refusal.contains("fails 4 of 5 tests"), refusal);
        assertTrue(refusal.contains("measured no operation") && refusal.contains("nothing was counted"), refusal);
        assertTrue(refusal.contains("must be O(1)") && !refusal.contains("standard"), refusal);
    }

    @Test
    @Tag("nightly")
    void theStandardRuntimeGivesNoGrade() throws Exception {
        Assumptions.assumeTrue(
                Examiner.on(Installation.fromSystemProperties(), _ -> {}).confinesStandardRuntime(),
                "there is no sandbox");
        String refusal = fail("new-lab empty --from empty --dir none --runtime standard --skip-failing");
        assertTrue(refusal.contains("counts no instructions"), refusal);

        String error = fail("grade pile submission --out unmeasured --labs " + packFor("standard"));
        assertTrue(error.contains("lab.json") && error.contains("counts no instructions"), error);
        assertFalse(Files.exists(folder.resolve("unmeasured/score.json")));
    }

    @Test
    @Tag("nightly")
    void theThreadsRuntimeGivesTheSameVerdicts() throws Exception {
        assertVerdicts(grade(packFor("threads")));
    }

    @Test
    void aSubmissionCannotCallTheAssertions() throws Exception {
        String pile = Files.readString(folder.resolve("submission/Pile.java"))
                .replace("int size() {", "int size() { dev.assay.efficiency.Efficiency.assertMemory(null, null);");
        JUnitProject.write(folder.resolve("caller"), Map.of("Pile.java", pile));
        String output = fail("grade pile caller --labs pack --out called");
        assertTrue(output.contains("Pile.java:15") && output.contains("dev.assay.efficiency"), output);
    }

    @Test
    void theStudentsProjectHasTheJar() throws Exception {
        succeed("publish students pile --labs pack --out student");
        assertTrue(Files.readString(folder.resolve("student/pile/pom.xml"))
                .contains("${project.basedir}/.assay/junit/assay-efficiency.jar"));
        assertTrue(Files.exists(folder.resolve("student/pile/.assay/junit/assay-efficiency.jar")));
    }

    private static void assertVerdicts(Map<String, TestScore> tests) {
        assertEquals(EXPECTED_RULES.size() + 15, tests.size());
        assertAll(tests.values().stream()
                .map(test -> () -> assertEquals(
                        EXPECTED_RULES.getOrDefault(
                                test.title(), test.title().startsWith("fails") ? Measurement.RULE : "-"),
                        test.rule().orElse("-"),
                        test::toString)));
    }

    /** A copy of the pack whose lab.json was edited after the import. */
    private static String packFor(String runtime) throws Exception {
        try (var files = Files.walk(folder.resolve("pack"))) {
            for (Path file : files.toList()) {
                Files.copy(
                        file,
                        folder.resolve(runtime).resolve(folder.resolve("pack").relativize(file)));
            }
        }
        Path manifest = folder.resolve(runtime).resolve("labs/pile/lab.json");
        String old = Files.readString(manifest);
        String edited = old.replaceFirst("\\s*\"runtime\": \"\\w+\",", "")
                .replaceFirst("\\{", "{\"runtime\": \"%s\",".formatted(runtime));
        Files.writeString(manifest, edited);
        return runtime;
    }

    private static Map<String, TestScore> grade(String packAndOptions) throws Exception {
        succeed("grade pile submission --labs " + packAndOptions);
        return ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json"))).tests().stream()
                .collect(Collectors.toMap(TestScore::title, test -> test));
    }

    private static String succeed(String command) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" "));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    private static String fail(String command) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" "));
        assertNotEquals(0, result.exitCode(), result.out());
        return result.out() + result.err();
    }
}
