package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Labs outside of this repository, from their templates to a grade. */
class NewLabIT {
    /** Keeps the child from making a cache for a lab that is gone in a moment. */
    private static final List<String> NO_CACHE = List.of("-Dassay.child.flags=-Dassay.passing=yes");

    @TempDir
    Path folder;

    /** Runs a command on the folder {@code pack}, and returns both output streams. */
    private String run(int exitCode, String command) throws Exception {
        String pack = command.startsWith("new-lab ") ? "" : " --labs pack";
        Program.Result result = new Program(folder).runIn(NO_CACHE, (command + pack).split(" "));
        assertEquals(exitCode, result.exitCode(), result.out() + result.err());
        return result.out() + result.err();
    }

    private void replace(String path, String old, String replacement) throws IOException {
        Path file = folder.resolve("pack").resolve(path);
        assertTrue(Files.readString(file).contains(old), old);
        Files.writeString(file, Files.readString(file).replace(old, replacement));
    }

    private static void assertContains(String output, String... parts) {
        for (String part : parts) {
            assertTrue(output.contains(part), "missing: " + part + "\n" + output);
        }
    }

    @Test
    void everyTemplateVerifiesAndGradesBesideALabThatDoesNotCompile() throws Exception {
        run(0, "new-lab broken --dir pack");
        run(0, "new-lab two-clocks --dir pack");
        run(0, "new-lab register --template cluster --dir pack");
        run(0, "new-lab wallet --template service --dir pack");
        replace("labs/broken/src/main/java/labs/broken/LogicalClock.java", "long tick", "Lng tick");

        String output = run(4, "verify broken two-clocks register wallet --strict");
        assertContains(output, "LogicalClock.java:13: cannot find symbol", "broken was not verified");
        assertEquals(3, output.split("all checks passed", -1).length - 1, output);
        assertFalse(output.contains("advice") || output.contains("warning") || output.contains("lab.json") || output.contains("skeletons/"), output);
        assertContains(Files.readString(folder.resolve("pack/handouts/wallet.md")), "The balance is 1000");

        run(0, "grade two-clocks pack/solutions/two-clocks/reference --fail-under 100");
    }

    @Test
    void aMistakeInTheLabShowsItsLineAndLeavesATrace() throws Exception {
        run(0, "new-lab register --template cluster --dir pack");
        replace("labs/register/src/test/java/labs/register/testbed/Registers.java", "Answer(op, value)", "Answer(op, disks.get(9).value())");
        replace("labs/register/src/hidden/java/labs/register/hidden/Copies.java", "system.cluster.bootAll()", "java.util.List.of().getFirst()");
        assertContains(run(1, "verify register --only reference"),
                "threw this at labs/register/testbed/Registers.java:", "stopped at labs/register/hidden/Copies.java:", "P2.json");
        assertContains(run(0, "replay pack/assay-out/verify/register/P2.json --steps"), "Write");
    }

    @Test
    void checkReportsStaleFilesAndLeavesThemAlone() throws Exception {
        run(0, "new-lab clock --dir pack");
        replace("labs/clock/src/hidden/java/labs/clock/hidden/BeforeAndAfter.java", "schedules = 20", "schedules = 21");
        replace("solutions/clock/reference/src/main/java/clock/LamportClock.java", "// TODO Return", "// TODO Give");
        Path manifest = folder.resolve("pack/labs/clock/lab.json");
        String before = Files.readString(manifest);
        assertContains(
                run(1, "verify clock --check --only reference"),
                "but its annotation says \"21\"",
                "LamportClock.java differs");
        assertEquals(before, Files.readString(manifest));
    }

    @Test
    @Tag("nightly")
    void aPomThatAddsSomethingIsBuiltByMaven() throws Exception {
        run(0, "new-lab clock --dir pack");
        Files.move(folder.resolve("pack/labs/clock/src/main/java"), folder.resolve("pack/labs/clock/contract"));
        replace("labs/clock/pom.xml", "</project>", "<build><sourceDirectory>contract</sourceDirectory></build></project>");
        assertContains(run(0, "verify clock --write-manifest"), "with Maven", "clock: lab.json is up to date");
    }
}
