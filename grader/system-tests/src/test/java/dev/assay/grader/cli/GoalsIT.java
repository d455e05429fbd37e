package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.google.gson.JsonParser;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.GradeRequest;
import dev.assay.grader.core.Grader;
import dev.assay.grader.core.TestChoice;
import dev.assay.grader.core.pack.PackBuild;
import dev.assay.grader.core.score.Audience;
import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import dev.assay.grader.input.lab.LabPack;
import dev.assay.grader.publish.ProgramFiles;
import dev.assay.grader.reports.ScoreJson;
import dev.assay.grader.reports.html.HtmlReport;
import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a student's tests earn in a lab with goals. One grader serves all cases. */
class GoalsIT {
    private static final String PROGRAM = """
        public class Sign {
            public static int of(int n) {
                // BEGIN SOLUTION
                if (n == 0) {
                    return 0;
                }
                return n > 0 ? 1 : -1;
                // END SOLUTION
            }
        }
        """;
    private static final String INSTRUCTORS = """
        @Test void zero() { assertEquals(0, Sign.of(0)); }
        @Test void others() { assertEquals(1, Sign.of(5)); assertEquals(-1, Sign.of(-5)); }
        """;
    private static final String PACK = """
        //// labs/sign/lab.json
        {"schema": "assay/lab/v1", "kind": "junit", "id": "sign", "title": "Sign", "version": "1",
         "classes": ["Sign"], "fuelPerTest": 1000000, "parts": [{"id": "A", "title": "Sign"}],
         "studentTests": [
           {"id": "T1", "kind": "bugs", "bugs": ["ZeroIsOne", "NeverNegative"], "proportional": true, "points": 40},
           {"id": "T2", "kind": "branch-coverage", "proportional": true, "points": 20}],
         "tests": [
           {"id": "A1", "part": "A", "title": "zero", "visibility": "hidden", "points": 20, "method": "SignTest#zero"},
           {"id": "A2", "part": "A", "title": "others", "visibility": "hidden", "points": 20, "method": "SignTest#others"}]}
        //// solutions/sign/flawed/ZeroIsOne.edit
        Takes zero for positive.
        caught by: A1
        === Sign.java
        <<<<
        return 0;
        ====
        return 1;
        >>>>
        //// solutions/sign/flawed/NeverNegative.edit
        Loses the sign.
        caught by: T1
        === Sign.java
        <<<<
        : -1
        ====
        : 1
        >>>>
        """;

    @TempDir
    static Path folder;

    private static Lab lab;
    private static Grader grader;

    @BeforeAll
    static void build() throws IOException {
        Path pack = JUnitProject.write(folder.resolve("pack"), JUnitProject.files(PACK));
        JUnitProject.write(
                pack,
                Map.of(
                        "solutions/sign/reference/src/main/java/Sign.java",
                        PROGRAM,
                        "labs/sign/src/hidden/java/SignTest.java",
                        testClass(INSTRUCTORS)));
        Installation program = Installation.fromSystemProperties();
        LabPack labs = LabPack.in(pack).orElseThrow();
        try (Compiler compiler = PreparedCache.compiler()) {
            new PackBuild(program, compiler, _ -> {}).update(labs);
        }
        lab = new LabFolders(List.of(labs.built())).lab("sign");
        grader = PreparedCache.grader(program);
    }

    @AfterAll
    static void close() {
        grader.close();
    }

    private static String testClass(String methods) {
        return "import static org.junit.jupiter.api.Assertions.*;\nimport org.junit.jupiter.api.Test;\nclass SignTest {\n"
                + methods + "}\n";
    }

    private static String submission(String methods) throws IOException {
        Path project = Files.createTempDirectory(folder, "submission");
        JUnitProject.write(project, Map.of("src/main/java/Sign.java", PROGRAM));
        if (!methods.isEmpty()) {
            JUnitProject.write(project, Map.of("src/test/java/SignTest.java", testClass(methods)));
        }
        return project.toString();
    }

    private static Grader.Graded.Verdict verdict(Grader.Graded graded) {
        return assertInstanceOf(Grader.Graded.Verdict.class, graded, graded::toString);
    }

    private static Grader.Graded.Verdict grade(String methods) throws Exception {
        return verdict(grader.grade(lab, submission(methods), Grader.Watcher.NOBODY));
    }

    private static List<Integer> scores(Scorecard card) {
        return card.tests().stream().map(Scorecard.TestScore::score).toList();
    }

    @Test
    @FreshProcesses
    void theInstructorsTestsEarnEveryGoalAndTheSameBytesTwice() throws Exception {
        Scorecard card = grade(INSTRUCTORS).card();

        assertEquals(100_00, card.score(), card::toString);
        assertArrayEquals(
                ScoreJson.bytes(card), ScoreJson.bytes(grade(INSTRUCTORS).card()));
        assertFalse(Audience.STUDENT.of(card, lab.manifest()).toString().contains("ZeroIsOne"));
        assertTrue(Audience.STUDENT_FULL.of(card, lab.manifest()).toString().contains("ZeroIsOne is caught by"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "@Test void doesNotCompile() { Sign.of(); }", """
        @Test void empty() {}
        @Test void alwaysFails() { Sign.of(0); Sign.of(-1); fail(); }
        @Test void loops() { while (Sign.of(0) == 0) {} }
        """})
    void uselessTestsEarnNothingAndCostNothingElse(String methods) throws Exception {
        assertEquals(List.of(20_00, 20_00, 0, 0), scores(grade(methods).card()));
    }

    @Test
    void anInvalidTestIsDroppedAloneAndCheckGivesTheSameCoverage() throws Exception {
        String methods = """
            @Test void zero() { assertEquals(0, Sign.of(0)); }
            @Test void wrong() { assertEquals(7, Sign.of(-5)); }
            @Test void forbidden() { new java.io.File("x").exists(); }
            """;
        Grader.Graded.Verdict graded = grade(methods);
        Scorecard card = graded.card();
        var check = new GradeRequest.Check(lab, TestChoice.ALL, Optional.empty(), false, Optional.empty());
        Scorecard checked = verdict(grader.grade(check, submission(methods), Grader.Watcher.NOBODY))
                .card();

        assertEquals(List.of(20_00, 20_00, 20_00, 5_00), scores(card));
        String told = Audience.STUDENT
                .of(card, lab.manifest())
                .tests()
                .get(2)
                .message()
                .orElseThrow();
        assertTrue(told.contains("SignTest.wrong fails on a correct solution.") && !told.contains("-1"), told);
        assertEquals(card.tests().getLast().message(), checked.tests().getLast().message());
        assertEquals(
                "src/test/java/SignTest.java", checked.diagnostics().getFirst().file());
        assertEquals(card.missedLines(), ScoreJson.read(ScoreJson.bytes(card)).missedLines());
        String page = new String(HtmlReport.bytes(card, graded.sources(), Map.of()), StandardCharsets.UTF_8);
        assertTrue(page.contains("1 of 2 branches") && page.contains("not run"));
    }

    @Test
    @Tag("nightly")
    @EnabledOnOs(OS.LINUX)
    void goalsAreEarnedInTheGradescopePackage() throws Exception {
        Program.Result published = new Program(folder)
                .run("publish", "gradescope", "sign", "--labs", "pack", "--out", ".", "--no-self-test");
        assertEquals(0, published.exitCode(), published.err());
        // Student code may run as another user, who has to get here.
        Files.setPosixFilePermissions(folder, PosixFilePermissions.fromString("rwxr-xr-x"));
        Path root = JUnitProject.write(
                folder.resolve("autograder"),
                Map.of(
                        "submission/Sign.java",
                        PROGRAM,
                        "submission/SignTest.java",
                        testClass(INSTRUCTORS),
                        "submission_metadata.json",
                        "{\"id\": 1, \"created_at\": \"2026-10-01T10:00:00.000000-07:00\", \"users\": []}"));
        Path log = Files.createDirectory(root.resolve("results")).resolve("log");
        ProcessBuilder platform = new ProcessBuilder(
                        "sh",
                        "-c",
                        "unzip -q ../gradescope-sign.zip -d source && source/setup.sh && source/run_autograder")
                .directory(root.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        platform.environment().keySet().retainAll(List.of("PATH"));
        platform.environment().put("AUTOGRADER_ROOT", root.toString());

        assertEquals(0, Await.exit(platform.start()), Files.readString(log));

        String results = Files.readString(root.resolve("results/results.json"));
        assertEquals(
                100,
                JsonParser.parseString(results).getAsJsonObject().get("score").getAsDouble(),
                results);
        assertFalse(results.contains("ZeroIsOne"), results);
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void modelTestsThatStudentsCouldNotSubmitFailTheImport() throws Exception {
        JUnitProject.write(
                folder.resolve("property"),
                Map.of(
                        "src/main/java/Sign.java",
                        PROGRAM.replaceAll("//.*", ""),
                        "src/test/java/SignTest.java",
                        "class SignTest { @net.jqwik.api.Example boolean zero() { return Sign.of(0) == 0; } }"));

        Program.Result result = new Program(folder)
                .run(
                        "new-lab",
                        "refused",
                        "--from",
                        "property",
                        "--dir",
                        "other",
                        "--supplied",
                        "**",
                        "--runtime",
                        "standard");

        assertEquals(1, result.exitCode(), result.err());
        assertTrue(result.err().replaceAll("\\s+", " ").contains("They use jqwik"), result.err());
        assertFalse(Files.exists(folder.resolve("other/labs/refused/lab.json")));
    }

    @Test
    void studentsGetNeitherTheSolutionsNorTheNamesOfTheBugs() throws IOException {
        Bundle bundle = new Bundle();
        new ProgramFiles(bundle, "").addPublic(Installation.fromSystemProperties(), lab);

        assertEquals(
                List.of("labs/sign/contract.jar", "labs/sign/lab.json", "labs/sign/public.jar"),
                bundle.items().keySet().stream().sorted().toList());
        assertFalse(new String(bundle.items().get("labs/sign/lab.json").bytes(), StandardCharsets.UTF_8)
                .contains("ZeroIsOne"));
    }
}
