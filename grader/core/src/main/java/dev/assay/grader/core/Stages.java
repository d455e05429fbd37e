package dev.assay.grader.core;

import dev.assay.grader.bytecode.admit.AdmissionCheck;
import dev.assay.grader.bytecode.admit.Refusal;
import dev.assay.grader.bytecode.compile.WorkLimit;
import dev.assay.grader.core.GradeRequest.Check;
import dev.assay.grader.core.Grader.Graded;
import dev.assay.grader.core.Grader.Watcher;
import dev.assay.grader.core.score.LaterSteps;
import dev.assay.grader.core.score.Scorer;
import dev.assay.grader.core.score.SensitiveUses;
import dev.assay.grader.core.score.UnwrittenCode;
import dev.assay.grader.core.stub.StubMarks;
import dev.assay.grader.core.studenttests.StudentTestRuns;
import dev.assay.grader.input.intake.Diagnostic;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.junit.TestMethod;
import dev.assay.grader.input.junit.TestMethods;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.TrustedMethod;
import dev.assay.grader.rules.design.Review;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.ExaminationResult.Outcomes;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The stages of one request, in the order in which {@link Grader} calls them. Each returns what later ones need.
 * For a check, {@code lab} has only the public tests of the request's lab.
 */
record Stages(GradeRequest request, Lab lab, GraderResources resources, Watcher watcher, StepTimer timer) {
    private static final int SEED_FACTOR = 1;
    private static final String UNCONFINED =
            "This machine has no sandbox, so the code could use any of your files. Check only your own code here.";

    /** The tests and classes to run, with the stubs and forbidden calls that a test may reach. */
    record Plan(TestChoice.Chosen tests, UnwrittenCode unwritten, List<Refusal> trapped) {}

    /** What the lab's tests and rules found, and which trusted methods have accepted something wrong. */
    record Examined(Outcomes outcomes, Review review, List<TrustedMethod> refuted) {}

    static Stages start(GradeRequest request, GraderResources resources, Watcher watcher) {
        Lab lab = request instanceof Check ? request.lab().withPublicTests() : request.lab();
        resources.warmUp(lab);
        return new Stages(request, lab, resources, watcher, new StepTimer(watcher::enters));
    }

    SubmittedSources intake(String path) throws Rejected {
        return timer.in("intake", () -> resources.builder.intake(request.lab()).read(path));
    }

    EarlierSolution.Built buildEarlier() throws Rejected {
        return request instanceof Check check && check.earlier().isPresent()
                ? check.earlier().get().build(resources.builder)
                : EarlierSolution.Built.NOTHING;
    }

    SubmissionBuild build(SubmittedSources sources, EarlierSolution.Built earlier) throws NoVerdict {
        if (!earlier.canRun()) {
            return new SubmissionBuild.Failed(Optional.of(sources), earlier.errors(), earlier.refusals());
        }
        Optional<String> refusal = request instanceof Check ? Optional.empty() : resources.examiner.refusal(lab);
        Optional<String> obstacle = refusal.map(why -> lab.manifest().id() + " was not graded. " + why)
                .or(() -> lab.manifest().has(Capability.LINKED_TESTS) ? missingTest() : Optional.empty());
        if (obstacle.isPresent()) {
            throw new NoVerdict(obstacle.get(), null, Optional.empty());
        }
        try {
            return resources.builder.build(lab, sources, timer);
        } catch (AdmissionCheck.Failure | WorkLimit.HeapFull failure) {
            throw new NoVerdict(failure.getMessage(), failure, Optional.empty());
        }
    }

    Plan plan(SubmissionBuild.Ready program, EarlierSolution.Built earlier) {
        List<SourceFile> files = program.compiled().files();
        UnwrittenCode unwritten = UnwrittenCode.in(lab, program.compiled(), files);
        var marked = request instanceof Check
                ? unwritten.markedIn(earlier.with(program.admitted()), lab.manifest())
                : StubMarks.addedTo(earlier.with(program.admitted()), unwritten.stubs());
        ExaminationRequest all = ExaminationRequest.of(lab, SuppliedClasses.markedIn(marked, lab, program.compiled()))
                .withReference(resources.builder.reference(lab))
                .tracing(request.tracing());
        var tests = request.choice().apply(all, program.compiled(), resources.compiler, resources.installation);
        List<Refusal> trapped = concat(earlier.refusals(), program.admitted().trapped());
        return new Plan(tests, unwritten, trapped);
    }

    Examined examine(SubmissionBuild.Ready program, Plan plan) throws NoVerdict {
        ExaminationRequest tests = plan.tests().request();
        Lab reviewed =
                lab.manifest().rules().isEmpty() && lab.manifest().goals().isEmpty() ? lab : tests.lab();
        Future<Review> review = resources.startReview(reviewed, program.compiled());
        ExaminationResult result = timer.in("examine", () -> runTests(tests, continues(plan)));
        try {
            return switch (result) {
                case Outcomes outcomes -> new Examined(outcomes, review.get(), refuted(program, tests, outcomes));
                case ExaminationResult.Trouble error -> throw new NoVerdict(error.message(), null, Optional.of(error));
            };
        } catch (ExecutionException e) {
            throw new NoVerdict(e.getCause().getMessage(), e.getCause(), Optional.of(result));
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("interrupted during the design review", e);
        }
    }

    /** A selected test runs on its own. A grade also consults the tests of unassigned steps. */
    private List<TrustedMethod> refuted(SubmissionBuild.Ready program, ExaminationRequest tests, Outcomes outcomes)
            throws NoVerdict {
        if (!request.choice().only().isEmpty()) {
            return List.of();
        }
        ExaminationProgress silent = new ExaminationProgress() {
            @Override
            public boolean isCancelled() {
                return watcher.isCancelled();
            }
        };
        return new TrustCheck(
                        lab.withAllSteps(),
                        !(request instanceof Check),
                        probe -> timer.in("examine", () -> resources.examiner.examine(probe, silent)))
                .refuted(program.compiled(), tests.submission(), outcomes);
    }

    /** The plan without the tests and goals that a stepwise check has not reached. */
    Plan reached(Plan plan, Examined examined) {
        ExaminationRequest all = plan.tests().request();
        List<LabManifest.Test> ran = stepwise()
                .map(order ->
                        order.reached(all.tests(), lab.manifest().guidance(), examined.outcomes(), continues(plan)))
                .orElse(all.tests());
        return ran.size() == all.tests().size()
                ? plan
                : new Plan(plan.tests().only(ran), plan.unwritten(), plan.trapped());
    }

    /**
     * Whether the tests after one with this outcome run. A failure in later code leads on to that step's own tests, unless
     * it is the failure that the student is working on.
     */
    private Predicate<Outcome> continues(Plan plan) {
        LaterSteps later = new LaterSteps(plan.tests().request().lab().manifest(), plan.unwritten());
        List<String> first = stepwise().map(StepwiseOrder::first).orElse(List.of());
        return outcome -> outcome.hasPassed()
                || later.awaitedBy(outcome).isPresent()
                || (later.hasRun(outcome) && !first.contains(outcome.testId()));
    }

    private Optional<StepwiseOrder> stepwise() {
        return request instanceof Check check ? check.stepwise() : Optional.empty();
    }

    GoalGrading measureGoals(SubmissionBuild.Ready program, Plan plan, Examined examined) throws NoVerdict {
        Lab chosen = plan.tests().request().lab();
        // A full check omits bug goals, but must still report the forbidden calls in the student's tests.
        Lab asked = request.choice().only().isEmpty() ? request.lab() : chosen;
        if (asked.manifest().goals().isEmpty()) {
            return GoalGrading.NONE;
        }
        StudentTestRuns runs = resources.studentTests.cancelledBy(watcher::isCancelled);
        try {
            return timer.in("examine", () -> GoalGrading.of(runs, chosen, program, examined.review));
        } catch (StudentTestRuns.Trouble trouble) {
            throw new NoVerdict(trouble.getMessage(), trouble, Optional.of(examined.outcomes()));
        }
    }

    Graded score(SubmissionBuild.Ready program, Plan plan, Examined examined, GoalGrading goals) {
        List<Diagnostic> warnings = new ArrayList<>(program.compiled().warnings());
        warnings.addAll(goals.warnings());
        warnings.addAll(examined.review().advice());
        warnings.addAll(plan.tests().warnings());
        if (lab.manifest().has(Capability.PRIVATE_FOLDER) && !resources.examiner.confinesStandardRuntime()) {
            warnings.add(new Diagnostic("", 0, 0, Diagnostic.Severity.WARNING, UNCONFINED));
        }
        SubmittedSources sources = program.sources();
        // Coverage is of the compiled program, which includes the course's copies of its files.
        List<SourceFile> covered = concat(program.compiled().files(), sources.tests());
        Outcomes judged = goals.addedTo(
                TrustCheck.applied(examined.refuted(), examined.review().judged(examined.outcomes())));
        Scorer scorer = new Scorer(plan.tests().request().lab().manifest(), resources.identity(lab), SEED_FACTOR);
        return new Graded.Verdict(
                scorer.graded(
                                sources,
                                warnings,
                                concat(plan.trapped(), goals.refusals()),
                                plan.unwritten(),
                                judged,
                                goals.results())
                        .withSensitiveUses(
                                request instanceof Check ? List.of() : SensitiveUses.of(lab, program.compiled())),
                lab.manifest().measuresCoverage() ? covered : sources.files(),
                scorer.traces(examined.outcomes()),
                report(Optional.of(sources), Optional.of(examined.outcomes())));
    }

    Graded ungradable(SubmissionBuild.Failed failed) {
        var card = new Scorer(lab.manifest(), resources.identity(lab), SEED_FACTOR)
                .ungradable(failed.sources(), failed.diagnostics(), failed.refusals());
        List<SourceFile> files = failed.sources().map(SubmittedSources::files).orElse(List.of());
        return new Graded.Verdict(card, files, new TreeMap<>(), report(failed.sources(), Optional.empty()));
    }

    Graded trouble(SubmittedSources sources, NoVerdict failure) {
        RunReport run = report(Optional.of(sources), failure.examined);
        return new Graded.Trouble(failure.getMessage(), run, failure.getCause() instanceof Review.Failure);
    }

    /** The test process could not tell a missing test from one that the submission breaks. */
    private Optional<String> missingTest() {
        TestJar jar = TestJar.read(lab.publicJar()).with(TestJar.read(lab.hiddenJar()));
        Set<String> present = TestMethods.in(jar.classes().keySet(), jar::classFile).stream()
                .map(TestMethod::method)
                .collect(Collectors.toSet());
        List<LabManifest.Test> others = lab.manifest().tests().stream()
                .filter(test -> !present.contains(test.method()))
                .toList();
        // A library may declare a test or its annotation.
        TestJar all = others.isEmpty() ? jar : jar.with(TestJar.read(lab.librariesJar()));
        return others.stream()
                .filter(test -> !TestMethods.canRun(test.method(), all::classFile))
                .findFirst()
                .map(test -> lab.lacksHiddenTests()
                        ? "cannot grade %s, because its hidden tests are not installed; pass the full pack to --labs"
                                .formatted(lab.manifest().id())
                        : "lab.json lists the test %s, which the lab no longer has; run `assay verify %s` to update it"
                                .formatted(test.method(), lab.manifest().id()));
    }

    private ExaminationResult runTests(ExaminationRequest tests, Predicate<Outcome> continues) {
        ExaminationRequest ordered = stepwise()
                .map(order -> tests.withTests(
                        order.chained(tests.tests(), lab.manifest().guidance())))
                .orElse(tests);
        return ResumedRun.of(
                ordered,
                continues,
                some -> request instanceof Check check && check.keepsProcess()
                        ? resources.repeatedChecks.examine(some, check.choice().own(), watcher)
                        : resources.examiner.examine(some, watcher));
    }

    private RunReport report(Optional<SubmittedSources> sources, Optional<ExaminationResult> examined) {
        List<RunReport.Start> starts = new ArrayList<>();
        starts.add(new RunReport.Start("compiler", resources.compiler.cacheUse()));
        examined.ifPresent(_ -> starts.add(new RunReport.Start("child", resources.examiner.cacheUse(lab))));
        return new RunReport(
                lab.manifest().id(),
                sources.map(SubmittedSources::digest),
                RunReport.Host.here(),
                resources.examiner.sandboxStatus(),
                starts,
                lab.manifest().fuelPerTest(),
                timer.steps(),
                examined);
    }

    private static <T> List<T> concat(List<T> first, List<T> second) {
        return Stream.concat(first.stream(), second.stream()).toList();
    }

    /** A stage failed through no fault of the submission. This must never become a score. */
    static final class NoVerdict extends Exception {
        private static final long serialVersionUID = 1;
        private final transient Optional<ExaminationResult> examined;

        NoVerdict(String message, Throwable cause, Optional<ExaminationResult> examined) {
            super(message, cause);
            this.examined = examined;
        }
    }
}
