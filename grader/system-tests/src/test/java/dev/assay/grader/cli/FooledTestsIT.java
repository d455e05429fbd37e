package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TrustedMethod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Imports assignments whose tests take the word of a method that students write. */
@Tag("slow")
class FooledTestsIT {
    private static final String SOLUTION = """
            import java.util.Arrays;
            class Work {
                static void sort(int[] a) { Arrays.sort(a); }
                static boolean isSorted(int[] a) { return a[0] <= a[1]; }
                static boolean isUnsorted(int[] a) { return a[0] > a[1]; }
                static boolean isEven(int n) { return n % 2 == 0; }
                static Half half(int n) { return new Half(n / 2); }
                static java.util.Optional<Half> maybeHalf(int n) { return java.util.Optional.of(half(n)); }
                static java.util.List<Half> halves(int n) { return java.util.List.of(half(n), half(n + 1)); }
                static java.util.Set<Half> halfSet(int n) { return new java.util.HashSet<>(halves(n)); }
                static Half[] halfArray(int n) { return halves(n).toArray(Half[]::new); }
                static int inversions(int[] a) { return a[0] > a[1] ? 1 : 0; }
                static void reverse(int[] a) { int first = a[0]; a[0] = a[1]; a[1] = first; }
                static Part part(int n) { return half(n); }
            }
            interface Part {}
            record Half(int value) implements Part {}
            """;
    private static final String MANIFEST = "pack/labs/work/lab.json";
    private static final String SORT = "int[] a = {2, 1}; Work.sort(a); ";
    private static final String SORTED = SORT + "assertTrue(Work.isSorted(a));";
    private static final String REJECTS = "assertFalse(Work.isSorted(new int[] {2, 1}));";

    @TempDir
    Path folder;

    @Test
    void anUpdateReplacesTheNeedsOfFooledTestsByTheRejectionWithTheLeastOtherWork() throws Exception {
        String[] tests = {SORTED, SORTED, SORTED, "assertEquals(2, Work.half(4).value());" + REJECTS, REJECTS};
        assertEquals(0, importTests(tests).exitCode());
        LabManifest lab = manifest();
        assertEquals(Map.of("A5", List.of("A1", "A2", "A3")), trust());
        List<LabManifest.Test> needing = lab.tests().reversed().stream()
                .map(test -> test.id().equals("A5") ? test : test.withNeeds(List.of("A5")))
                .toList();
        Files.writeString(
                folder.resolve(MANIFEST),
                lab.with(lab.junit().orElseThrow().trusting(List.of()))
                        .withTests(needing)
                        .json());

        Program.Result result = importTests(tests);

        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("A1 needed A5"), result.out());
        assertEquals(Map.of("A5", List.of("A3", "A2", "A1")), trust());
        assertEquals(
                List.of("A4"),
                manifest().tests().stream()
                        .filter(test -> !test.needs().isEmpty())
                        .map(LabManifest.Test::id)
                        .toList());
    }

    @Test
    void fooledHiddenTestsAlsoGetAHiddenRejectionWhichFollowsEdits() throws Exception {
        String rejects = "assertFalse(Work.isSorted(new int[] {9, 3}));";
        String hidden = tests(SORTED, SORTED, SORTED, SORTED, rejects).replace("WorkTest", "HiddenTest");
        JUnitProject.write(folder.resolve("project"), Map.of("src/test/java/HiddenTest.java", hidden));

        Program.Result result = importTests(REJECTS);

        assertEquals(0, result.exitCode(), result.out() + result.err());
        List<String> fooled = List.of("B1", "B2", "B3", "B4");
        assertEquals(Map.of("A1", fooled, "B5", fooled), trust());
        assertEquals(1, manifest().forStudents().trustedMethods().size());

        Files.writeString(
                folder.resolve("pack/labs/work/src/hidden/java/HiddenTest.java"),
                hidden.replace(rejects, "assertTrue(Work.isSorted(new int[] {3, 9}));" + rejects));
        JUnitProject.write(folder.resolve("cheat"), Map.of("Work.java", SOLUTION.replace("a[0] <= a[1]", "true")));
        Program.Result outdated =
                new Program(folder).run("grade", "work", "cheat", "--labs", "pack", "--audience", "instructor");
        assertTrue(outdated.err().contains("run `assay verify work`"), outdated.out() + outdated.err());
        assertEquals(
                0, new Program(folder).run("verify", "work", "--labs", "pack").exitCode());
        assertEquals(
                List.of("true", "false!"), manifest().trustedMethods().getLast().answers());
    }

    @Test
    void aRejectingTestThatNeedsUnrelatedWorkDoesNotCount() throws Exception {
        Program.Result result = importTests(SORTED, SORTED, SORTED, "assertEquals(2, Work.half(4).value());" + REJECTS);

        assertEquals(1, result.exitCode(), result.out());
        assertTrue(result.err().contains("assertFalse(Work.isSorted("), result.err());
    }

    @Test
    void objectsBehindAnotherTypeAreTrustedToo() throws Exception {
        Program.Result result = importTests(
                "assertEquals(java.util.Optional.of(new Half(2)), Work.maybeHalf(4));",
                "assertEquals(java.util.List.of(new Half(2), new Half(3)), Work.halves(5));",
                "assertEquals(new Half(2), Work.part(4));",
                "assertEquals(java.util.Set.copyOf(java.util.List.of(new Half(2), new Half(3))), Work.halfSet(5));",
                "assertArrayEquals(new Half[] {new Half(2), new Half(3)}, Work.halfArray(5));");

        assertEquals(1, result.exitCode(), result.out());
        assertTrue(result.err().contains("would earn 100 %"), result.err());
        assertTrue(result.err().contains("Half.equals always agrees"), result.err());
    }

    @Test
    void withoutSuchATestTheImportStopsAndPrintsOne() throws Exception {
        Map<String, String> remedies = Map.of(
                SORTED,
                "assertFalse(Work.isSorted(",
                SORT + "assertFalse(Work.isUnsorted(a));",
                "assertTrue(Work.isUnsorted(",
                "assertEquals(new Half(2), Work.half(4)); assertNotEquals(new Half(2), null);",
                "assertNotEquals(new Half(1), new Half(11));");
        for (Map.Entry<String, String> remedy : remedies.entrySet()) {
            Program.Result result = importTests(remedy.getKey());

            assertEquals(1, result.exitCode(), result.out());
            assertTrue(result.err().contains(remedy.getValue()), result.err());
            assertTrue(result.err().contains("--supplied Work.java"), result.err());
            assertFalse(Files.exists(folder.resolve("pack/labs/work")));
        }
    }

    @Test
    void aPredicateThatIsTheWorkItselfIsNoChecker() throws Exception {
        Program.Result result = importTests("assertTrue(Work.isEven(2));", "assertTrue(Work.isEven(4));", REJECTS);

        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertEquals(Map.of(), trust());
    }

    @Test
    void aCheckerThatCountsStopsTheImportUntilItIsAcceptedAndAgainOnlyForANewWeakness() throws Exception {
        String counts = SORT + "assertEquals(0, Work.inversions(a));";
        String real = "assertEquals(1, Work.inversions(new int[] {2, 1}));";
        Program.Result stopped = importTests(counts, counts, counts, real);
        assertEquals(1, stopped.exitCode(), stopped.out());
        assertTrue(stopped.err().contains("75 %") && stopped.err().contains("--accept-weak-tests"), stopped.err());
        assertEquals(
                0,
                importWith(List.of("--accept-weak-tests"), counts, counts, counts, real)
                        .exitCode());

        Program.Result updated = importTests(counts, counts, counts, real, counts);
        Program.Result weaker = importTests(counts, counts, counts, real, counts.replace("sort", "reverse"));

        assertEquals(0, updated.exitCode(), updated.out() + updated.err());
        assertTrue(updated.out().contains("Warning: A submission that computes nothing"), updated.out());
        assertEquals(1, weaker.exitCode(), weaker.out());
    }

    @Test
    void pointsForTheStartersGivenCodeDoNotCount() throws Exception {
        String starter = SOLUTION.replace("Arrays.sort(a);", "");
        JUnitProject.write(folder.resolve("starter"), Map.of("Work.java", starter));
        String given = "assertEquals(0, Work.inversions(new int[] {1, 2}));";

        Program.Result result =
                importWith(List.of("--starter", "starter"), given, given, given, SORT + "assertEquals(1, a[0]);");

        assertEquals(0, result.exitCode(), result.out() + result.err());
    }

    /** Imports or updates the lab with a test for each of these bodies. */
    private Program.Result importTests(String... bodies) throws Exception {
        return importWith(List.of(), bodies);
    }

    private Program.Result importWith(List<String> options, String... bodies) throws Exception {
        JUnitProject.write(
                folder.resolve("project"),
                Map.of("src/main/java/Work.java", SOLUTION, "src/test/java/WorkTest.java", tests(bodies)));
        List<String> command = new ArrayList<>(List.of("new-lab", "work", "--from", "project", "--dir", "pack"));
        command.addAll(options);
        if (Files.exists(folder.resolve(MANIFEST))) {
            command.add("--update");
        }
        return new Program(folder).run(command.toArray(String[]::new));
    }

    private static String tests(String... bodies) {
        StringBuilder source =
                new StringBuilder("import static org.junit.jupiter.api.Assertions.*; class WorkTest {\n");
        for (int i = 0; i < bodies.length; i++) {
            source.append("@org.junit.jupiter.api.Test void case%d() { %s }\n".formatted(i, bodies[i]));
        }
        return source + "}";
    }

    private LabManifest manifest() {
        return LabManifest.read(folder.resolve(MANIFEST));
    }

    /** By rejecting test, the tests that it guards. */
    private Map<String, List<String>> trust() {
        return manifest().trustedMethods().stream()
                .collect(Collectors.toMap(TrustedMethod::rejectingTest, TrustedMethod::tests));
    }
}
