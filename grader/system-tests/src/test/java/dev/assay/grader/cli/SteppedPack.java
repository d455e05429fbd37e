package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.stream.Stream;

/** A pack with the lab {@code tally}, whose three steps are adding, a limit that extends it, and doubling. */
final class SteppedPack {
    static final String MANIFEST = "labs/tally/lab.json";
    static final String COUNTER = "solutions/tally/reference/src/main/java/tally/Counter.java";
    static final String EDIT = "solutions/tally/steps/1.edit";
    static final String BUG = "solutions/tally/flawed/LargeTotal.edit";

    private static final String TESTS = """
            package course.tally.%s;
            import course.tally.Tally;
            import course.tally.TallySolution;
            import dev.assay.exam.*;
            import org.junit.jupiter.api.Test;
            @Part(id = "%s", title = "Tests")
            final class %s {
                private static void expect(long expected, long actual) {
                    Require.that("total", expected == actual, "The total is wrong.", "Expected " + expected + ".");
                }
                private static long doubled(Tally tally, int number) {
                    tally.add(number);
                    return tally.doubled();
                }
            %s}
            """;

    private static final Map<String, String> FILES = Map.of(
            MANIFEST,
            """
            { "schema": "assay/lab/v1", "id": "tally", "title": "Tally", "version": "1", "contract": "course.tally",
              "studentPackage": "tally", "entry": "tally.Counter", "solution": "course.tally.TallySolution",
              "skeletonFloor": 0, "fuelPerTest": 1000000,
              "steps": [
                { "id": "1", "title": "Add", "methods": ["Counter.add"], "tests": ["P1"], "stress": ["X2"] },
                { "id": "2", "title": "Limit", "methods": ["Counter.add"], "tests": ["P2"], "parts": ["A"] },
                { "id": "3", "title": "Double", "methods": ["Counter.doubled"], "tests": ["P3"], "stress": ["X1"] } ],
              "parts": [{ "id": "A", "title": "Tests", "points": 100 }] }
            """,
            "labs/tally/src/main/java/course/tally/Tally.java",
            "package course.tally; public interface Tally { long add(int number); long doubled(); }",
            "labs/tally/src/main/java/course/tally/TallySolution.java",
            "package course.tally; @dev.assay.kit.Entry(\"tally.Counter\") public interface TallySolution { Tally tally(); }",
            "labs/tally/src/test/java/course/tally/open/TallyTest.java",
            TESTS.formatted("open", "P", "TallyTest", """
                    @Test @Check(id = "P1", title = "Adds") void adds(TallySolution s) { expect(3, s.tally().add(3)); }
                    @Test @Check(id = "P2", title = "Stops") void stops(TallySolution s) { expect(1000, s.tally().add(1001)); }
                    @Test @Check(id = "P3", title = "Doubles") void doubles(TallySolution s) { expect(6, doubled(s.tally(), 3)); }
                    """),
            "labs/tally/src/test/java/course/tally/stress/Search.java",
            TESTS.formatted("stress", "STRESS", "Search", """
                    @Test @Check(id = "X1", title = "Doubles any number") void doubles(TallySolution s) {
                        expect(1998, doubled(s.tally(), 999));
                    }
                    @Test @Check(id = "X2", title = "Adds any number") void adds(TallySolution s, Schedules all) {
                        all.forEach(one -> {
                            int number = one.stream("number").nextInt(1000);
                            expect(number, s.tally().add(number));
                        });
                    }
                    """),
            "labs/tally/src/hidden/java/course/tally/hidden/Graded.java",
            TESTS.formatted("hidden", "A", "Graded", """
                    @Test @Check(id = "A1", title = "Adds", points = 100, schedules = 300)
                    void adds(TallySolution s, Schedules all) {
                        all.forEach(one -> {
                            int number = one.stream("number").nextInt(1100);
                            expect(Math.min(number, 1000), s.tally().add(number));
                        });
                    }
                    """),
            COUNTER,
            """
            package tally;
            import course.tally.Tally;
            import course.tally.TallySolution;
            public final class Counter implements TallySolution, Tally {
                private long total;
                public Tally tally() {
                    return new Counter();
                }
                public long add(int number) {
                    // BEGIN SOLUTION
                    total += number;
                    total = Math.min(total, 1000);
                    return total;
                    // END SOLUTION
                }
                public long doubled() {
                    // BEGIN SOLUTION
                    return 2 * total;
                    // END SOLUTION
                }
            }
            """,
            EDIT,
            "Has no limit yet.\n\n=== tally/Counter.java\n<<<<\n        total = Math.min(total, 1000);\n====\n>>>>\n",
            BUG,
            """
            Loses one of a large number.
            caught by: A1

            === tally/Counter.java
            <<<<
            total += number;
            ====
            total += number / 50 == 19 ? number - 1 : number;
            >>>>
            """,
            "handouts/tally.md",
            "# Tally\n<!-- step: 1, Tally -->\n\n<!-- step: 2, Tally -->\n\n<!-- step: 3, Tally, TallySolution -->\n");

    private final Path root;

    SteppedPack(Path folder) throws IOException, InterruptedException {
        root = folder.resolve("pack");
        Program.Result created = new Program(folder).run("new-lab", "tally", "--dir", "pack");
        assertEquals(0, created.exitCode(), created.err());
        try (Stream<Path> files = Files.walk(root)) {
            for (Path file : files.filter(path -> path.toString().matches(".*\\.(java|edit)"))
                    .toList()) {
                Files.delete(file);
            }
        }
        JUnitProject.write(root, FILES);
    }

    Path file(String path) {
        return root.resolve(path);
    }

    /** Replaces a text that the file must contain. */
    void replace(String path, String old, String replacement) throws IOException {
        String text = Files.readString(file(path));
        assertTrue(text.contains(old), text);
        Files.writeString(file(path), text.replace(old, replacement));
    }
}
