package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A lab outside of this repository, from its first word to a grade. */
class NewLabIT {
    /** Keeps the child from making a cache for a lab that is gone in a moment. */
    private static final List<String> NO_CACHE = List.of("-Dassay.child.flags=-Dassay.passing=yes");

    @TempDir
    Path folder;

    private String run(Map<String, String> environment, String... arguments) throws Exception {
        Program.Result result = new Program(folder, environment).runIn(NO_CACHE, arguments);
        assertEquals(0, result.exitCode(), result.out() + result.err());
        return result.out();
    }

    @Test
    void aLabThatHasJustBegunHoldsAndGrades() throws Exception {
        run(Map.of(), "new-lab", "two-clocks", "--dir", "pack");
        String proof = run(Map.of(), "verify", "two-clocks", "--labs", "pack");
        assertTrue(proof.contains("all checks passed") && proof.contains("2 of 2 solutions fail"), proof);
        Map<String, String> known = Map.of("ASSAY_LABS", folder.resolve("pack").toString());
        assertEquals(
                "two-clocks: lab.json is up to date\n", run(known, "verify", "two-clocks", "--write-manifest"));
        run(known, "grade", "two-clocks", "pack/solutions/two-clocks/reference", "--fail-under", "100");
    }
}
