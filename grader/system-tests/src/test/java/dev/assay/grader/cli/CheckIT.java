package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import dev.assay.testing.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;

/** {@code assay check} from end to end: what a student at work is told. */
@Execution(ExecutionMode.CONCURRENT)
class CheckIT {
    private static final String MAJORITY = "votes.size() > ctx.clusterSize() / 2";
    private static final String ALL = "votes.size() == ctx.clusterSize()";
    private static final long PATIENCE_MILLIS = 120_000;

    @TempDir
    Path folder;

    private Program assay;
    private StudentProject project;

    @BeforeEach
    void aGoodProject() throws IOException {
        assay = new Program(Files.createDirectory(folder.resolve("scratch")));
        project = StudentProject.in(Files.createDirectory(folder.resolve("project")));
    }

    private String path() {
        return project.folder().toString();
    }

    @Test
    void theReferencePassesAndItsLabIsKnown() throws Exception {
        Program.Result result = assay.run("check", path());
        assertEquals(0, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().matches("(?s)Raft leader election +19 of 19 passed\n.*"), result.out());
        assertTrue(result.out().contains("All 19 public tests passed."), result.out());
        assertTrue(result.out().contains("Watch your solution run"), result.out());
        assertFalse(Files.exists(folder.resolve("scratch/assay-out/score.json")), "a check is no grade");
    }

    @Test
    @FreshProcesses
    void aFailureIsToldWithItsRuleAndHintAndOfHiddenTestsThereIsNoWord() throws Exception {
        project.edited(MAJORITY, ALL);
        // As on Windows while a program has the file open.
        Files.createDirectories(folder.resolve("scratch/assay-out/traces/P14.json/in the way"));
        Program.Result result = assay.run("check", "raft-election", path());
        assertEquals(1, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("✗ P8  A majority of four servers is three\n    why   S0 must be a leader"), result.out());
        assertTrue(result.out().contains("hint  Become the leader as soon as"), result.out());
        assertFalse(result.out().contains("A1"), result.out());
        assertTrue(result.err().contains("could not replace traces/P14.json in assay-out"), result.err());
        assertTrue(result.out().contains("rerun assay replay assay-out/traces/P8.json "), result.out());
        assertFalse(Files.exists(folder.resolve("scratch/assay-out/traces/P1.json")), "it has passed");
        String page = Files.readString(folder.resolve("scratch/assay-out/check.html"));
        assertTrue(page.contains("assay replay assay-out/traces/"), "the command works in the project's folder");
        assertTrue(page.contains("What happened in P8") && !page.contains("Score by part"), page);
        assertTrue(result.err().contains("check.html to see a diagram"), result.err());
        Program.Result replay = assay.run("replay", "assay-out/traces/P8.json", path());
        assertEquals(1, replay.exitCode(), replay.out() + replay.err());
        assertTrue(replay.out().contains("REPRODUCED"), replay.out());
    }

    @Test
    void whatIsMendedHasNoRecordingAnyMoreAndWhatAGradeHasLeftStays() throws Exception {
        project.edited(MAJORITY, ALL);
        String overrides = SmallLab.of("P8", "C2").writeOverrides(folder);
        Program.Result graded =
                assay.run("grade", "raft-election", path(), "--audience", "instructor", "--overrides", overrides);
        assertEquals(0, graded.exitCode(), graded.err());
        Path traces = folder.resolve("scratch/assay-out/traces");
        assertTrue(Files.exists(traces.resolve("P8.json")) && Files.exists(traces.resolve("C2.json")));
        Path page = Files.writeString(traces.resolveSibling("check.html"), "of an earlier check");
        project.edited(ALL, MAJORITY);
        assertEquals(0, assay.run("check", path()).exitCode());
        assertFalse(Files.exists(page));
        assertFalse(Files.exists(traces.resolve("P8.json")));
        assertTrue(Files.exists(traces.resolve("C2.json")));
    }

    @Test
    void theSameSentenceIsToldAsInAGrade() throws Exception {
        project.edited(MAJORITY, ALL);
        String check = assay.run("check", path()).out();
        String overrides = SmallLab.of("P8", "A6").writeOverrides(folder);
        String grade = assay.run("grade", "raft-election", path(), "--overrides", overrides).out();
        String failure = check.substring(check.indexOf("✗ P8"), check.indexOf("\n\n", check.indexOf("✗ P8")));
        assertTrue(grade.contains(failure), grade);
    }

    @Test
    void whatDoesNotCompileIsNoFailedTest() throws Exception {
        project.edited(MAJORITY, "votes.size() > nothing");
        Program.Result result = assay.run("check", path());
        assertEquals(3, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("error raft/RaftServer.java:"), result.out());
    }

    @Test
    @FreshProcesses
    void theSandboxIsTheGradersOwn() throws Exception {
        project.with("public void timer(String name)", "System.currentTimeMillis();");
        Program.Result result = assay.run("check", path());
        assertEquals(1, result.exitCode(), result.out() + result.err());
        assertTrue(result.out().contains("something that a submission may not use"), result.out());
        assertTrue(result.out().contains("not allowed raft/RaftServer.java:"), result.out());
    }

    @Test
    void aProjectOfNoLabGetsTheListOfLabs() throws Exception {
        Program.Result result = assay.run("check", Files.createDirectory(folder.resolve("empty")).toString());
        assertEquals(2, result.exitCode());
        assertTrue(result.err().matches("(?s).*The labs are: .*\\braft-election\\b.*"), result.err());
        assertEquals(2, assay.run("check", "raft-election", folder.resolve("nowhere").toString()).exitCode());
        assertEquals(2, assay.run("check", path(), "--watch", "--out", "/dev/null/x").exitCode());
        assertEquals(2, assay.run("check", "raft-election", "git:%s@main".formatted(path()), "--watch").exitCode());
    }

    /** One long working day: a failure, a save that mends it, a broken source, a deleted project, the end. */
    @Test
    @EnabledOnOs({OS.LINUX, OS.MAC})
    void itChecksAgainOnEverySave() throws Exception {
        project.edited(MAJORITY, ALL);
        Process process = assay.start(List.of(), "check", path(), "--watch");
        try {
            awaitErr(process, "Ctrl-C to stop");
            awaitOut(process, "13 of 19 tests passed.", 1);
            project.edited(ALL, MAJORITY);
            awaitOut(process, "All 19 public tests passed.", 1);
            project.edited(MAJORITY, "votes.size() > nothing");
            awaitOut(process, "error raft/RaftServer.java:", 1);
            project.edited("votes.size() > nothing", MAJORITY);
            awaitOut(process, "All 19 public tests passed.", 2);
            Files.move(project.folder(), folder.resolve("away"));
            awaitErr(process, "no longer contains any source files; waiting");
            Files.move(folder.resolve("away"), project.folder());
            awaitOut(process, "All 19 public tests passed.", 3);
            project.edited(MAJORITY, ALL);
            awaitOut(process, "13 of 19 tests passed.", 2);
            assertEquals(
                    5,
                    assay.errSoFar(process).lines().filter(line -> line.startsWith("assay: saved ")).count(),
                    assay.errSoFar(process));
            assertFalse(assay.outSoFar(process).contains("\033"), "the screen is cleared where there is none");
            List<ProcessHandle> children = process.descendants().toList();
            assertFalse(children.isEmpty(), "the compiler stays warm");
            process.destroy();
            assertTrue(process.waitFor(10, TimeUnit.SECONDS));
            for (ProcessHandle child : children) {
                child.onExit().get(10, TimeUnit.SECONDS);
            }
            assertFalse(assay.errSoFar(process).contains("trouble"), assay.errSoFar(process));
        } finally {
            process.destroyForcibly();
        }
    }

    @Test
    @EnabledOnOs(OS.LINUX)
    void watchingKeepsTheTestProcessUntilItCrashesOrExhaustsABudget() throws Exception {
        Process process = assay.start(List.of(), "check", path(), "--watch");
        try {
            awaitErr(process, "Ctrl-C to stop");
            List<ProcessHandle> first = testProcesses(process);
            assertFalse(first.isEmpty());
            project.edited(MAJORITY, ALL);
            awaitOut(process, "13 of 19 tests passed.", 1);
            assertEquals(first, testProcesses(process));

            first.forEach(ProcessHandle::destroyForcibly);
            project.edited(ALL, MAJORITY);
            awaitOut(process, "All 19 public tests passed.", 2);
            List<ProcessHandle> second = testProcesses(process);
            assertFalse(second.isEmpty());

            String huge = "new long[1 << 30].length > 0";
            project.edited(MAJORITY, huge);
            awaitOut(process, "used up its memory", 1);
            project.edited(huge, MAJORITY);
            awaitOut(process, "All 19 public tests passed.", 3);
            assertTrue(Collections.disjoint(second, testProcesses(process)));
        } finally {
            process.destroy();
            Await.exit(process);
        }
    }

    private static List<ProcessHandle> testProcesses(Process watch) {
        return watch.descendants()
                .filter(one -> one.info().commandLine().orElse("").contains("-XX:MaxJavaStackTraceDepth"))
                .toList();
    }

    private void awaitOut(Process process, String text, int times) throws Exception {
        await(process, () -> assay.outSoFar(process).split(text, -1).length > times, times + " times " + text);
    }

    private void awaitErr(Process process, String text) throws Exception {
        await(process, () -> assay.errSoFar(process).contains(text), text);
    }

    private interface Condition {
        boolean holds() throws IOException;
    }

    private void await(Process process, Condition condition, String what) throws Exception {
        for (long waited = 0; !condition.holds(); waited += 20) {
            if (waited > PATIENCE_MILLIS || !process.isAlive()) {
                fail("does not say %s, but:\n%s%s".formatted(
                        what, assay.outSoFar(process), assay.errSoFar(process)));
            }
            TimeUnit.MILLISECONDS.sleep(20);
        }
    }
}
