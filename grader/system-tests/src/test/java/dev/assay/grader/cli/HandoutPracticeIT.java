package dev.assay.grader.cli;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.grader.authoring.verify.StepSolutions;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.OwnTests;
import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Step;
import dev.assay.grader.publish.TestExample;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.UnaryOperator;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What handouts tell students to try must work: the tasks of long steps, and the example tests. */
class HandoutPracticeIT {
    private static final Path ROOT = Checkout.root();
    private static final Installation PROGRAM = Installation.fromSystemProperties();
    private static final Compiler COMPILER = PreparedCache.compiler();
    private static final Examiner EXAMINER =
            Examiner.on(PROGRAM, PreparedCache.existing(), _ -> {}).keepingChildren();
    private static final Pattern TASK = Pattern.compile(
            "(?m)^\\d\\. \\*\\*(.*?)\\*\\* .* to ([\\d.]+) hours?\\)(?s:.*?)- Methods: `(.*)`\n +- Check: `./assay check --part (.*)`");
    private static final Pattern EXAMPLE_TEST = Pattern.compile("(?:schedules = (\\d+))?\\)\\s+void (\\w+)");

    private record Task(double maxHours, List<String> methods, List<String> tests) {}

    @AfterAll
    static void stop() {
        EXAMINER.endIdleChildren();
        COMPILER.close();
    }

    /** A lab's tasks and examples share one test process. Not every lab has steps with tasks. */
    @ParameterizedTest
    @CsvSource({
        "ad-click-aggregation, C, SuppressesNothing",
        "chat, 5, GapNoSync",
        "consistent-hashing, , CollisionOverwrites",
        "file-storage, B C D, CutsWithoutMax NoCopy",
        "hotel-booking, , RepeatIsReused",
        "leaderboard, A C, AboveCountsEquals UnknownIsSuccess",
        "music-streaming, 3, RetriesAtOnce",
        "payment-gateway, B, SplitRoundsEachPart TimeoutIsFailure",
        "raft-election, , ForgetsTermAtBoot",
        "rate-limiter, A, FailsClosed"
    })
    void tasksTurnTheirTestsGreenInOrderAndExamplesCatchABug(String labId, String stepIds, String bugNames)
            throws Exception {
        try (LabRuns runs = new LabRuns(PROGRAM, labId, COMPILER, EXAMINER)) {
            if (stepIds != null) {
                checkSteps(runs, stepIds);
            }
            checkExamples(runs, bugNames);
        }
    }

    private static void checkSteps(LabRuns runs, String stepIds) throws Exception {
        LabManifest lab = runs.lab().manifest();
        SubmittedSources skeleton =
                new Intake().read(ROOT.resolve("skeletons/" + lab.id()).toString());
        StepSolutions solutions = new StepSolutions(ROOT, lab, runs.reference(), skeleton);
        List<String> ids = lab.guidance().steps().stream().map(Step::id).toList();
        for (String stepId : stepIds.split(" ", -1)) {
            checkTasks(runs, solutions, ids.indexOf(stepId));
        }
    }

    private static void checkTasks(LabRuns runs, StepSolutions solutions, int stepIndex) throws Exception {
        LabManifest lab = runs.lab().manifest();
        Step step = lab.guidance().steps().get(stepIndex);
        List<Task> tasks = tasks(lab.id(), step);
        assertEquals(step.methods(), methods(tasks));
        assertEquals(step.tests(), tests(tasks));
        assertTrue(tasks.stream().allMatch(task -> task.maxHours() <= 2), tasks.toString());
        // `assay verify` checks the finished step.
        SubmittedSources solution = solutions.after(stepIndex + 1);
        for (int done = tasks.size() - 1; done >= 0; done--) {
            String edit = "solutions/%s/tasks/%s.%d.edit".formatted(lab.id(), step.id(), done + 1);
            if (Files.exists(ROOT.resolve(edit))) {
                solution = Overlay.read(ROOT.resolve(edit), edit, Overlay.Kind.STEP, solution)
                        .submission();
            }
            List<String> unwritten = new ArrayList<>(step.methods());
            unwritten.removeAll(methods(tasks.subList(0, done)));
            List<LabManifest.Test> tests = tests(tasks.subList(0, done + 1)).stream()
                    .map(id -> lab.test(id).orElseThrow())
                    .toList();
            assertFailures(
                    tasks.get(done).tests(),
                    runs.run(solutions.withStubs(solution, unwritten), tests, request -> request),
                    "%s, before task %d of step %s".formatted(lab.id(), done + 1, step.id()));
        }
    }

    private static List<Task> tasks(String labId, Step step) throws Exception {
        String handout = Files.readString(ROOT.resolve("handouts/" + labId + ".md"));
        String section = handout.split("\n## Step " + step.id() + ":", 2)[1].split("\n## ", 2)[0];
        List<MatchResult> listed = TASK.matcher(section).results().toList();
        assertEquals(step.taskIds(), listed.stream().map(task -> task.group(4)).toList());
        assertEquals(
                step.tasks().stream().map(Step.Task::title).toList(),
                listed.stream().map(task -> task.group(1)).toList());
        return listed.stream()
                .map(task -> new Task(
                        Double.parseDouble(task.group(2)),
                        List.of(task.group(3).split("`, `", -1)),
                        step.tasks().get(listed.indexOf(task)).tests()))
                .toList();
    }

    private static List<String> methods(List<Task> tasks) {
        return tasks.stream()
                .flatMap(task -> task.methods().stream())
                .distinct()
                .toList();
    }

    private static List<String> tests(List<Task> tasks) {
        return tasks.stream().flatMap(task -> task.tests().stream()).toList();
    }

    /** Each test of an example must pass on the reference, and catch the buggy solution at the same position. */
    private static void checkExamples(LabRuns runs, String bugNames) throws Exception {
        String labId = runs.lab().manifest().id();
        String code = TestExample.of(ROOT, labId)
                .orElseThrow()
                .insertInto(Files.readString(ROOT.resolve("docs/how-to/writing-tests.md")))
                .replaceFirst("(?s).*```java\n(.*?)```.*", "$1");
        String studentPackage = runs.lab().manifest().studentPackage();
        List<LabManifest.Test> tests = EXAMPLE_TEST
                .matcher(code)
                .results()
                .map(found -> ownTest(studentPackage, found))
                .toList();
        UnaryOperator<ExaminationRequest> withExample =
                withOwnTests(runs.lab(), SourceFile.of(studentPackage + "/MyTest.java", code));
        assertFailures(List.of(), runs.run(runs.reference(), tests, withExample), labId);
        String[] bugs = bugNames.split(" ", -1);
        assertEquals(bugs.length, tests.size());
        for (int i = 0; i < bugs.length; i++) {
            SubmittedSources buggy = Overlay.flawed(ROOT, labId, bugs[i]).submission();
            LabManifest.Test test = tests.get(i);
            assertFailures(List.of(test.id()), runs.run(buggy, List.of(test), withExample), bugs[i]);
        }
    }

    private static UnaryOperator<ExaminationRequest> withOwnTests(Lab lab, SourceFile source) {
        List<Path> classPath = new ArrayList<>(PROGRAM.childJars());
        classPath.addAll(List.of(lab.contractJar(), lab.publicJar()));
        Compiled compiled = COMPILER.compileLab(List.of(source), classPath);
        Compiled.Classes own = assertInstanceOf(Compiled.Classes.class, compiled, compiled::toString);
        return request -> {
            SortedMap<String, byte[]> classes = new TreeMap<>(request.submission());
            own.bytes().forEach((name, bytes) -> classes.put(ExaminationOrder.OWN_CLASS + name, bytes));
            return ExaminationRequest.of(lab.withPublicTests(), classes).withTests(request.tests());
        };
    }

    private static LabManifest.Test ownTest(String studentPackage, MatchResult method) {
        return new LabManifest.Test(
                ExaminationOrder.OWN_PREFIX + method.group(2),
                OwnTests.PART.id(),
                method.group(2),
                LabManifest.Visibility.PUBLIC,
                0,
                method.group(1) == null ? 1 : Integer.parseInt(method.group(1)),
                "",
                LabManifest.Feedback.HINT,
                List.of(),
                studentPackage + ".MyTest#" + method.group(2));
    }

    private static void assertFailures(List<String> expected, Optional<ExaminationResult> run, String solution) {
        ExaminationResult result = run.orElseThrow(() -> new AssertionError(solution + " does not compile"));
        Map<String, String> failures = new TreeMap<>();
        assertInstanceOf(ExaminationResult.Outcomes.class, result, result::toString).outcomes().stream()
                .filter(outcome -> !outcome.hasPassed())
                .forEach(outcome -> failures.put(outcome.testId(), outcome.message()));
        assertEquals(Set.copyOf(expected), failures.keySet(), solution + ": " + failures);
    }
}
