package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Tracing;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.trace.FailedRun;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import dev.assay.grader.sandbox.examine.Outcome;
import java.io.File;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A shrunk workload fails in the same way on the buggy solution, and passes on the correct ones. */
class ShrunkTracesIT {
    private static final long SEED = Long.getLong("assay.fuzz.seed", 1);
    private static final int SOLUTIONS_PER_LAB = Integer.getInteger("assay.fuzz.cases", 8);
    private static final Installation PROGRAM = Installation.fromSystemProperties();
    private static final Compiler COMPILER = PreparedCache.compiler();
    private static final Examiner EXAMINER =
            Examiner.on(PROGRAM, PreparedCache.existing(), _ -> {}).keepingChildren();

    private record Correct(String name, SortedMap<String, byte[]> classes) {}

    @AfterAll
    static void end() {
        COMPILER.close();
    }

    @ParameterizedTest
    @CsvSource({"payment-gateway, PendingWhileUnknown, X6", "leaderboard, RebuildFromZeroToZ, X4"})
    void stressShrinksFurtherThanGrading(String labId, String name, String testId) throws Exception {
        try (LabRuns runs = new LabRuns(PROGRAM, labId, COMPILER, EXAMINER)) {
            Lab lab = runs.lab().withStressTests();
            SubmittedSources buggy =
                    Overlay.flawed(Checkout.root(), labId, name).submission();
            ExaminationRequest request = ExaminationRequest.of(lab, runs.classes(buggy))
                    .withTests(List.of(lab.manifest().test(testId).orElseThrow()));

            FailedRun.Replay graded =
                    replayOf(examine(request.tracing(Tracing.FAILURES))).orElseThrow();
            FailedRun.Replay shrunk =
                    shrinkAndReplay(name, request, correct(runs, 2)).orElseThrow();

            assertEquals(List.of(), graded.edits());
            assertFalse(shrunk.edits().isEmpty());
            assertTrue(shrunk.steps() < graded.steps(), shrunk.steps() + " of " + graded.steps());
        }
    }

    @Tag("nightly")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "ad-click-aggregation",
                "chat",
                "file-storage",
                "hotel-booking",
                "leaderboard",
                "music-streaming",
                "payment-gateway",
                "rate-limiter",
                "raft-election",
                "key-value-server"
            })
    void randomBuggySolutions(String labId) throws Exception {
        try (LabRuns runs = new LabRuns(PROGRAM, labId, COMPILER, EXAMINER)) {
            Lab lab = runs.lab().withStressTests();
            List<Correct> correct = correct(runs, Integer.MAX_VALUE);
            int traces = 0;
            for (Overlay buggy : sample(runs, Overlay.Kind.FLAWED, SOLUTIONS_PER_LAB)) {
                ExaminationRequest all = ExaminationRequest.of(lab, runs.classes(buggy.submission()))
                        .withSeed(SEED, 1);
                for (LabManifest.Test test : lab.manifest().tests()) {
                    traces += shrinkAndReplay(buggy.name(), all.withTests(List.of(test)), correct)
                                    .isPresent()
                            ? 1
                            : 0;
                }
            }
            assertTrue(traces > 0, "no failure had a trace");
        }
    }

    /** Consistent hashing simulates nothing, so a shrunk failure has a list of calls in place of a trace. */
    @Tag("nightly")
    @Test
    @FreshProcesses
    void shrunkListsOfCallsAreRepeatable() throws Exception {
        try (LabRuns runs = new LabRuns(PROGRAM, "consistent-hashing", COMPILER, EXAMINER)) {
            Lab lab = runs.lab().withStressTests();
            int lists = 0;
            for (Overlay buggy : sample(runs, Overlay.Kind.FLAWED, SOLUTIONS_PER_LAB)) {
                ExaminationRequest all = ExaminationRequest.of(lab, runs.classes(buggy.submission()))
                        .withSeed(SEED, 1)
                        .tracing(Tracing.SHRUNK_WORKLOADS);
                for (LabManifest.Test test : lab.manifest().tests()) {
                    ExaminationRequest request = all.withTests(List.of(test));
                    String message = examine(request).message();
                    if (message.contains(Finished.CALLS_HEADING)) {
                        assertEquals(message, examine(request).message(), buggy.name() + " in " + test.id());
                        lists++;
                    }
                }
            }
            assertTrue(lists > 0, "no failure listed its calls");
        }
    }

    @Test
    void theTraceOfAChangedTestIsNotCalledFixed(@TempDir Path folder) throws Exception {
        String test = """
                import dev.assay.exam.*;
                import dev.assay.labs.raft.*;
                import dev.assay.labs.raft.testbed.*;
                @Part(id = "T", title = "Mine") class Mine {
                    @org.junit.jupiter.api.Test @Check(id = "mine", title = "Mine")
                    void mine(RaftSolution solution, Schedules schedules) {
                        schedules.forEach(schedule -> { %s });
                    }
                }
                """;
        StudentProject project = StudentProject.in(folder);
        Program assay = new Program(folder);
        project.file(
                "src/test/java/Mine.java",
                test.formatted(
                        "new RaftCluster(solution, 3, schedule).boot().runFor(50); Require.that(\"rule\", false, \"No.\");"));
        Program.Result check = assay.run("check", "raft-election", ".", "--test=own.mine");
        File[] traces = folder.resolve("assay-out/traces").toFile().listFiles((_, name) -> name.endsWith(".json"));
        assertTrue(traces != null && traces.length == 1, check.out() + check.err());
        project.file("src/test/java/Mine.java", test.formatted("schedule.requireRevision(\"shorter\");"));

        Program.Result result = assay.run("replay", traces[0].toString());

        assertEquals(2, result.exitCode(), result.out() + result.err());
        assertTrue(result.err().contains("mine has changed"), result.err());
    }

    /** Empty if the test passes or has no trace. */
    private static Optional<FailedRun.Replay> shrinkAndReplay(
            String name, ExaminationRequest request, List<Correct> correct) {
        Outcome failed = examine(request.tracing(Tracing.SHRUNK_WORKLOADS));
        String place = name + " in " + failed.testId();
        replayOf(failed).ifPresent(run -> {
            Outcome again = only(EXAMINER.replay(request, run, ExaminationProgress.NONE));
            assertEquals(failed.rule(), again.rule(), place);
            assertEquals(Optional.of(run), replayOf(again), place);
            for (Correct solution : correct) {
                Outcome fixed = only(
                        EXAMINER.replay(request.withSubmission(solution.classes()), run, ExaminationProgress.NONE));
                assertTrue(fixed.hasPassed(), place + ", replayed on " + solution.name() + ": " + fixed.message());
            }
        });
        return replayOf(failed);
    }

    private static List<Correct> correct(LabRuns runs, int maxAlternatives) throws Exception {
        List<Correct> correct = new ArrayList<>(List.of(new Correct("the reference", runs.classes(runs.reference()))));
        for (Overlay alternative : sample(runs, Overlay.Kind.UNUSUAL, maxAlternatives)) {
            correct.add(new Correct(alternative.name(), runs.classes(alternative.submission())));
        }
        return correct;
    }

    private static List<Overlay> sample(LabRuns runs, Overlay.Kind kind, int count) throws Exception {
        String place = "solutions/" + runs.lab().manifest().id();
        List<String> problems = new ArrayList<>();
        List<Overlay> all =
                new ArrayList<>(Overlay.all(Checkout.root().resolve(place), place, kind, runs.reference(), problems));
        assertEquals(List.of(), problems);
        Collections.shuffle(all, new Random(SEED));
        return all.stream().limit(count).toList();
    }

    private static Outcome examine(ExaminationRequest request) {
        return only(EXAMINER.examine(request, ExaminationProgress.NONE));
    }

    private static Outcome only(ExaminationResult result) {
        return assertInstanceOf(ExaminationResult.Outcomes.class, result, result::toString)
                .outcomes()
                .getFirst();
    }

    private static Optional<FailedRun.Replay> replayOf(Outcome outcome) {
        return outcome.trace().flatMap(FailedRun::replay);
    }
}
