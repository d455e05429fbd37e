package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The commands around {@code class update}, with real grading. */
class UpdateIT {
    private static final String LAB = "key-value-server";

    /** The hidden tests with many schedules. Every part has others. */
    private static final String LONG_TESTS = "'A3', 'B5', 'C4', 'D4'";

    @TempDir
    private Path folder;

    private String run(int exitCode, String arguments) throws Exception {
        Program.Result result = new Program(folder).run(("class " + arguments).split(" ", -1));
        assertEquals(exitCode, result.exitCode(), result.out() + result.err());
        return result.out() + result.err();
    }

    private static void assertContains(String part, String text) {
        assertTrue(text.contains(part), text);
    }

    /** Writes the course file, and overrides that turn off these tests, which are in single quotes. */
    private void courseWithout(String tests) throws IOException {
        Files.writeString(folder.resolve("off.json"), """
                {"schema": "assay/overrides/v1", "lab": "%s", "off": [%s]}
                """.formatted(LAB, tests.replace('\'', '"')));
        Files.writeString(folder.resolve("course.json"), """
                {"schema": "assay/course/v1", "classList": "canvas.csv", "labs": {"%s":
                  {"submissions": "roster.csv", "rubric": "rubric.csv", "items": {"report": {"max": 12}},
                   "testPoints": 40, "maxPoints": 50, "overrides": "off.json"}}}
                """.formatted(LAB));
    }

    @Test
    void theAssignedFilesSufficeAndAWrongPackageIsRepaired() throws Exception {
        Path reference = Checkout.root().resolve("solutions/" + LAB + "/reference/src/main/java/keyvalue");
        String store = Files.readString(reference.resolve("VersionedStore.java"));
        JUnitProject.write(
                folder,
                Map.of(
                        "course.json",
                                "{'schema': 'assay/course/v1', 'labs': {'kv': {'lab': '%s', 'steps': ['A'], 'submissions': 'in'}}}"
                                        .formatted(LAB)
                                        .replace('\'', '"'),
                        "in/ada/store.txt", store,
                        "in/bo/VersionedStore.java", store.replace("package keyvalue", "package example")));
        assertContains("the upload is unusual (store.txt", run(1, "update --dry-run --verbose"));
        String first = run(1, "update");
        assertContains("declares VersionedStore in package example", first);
        assertFalse(first.contains("store.txt"), first);
        assertContains("store.txt was graded as keyvalue/VersionedStore.java", run(0, "explain ada"));
        assertContains("ada: 100 of 100", run(0, "explain ada"));

        JUnitProject.write(
                folder.resolve("repairs/kv/bo"),
                Map.of("code/src/main/java/VersionedStore.java", store, "repair.json", "{\"deduction\": 5}"));
        assertContains("bo has a first grade of 95", run(0, "update"));
        assertContains("-package example;", Files.readString(folder.resolve("feedback/kv/students/bo/feedback.txt")));
        Files.writeString(folder.resolve("repairs/kv/bo/repair.json"), "{\"deduction\": 6}");
        assertContains("no update has applied its latest edit", run(1, "export"));
        assertContains("bo's grade changes from 95 to 0", run(0, "undo 1"));
        run(2, "update --repair kv/nobody");
    }

    @Test
    void aTerm() throws Exception {
        courseWithout(LONG_TESTS);
        JUnitProject.write(
                folder,
                Map.of(
                        "broken/src/main/java/keyvalue/Solution.java",
                        Files.readString(
                                Checkout.root().resolve("skeletons/" + LAB + "/src/main/java/keyvalue/Solution.java")),
                        "roster.csv",
                        "student,path\nada,%s\nBo Lind,broken\n"
                                .formatted(Checkout.root().resolve("solutions/" + LAB + "/reference")),
                        "rubric.csv",
                        "student,report\nada,12\nbo,8\n",
                        "canvas.csv",
                        "Student,ID,SIS User ID,Key/value server (7)\nPoints Possible,,,50\nAda Quill,1,ada,\nBo Lind,2,bo,0\n"));
        run(2, "export");
        assertContains("ada  - -> 52", run(1, "update --dry-run --verbose"));
        assertFalse(Files.exists(folder.resolve("class.db")) || Files.exists(folder.resolve("feedback")));

        Matcher problem = Pattern.compile("problem: \\[id (\\w+)]").matcher(run(1, "update"));
        assertTrue(problem.find());
        assertContains(",ada\nBo Lind,2,bo\n", run(1, "export --into canvas.csv"));
        String export = run(1, "export --into canvas.csv --replace bo");
        assertContains(",ada,\nBo Lind,2,bo,8\n", export);
        assertContains("above the lab's maximum (1 case)", export);
        assertFalse(export.contains("{a}"), export);
        Path feedback = folder.resolve("feedback/" + LAB + "/students/ada/feedback.txt");
        assertContains("not available yet", Files.readString(feedback));
        run(0, "update --accept " + problem.group(1) + " --reason Bonus.");
        assertContains("52 of 50", Files.readString(feedback));
        assertContains("points for report: 12 -> 52 (rubric.csv, row 2)", run(0, "explain ada"));
        assertContains("not confirmed", run(2, "erase bo --reason Request."));

        assertContains("write 18/40 or 18/100", run(2, "correct bo --lab " + LAB + " --points 18 --reason Typo."));
        assertContains(
                "bo's grade changes from 8 to 28",
                run(0, "correct bo --lab " + LAB + " --points 50/100 --reason Typo."));
        assertContains("bo (Bo Lind)'s grade changes from 28 to 8", run(0, "undo 2"));

        courseWithout(LONG_TESTS + ", 'D3'");
        assertContains("have changed since grading", run(1, "export"));
        Process worker = new Program(folder).start(List.of(), "worker");
        try {
            assertContains("grading 2 submissions", run(0, "update --workers"));
        } finally {
            Await.exit(worker.destroyForcibly());
        }
        Files.delete(folder.resolve("course.json"));
        assertContains(LAB + ",52,", run(0, "export"));
    }
}
