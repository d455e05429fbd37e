package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Grades the submission in {@code junit-runtimes.txt} in each runtime. */
class JUnitRuntimesIT {
    @TempDir
    Path folder;

    @ParameterizedTest
    @ValueSource(strings = {"deterministic", "threads", "standard"})
    void codeFailsForWhatItDoesAndAtItsDeclaredTimeouts(String runtime) throws Exception {
        Assumptions.assumeTrue(
                !runtime.equals("standard")
                        || Examiner.on(Installation.fromSystemProperties(), _ -> {})
                                .confinesStandardRuntime(),
                "there is no sandbox");
        Map<String, String> submission =
                JUnitProject.files(Files.readString(JUnitProject.RESOURCES.resolve("junit-runtimes.txt")));
        StringBuilder solution = new StringBuilder("class Cases {\n");
        StringBuilder code = new StringBuilder("class Cases {\n");
        StringBuilder tests = new StringBuilder("class CasesTest {\n");
        Map<String, String> expected = new TreeMap<>();
        for (String line : submission.remove("cases").lines().toList()) {
            String[] parts = line.split(" \\| ", 3);
            solution.append("static void %s() throws Exception { return; }\n".formatted(parts[0]));
            code.append("static void %s() throws Exception { %s }\n".formatted(parts[0], parts[2]));
            tests.append(
                    "@org.junit.jupiter.api.Test void %1$s() throws Exception { Cases.%1$s(); }\n".formatted(parts[0]));
            expected.put(parts[0], parts[1]);
        }
        // With threads, a timeout does not extend the budget.
        expected.put("keepsLongTimeout", runtime.equals("threads") ? "FUEL" : "-");
        expected.put(
                "waitsBesideTimer",
                Map.of("deterministic", "FORBIDDEN", "threads", "assertion", "standard", "CPU_TIME")
                        .get(runtime));
        if (runtime.equals("standard")) {
            expected.put("logsToFile", "-");
        }
        // On a real JVM, this copying takes about as long as the allowance that every timeout gets.
        if (runtime.equals("standard")) {
            submission.computeIfPresent("Work.java", (_, text) -> text.replace("n > 88_000; n--", "n > 0;"));
        }
        submission.put("Cases.java", code + "}");
        Map<String, String> project = new TreeMap<>(Map.of(
                "src/main/java/Cases.java",
                solution + "}",
                "src/main/java/Work.java",
                "class Work { static String read() { return new java.util.Scanner(System.in).next(); } static void drain() { return; } static void await() throws Exception { return; } static void endless() { return; } static void heavy() { return; } static void sleep() throws Exception { return; } }",
                "src/test/java/CasesTest.java",
                tests + "}",
                "src/test/resources/junit-platform.properties",
                "junit.jupiter.execution.timeout.testtemplate.method.default = 10 ms"));
        for (String path : List.copyOf(submission.keySet())) {
            if (path.startsWith("test/")) {
                project.put(path.replace("test/", "src/test/java/"), submission.remove(path));
            }
        }
        JUnitProject.write(folder.resolve("submission"), submission);
        JUnitProject.write(folder.resolve("project"), project);
        String notes = run("new-lab cases --from project --dir pack --accept-weak-tests --runtime " + runtime);

        run("grade cases submission --labs pack --audience instructor");

        Scorecard card = ScoreJson.read(Files.readAllBytes(folder.resolve("assay-out/score.json")));
        Map<String, Scorecard.TestScore> results =
                card.tests().stream().collect(Collectors.toMap(Scorecard.TestScore::title, test -> test));
        assertEquals(expected.size() + 18, results.size());
        assertAll(results.values().stream().map(test -> () -> {
            if (test.title().contains("exceeds")) {
                assertTrue(test.hasFailed() && test.message().orElseThrow().contains(" 10 ms"), test::toString);
            } else {
                assertEquals(
                        expected.getOrDefault(test.title(), "-"), test.rule().orElse("-"), test::toString);
            }
        }));
        assertTrue(results.get("windowOpened").message().orElseThrow().contains("Model.java:18"));
        assertTrue(card.refusals().stream().anyMatch(use -> use.message().endsWith("reserved for generated code")));
        if (runtime.equals("threads")) {
            assertTrue(results.get("waitsBesideTimer").message().orElseThrow().contains("in await (Work.java:"));
        }
        if (runtime.equals("standard")) {
            // The tests sleep, but the real time that they take is no count of instructions.
            assertFalse(Pattern.compile("\"fuelSpent\": ?[1-9]\\d{6}")
                    .matcher(Files.readString(folder.resolve("assay-out/run.json")))
                    .find());
        } else {
            assertTrue(notes.contains("80% of its timeout"), notes);
        }
    }

    private String run(String command) throws Exception {
        Program.Result result = new Program(folder).run(command.split(" "));
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }
}
