package dev.assay.grader;

import dev.assay.exam.protocol.Tracing;
import dev.assay.grader.admit.Admission;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.ReferenceSolution;
import dev.assay.grader.admit.Refusal;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.checkstyle.CheckstyleRun;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.compile.WorkLimit;
import dev.assay.grader.design.Review;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.intake.Diagnostic;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.isolate.SandboxStatus;
import dev.assay.grader.junit.LabIntake;
import dev.assay.grader.junit.TestJar;
import dev.assay.grader.junit.TestMethod;
import dev.assay.grader.junit.TestMethods;
import dev.assay.grader.lab.Capability;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.report.RunReport;
import dev.assay.grader.score.Audience;
import dev.assay.grader.score.GradeInputs;
import dev.assay.grader.score.Scorecard;
import dev.assay.grader.score.Scorer;
import dev.assay.grader.score.UnwrittenCode;
import dev.assay.grader.stub.StubMarks;
import dev.assay.grader.studenttests.StudentTestRuns;
import dev.assay.grader.trace.TraceFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * All steps, from what somebody handed in to a scorecard: intake, compile, admit, examine, score. Safe for use by
 * several threads; compiling is done for one submission at a time.
 */
public final class Grader implements AutoCloseable {
    private static final int SEED_FACTOR = 1;

    /** From about this many submissions, building the start-up caches takes less time than they save. */
    private static final int MIN_SUBMISSIONS_FOR_CACHES = 16;

    private final Installation installation;
    private final AotCaches caches;
    private final Compiler compiler;
    private final Examiner examiner;
    private final SubmissionBuilder builder;
    private final CheckstyleRun checkstyle;
    private final StudentTestRuns studentTests;
    private final Map<String, SortedMap<String, byte[]>> references = new ConcurrentHashMap<>();
    private final List<Thread> preparations = new ArrayList<>();
    private final Object versionLock = new Object();
    private String version;
    private Optional<Lab> latestLab = Optional.empty();
    private Consumer<Lab> afterClose = _ -> {};
    private Optional<RepeatedChecks> repeatedChecks = Optional.empty();

    /**
     * A grader of an installation.
     *
     * @param announce is told when something has to be made first that takes seconds and is kept for later
     */
    public Grader(Installation installation, Consumer<String> announce) {
        this(installation, AotCaches.in(installation.cache(), announce), announce);
    }

    private Grader(Installation installation, AotCaches caches, Consumer<String> announce) {
        this(installation, caches, new Compiler(caches), Examiner.on(installation, caches, announce));
    }

    /** A grader that shares the processes of its caller. Closing it closes the compiler. */
    public Grader(Installation installation, AotCaches caches, Compiler compiler, Examiner examiner) {
        this.installation = installation;
        this.caches = caches;
        this.compiler = compiler;
        this.examiner = examiner;
        this.builder = new SubmissionBuilder(installation, compiler);
        this.checkstyle = new CheckstyleRun(examiner.tools(), caches);
        this.studentTests = new StudentTestRuns(installation, compiler, examiner);
    }

    /** A grader that uses existing start-up caches, but does not delay a verdict to build missing ones. */
    public static Grader verdictFirst(Installation installation, Consumer<String> announce) {
        return new Grader(installation, AotCaches.postponedIn(installation.cache(), announce), announce);
    }

    /**
     * Prepares this grader for one student's repeated checks. {@link #check} keeps its test process until it
     * crashes or a test exhausts a budget. Grading still starts a new process for every submission.
     */
    public void expectRepeatedChecks() {
        repeatedChecks = Optional.of(new RepeatedChecks(examiner));
    }

    /** Builds the missing start-up caches of the compiler and the lab's test process, unless they are postponed. */
    public void buildCaches(Lab lab) {
        compiler.cacheUse();
        examiner.cacheUse(lab);
        lab.manifest().checkstyle().ifPresent(_ -> checkstyle.cacheUse(lab));
    }

    /** Announces submissions that will be graded. If they are many, start-up caches are no longer postponed. */
    public void expect(Stream<?> submissions) {
        if (!caches.buildsMissing() && submissions.skip(MIN_SUBMISSIONS_FOR_CACHES - 1).findAny().isPresent()) {
            caches.stopPostponing();
        }
    }

    /** Sets what {@link #close} does last, with the lab that was graded last. It does not run if nothing was graded. */
    public synchronized void afterClose(Consumer<Lab> action) {
        afterClose = action;
    }

    /** Whether a process had to start without a cache that can be built. */
    public boolean lacksFastStarts() {
        return caches.hasMissing();
    }

    /** Is told where a submission has come to, on the thread that grades it. */
    public interface Watcher extends ExaminationProgress {
        /** Nobody looks. */
        Watcher NOBODY = new Watcher() {};

        /**
         * The submission enters a step.
         *
         * @param step {@code intake}, {@code compile}, {@code admit} or {@code examine}
         */
        default void enters(String step) {}
    }

    /** What has come of it. */
    public sealed interface Graded {
        /** How it came about on this machine. */
        RunReport run();

        /**
         * A verdict, which may be that the submission cannot be graded.
         *
         * @param card everything, as instructors may see it
         * @param sources what was graded; empty if it could not even be taken in
         * @param traces the recordings of failures by the ids of their tests, as instructors may see them
         */
        record Verdict(
                Scorecard card, List<SourceFile> sources, SortedMap<String, TraceFile> traces, RunReport run)
                implements Graded {
            /** Copies the list. */
            public Verdict {
                sources = List.copyOf(sources);
            }
        }

        /**
         * No verdict, through no fault of the submission.
         *
         * @param message what has happened, and what to do
         * @param isAboutRules whether the lab's rules could not be checked; the message then reveals no hidden test
         */
        record Trouble(String message, RunReport run, boolean isAboutRules) implements Graded {
            Trouble(String message, RunReport run) {
                this(message, run, false);
            }
        }
    }

    /**
     * Grades what somebody handed in.
     *
     * @param path a folder, a .zip, or {@code git:DIR@REF}
     * @throws Rejected if there is no such thing; a thing that cannot be graded gets a verdict that says so
     */
    public Graded grade(Lab lab, String path, Watcher watcher) throws Rejected {
        return grade(lab, path, Audience.INSTRUCTOR, watcher);
    }

    /** The same, but it may skip the traces that this audience does not see. */
    public Graded grade(Lab lab, String path, Audience audience, Watcher watcher) throws Rejected {
        Walk walk = new Walk(lab, watcher);
        // Students see the whole message of a test with a design rule, and shrinking changes that message.
        if (audience == Audience.STUDENT && lab.manifest().design().stream().allMatch(rule -> rule.test().isEmpty())) {
            walk.traces = Tracing.PUBLIC_FAILURES;
        }
        return grade(walk, path, Optional.empty());
    }

    /**
     * Runs chosen tests of those that a student has, for practice.
     *
     * @param earlier the student's own solution of an earlier lab, in place of the given one
     * @throws Rejected as {@link #grade(Lab, String, Watcher)} does, for either solution
     */
    public Graded check(Lab lab, String path, TestChoice choice, Optional<EarlierSolution> earlier, Watcher watcher)
            throws Rejected {
        Walk walk = new Walk(lab.withPublicTests(), watcher);
        walk.traces = Tracing.FAILURES_AND_PLOTS;
        walk.choice = choice;
        // Bug goals are not checked, but the forbidden calls in the student's tests are.
        walk.stated = lab.manifest();
        walk.isOwnCode = true;
        walk.keptProcess = repeatedChecks;
        return grade(walk, path, earlier);
    }

    private Graded grade(Walk walk, String path, Optional<EarlierSolution> earlier) throws Rejected {
        SubmittedSources submission;
        try {
            submission = walk.intake(path);
            if (earlier.isPresent()) {
                walk.earlier = earlier.get().build(builder);
            }
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw rejected;
            }
            return walk.ungradable(Optional.empty(), rejected.diagnostics(), List.of());
        }
        return walk.on(submission);
    }

    /** Grades sources that are taken in already. */
    public Graded grade(Lab lab, SubmittedSources submission, Watcher watcher) {
        return new Walk(lab, watcher).on(submission);
    }

    /** What grades in a lab depend on besides the submission; under the same one they are the same to the byte. */
    public GradeInputs identity(Lab lab) {
        return GradeInputs.of(version(), ExaminationRequest.of(lab, new TreeMap<>()));
    }

    /** How student code is confined on this machine; takes the time of a start of Java when it is first asked. */
    public SandboxStatus sandboxStatus() {
        return examiner.sandboxStatus();
    }

    /** Why this machine refuses to grade a lab, in full sentences that reveal no hidden test; empty if it does not. */
    public Optional<String> refusal(Lab lab) {
        return examiner.refusal(lab);
    }

    /** Ends the processes that wait for further submissions. */
    @Override
    public synchronized void close() {
        for (Thread preparation : preparations) {
            try {
                preparation.join();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }
        repeatedChecks.ifPresent(RepeatedChecks::endProcess);
        compiler.close();
        latestLab.ifPresent(afterClose);
    }

    /** Does meanwhile, once, what the first submission would have to wait for in one step after the other. */
    private synchronized void getReady(Lab lab) {
        latestLab = Optional.of(lab);
        if (preparations.isEmpty()) {
            prepare("starting the compiler", compiler::getReady);
            prepare("testing the sandbox", examiner::sandboxStatus);
            prepare("reading the contract", () -> reference(lab));
        }
    }

    private void prepare(String what, Runnable work) {
        preparations.add(Thread.ofPlatform().daemon().name(what).start(work));
    }

    /** The same for all submissions, and worth some milliseconds. */
    private String version() {
        synchronized (versionLock) {
            if (version == null) {
                version = GradeInputs.graderVersion(installation);
            }
            return version;
        }
    }

    private List<Path> contract(Lab lab) {
        return List.of(lab.contractJar(), installation.kitJar());
    }

    private SortedMap<String, byte[]> reference(Lab lab) {
        return references.computeIfAbsent(lab.manifest().id(), unused ->
                ReferenceSolution.of(lab, builder.admissionCheck(lab)));
    }

    /** One submission's way through the steps. */
    private final class Walk implements SubmissionBuilder.Steps {
        private final Lab lab;
        private final LabManifest manifest;
        private final Watcher watcher;
        private final List<RunReport.Step> steps = new ArrayList<>();
        private EarlierSolution.Built earlier = EarlierSolution.Built.NOTHING;
        private LabManifest stated;
        private boolean isOwnCode;
        private Tracing traces = Tracing.FAILURES;
        private TestChoice choice = TestChoice.ALL;
        private Optional<RepeatedChecks> keptProcess = Optional.empty();

        Walk(Lab lab, Watcher watcher) {
            this.lab = lab;
            this.manifest = lab.manifest();
            this.stated = manifest;
            this.watcher = watcher;
            getReady(lab);
        }

        @Override
        public <T> T in(String step, Supplier<T> work) {
            watcher.enters(step);
            long start = System.nanoTime();
            T result = work.get();
            left(step, start);
            return result;
        }

        private void left(String step, long start) {
            steps.add(new RunReport.Step(step, (System.nanoTime() - start) / 1_000_000));
        }

        SubmittedSources intake(String path) throws Rejected {
            watcher.enters("intake");
            long start = System.nanoTime();
            SubmittedSources submission = LabIntake.of(new Lab(stated, lab.folder())).read(path);
            left("intake", start);
            return submission;
        }

        Graded on(SubmittedSources submission) {
            if (!earlier.canRun()) {
                return ungradable(Optional.of(submission), earlier.errors(), earlier.refusals());
            }
            Optional<String> refusal = isOwnCode ? Optional.empty() : refusal(lab);
            if (refusal.isPresent()) {
                return new Graded.Trouble("%s was not graded. %s".formatted(manifest.id(), refusal.get()),
                        run(Optional.of(submission), Optional.empty()));
            }
            Optional<String> missing = manifest.has(Capability.LINKED_TESTS) ? missingTest() : Optional.empty();
            if (missing.isPresent() && lab.lacksHiddenTests()) {
                return new Graded.Trouble(
                        "cannot grade %s, because its hidden tests are not installed; pass the full pack to --labs"
                                .formatted(manifest.id()),
                        run(Optional.of(submission), Optional.empty()));
            }
            if (missing.isPresent()) {
                return new Graded.Trouble(
                        "lab.json lists the test %s, which the lab no longer has; run `assay verify %s` to update it"
                                .formatted(missing.get(), manifest.id()),
                        run(Optional.of(submission), Optional.empty()));
            }
            return build(submission);
        }

        private boolean isUnconfined() {
            return manifest.has(Capability.PRIVATE_FOLDER) && !examiner.confinesStandardRuntime();
        }

        /** The test process could not tell such a test from one that the submission breaks. */
        private Optional<String> missingTest() {
            Map<String, byte[]> classes = TestJar.read(lab.publicJar()).with(TestJar.read(lab.hiddenJar())).classes();
            List<String> present = TestMethods.in(classes.keySet(), classes).stream().map(TestMethod::method).toList();
            return manifest.tests().stream().map(LabManifest.Test::method).filter(one -> !present.contains(one))
                    .findFirst();
        }

        private Graded build(SubmittedSources submission) {
            SubmissionBuild build;
            try {
                build = builder.build(lab, submission, this);
            } catch (AdmissionCheck.Failure | WorkLimit.HeapFull failure) {
                return new Graded.Trouble(failure.getMessage(), run(Optional.of(submission), Optional.empty()));
            }
            return switch (build) {
                case SubmissionBuild.Failed failed -> ungradable(failed.sources(), failed.diagnostics(), failed.refusals());
                case SubmissionBuild.Ready(_, Compiled.Classes classes, Admission.Admitted admitted) -> {
                    UnwrittenCode unwritten = UnwrittenCode.in(lab, classes, submission.program().files());
                    yield examine(
                            submission,
                            classes,
                            Stream.concat(earlier.refusals().stream(), admitted.trapped().stream()).toList(),
                            unwritten,
                            ExaminationRequest.of(lab, StubMarks.addedTo(earlier.with(admitted), unwritten.stubs()))
                                    .withReference(reference(lab))
                                    .tracing(traces));
                }
            };
        }

        private Graded examine(
                SubmittedSources submission, Compiled.Classes classes, List<Refusal> trapped, UnwrittenCode unwritten,
                ExaminationRequest request) {
            // While the child is at work, we are not.
            Thread.ofPlatform().daemon().name("grader's version").start(Grader.this::version);
            TestChoice.Chosen chosen = choice.apply(request, classes, compiler, installation);
            Lab reviewed = manifest.rules().isEmpty() && manifest.goals().isEmpty() ? lab : chosen.request().lab();
            FutureTask<Review> review = new FutureTask<>(() -> Review.of(reviewed, classes, contract(lab), checkstyle::on));
            Thread.ofPlatform().daemon().name("review").start(review);
            ExaminationResult examined = in("examine", () -> keptProcess
                    .map(kept -> kept.examine(chosen.request(), choice.own(), watcher))
                    .orElseGet(() -> examiner.examine(chosen.request(), watcher)));
            RunReport run = run(Optional.of(submission), Optional.of(examined));
            return switch (examined) {
                case ExaminationResult.Outcomes outcomes -> {
                    Scorer scorer = new Scorer(
                            chosen.request().lab().manifest(), GradeInputs.of(version(), request), SEED_FACTOR);
                    Review design;
                    try {
                        design = of(review);
                    } catch (ExecutionException e) {
                        yield new Graded.Trouble(e.getCause().getMessage(), run, e.getCause() instanceof Review.Failure);
                    }
                    GoalGrading goals;
                    try {
                        goals = goals(chosen.request().lab(), submission, classes, design);
                    } catch (StudentTestRuns.Trouble trouble) {
                        yield new Graded.Trouble(trouble.getMessage(), run);
                    }
                    List<Diagnostic> warnings = new ArrayList<>(classes.warnings());
                    warnings.addAll(goals.warnings());
                    warnings.addAll(design.advice());
                    warnings.addAll(chosen.warnings());
                    if (isUnconfined()) {
                        warnings.add(new Diagnostic("", 0, 0, Diagnostic.Severity.WARNING,
                                "This machine has no sandbox, so the code could use any of your files. Check only your own code here."));
                    }
                    yield new Graded.Verdict(
                            scorer.graded(
                                    submission, warnings, trapped, unwritten,
                                    goals.addedTo(design.judged(outcomes)), goals.results()),
                            // Coverage is of the compiled program, which includes the course's copies of its files.
                            manifest.measuresCoverage()
                                    ? Stream.concat(classes.files().stream(), submission.tests().stream()).toList()
                                    : submission.files(),
                            scorer.traces(outcomes),
                            run(Optional.of(submission), Optional.of(examined)));
                }
                case ExaminationResult.Trouble trouble -> new Graded.Trouble(trouble.message(), run);
            };
        }

        private GoalGrading goals(Lab chosen, SubmittedSources submission, Compiled.Classes classes, Review review)
                throws StudentTestRuns.Trouble {
            if (stated.goals().isEmpty() || (!choice.only().isEmpty() && chosen.manifest().goals().isEmpty())) {
                return GoalGrading.NONE;
            }
            long start = System.nanoTime();
            GoalGrading goals = GoalGrading.of(studentTests, chosen, submission.tests(), classes, review);
            RunReport.Step tests = steps.removeLast();
            steps.add(new RunReport.Step(tests.name(), tests.wallMillis() + (System.nanoTime() - start) / 1_000_000));
            return goals;
        }

        private static Review of(FutureTask<Review> review) throws ExecutionException {
            try {
                return review.get();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IllegalStateException("interrupted during the design review", e);
            }
        }

        Graded ungradable(Optional<SubmittedSources> submission, List<Diagnostic> diagnostics, List<Refusal> refusals) {
            Scorecard card =
                    scorer(ExaminationRequest.of(lab, new TreeMap<>())).ungradable(submission, diagnostics, refusals);
            List<SourceFile> sources = submission.map(SubmittedSources::files).orElse(List.of());
            return new Graded.Verdict(card, sources, new TreeMap<>(), run(submission, Optional.empty()));
        }

        private Scorer scorer(ExaminationRequest request) {
            return new Scorer(manifest, GradeInputs.of(version(), request), SEED_FACTOR);
        }

        private List<RunReport.Start> starts(boolean hasChild) {
            List<RunReport.Start> starts = new ArrayList<>();
            starts.add(new RunReport.Start("compiler", compiler.cacheUse()));
            if (hasChild) {
                starts.add(new RunReport.Start("child", examiner.cacheUse(lab)));
            }
            return starts;
        }

        private RunReport run(Optional<SubmittedSources> submission, Optional<ExaminationResult> examined) {
            return new RunReport(
                    manifest.id(),
                    submission.map(SubmittedSources::digest),
                    RunReport.Host.here(),
                    examiner.sandboxStatus(),
                    starts(examined.isPresent()),
                    manifest.fuelPerTest(),
                    steps,
                    examined);
        }
    }
}
