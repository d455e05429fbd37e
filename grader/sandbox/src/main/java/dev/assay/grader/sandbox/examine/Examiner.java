package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.Cancel;
import dev.assay.exam.protocol.ChildFailed;
import dev.assay.exam.protocol.Discovered;
import dev.assay.exam.protocol.Done;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Frame;
import dev.assay.exam.protocol.FrameCodec;
import dev.assay.exam.protocol.MalformedFrame;
import dev.assay.exam.protocol.Overrun;
import dev.assay.exam.protocol.Printed;
import dev.assay.exam.protocol.Ready;
import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.exam.protocol.Tracing;
import dev.assay.exam.protocol.Working;
import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.bytecode.aot.CacheUse;
import dev.assay.grader.bytecode.aot.JvmStart;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.JUnitSetup;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.trace.FailedRun;
import dev.assay.grader.sandbox.isolate.SandboxStatus;
import java.io.EOFException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CancellationException;
import java.util.function.BiFunction;
import java.util.function.Consumer;

/**
 * Examines submissions, each in a fresh child. A child that dies, falls silent or says nonsense is replaced once; the
 * second time is our trouble. Safe for use by several threads, each with a child of its own.
 */
public final class Examiner {
    /** Set this system property to true, before creating an examiner, to accept a {@link SingleUseContainer}. */
    public static final String SINGLE_USE_PROPERTY = "assay.singleUseContainer";

    /** An examination may take so many times as long as its child may be silent. Fuel ends it long before. */
    private static final int SILENCES = 10;
    private static final int ATTEMPTS = 2;
    /** A cancelled process may take this long to finish its test, which is cheaper than starting another. */
    private static final Duration TIME_TO_STOP = Duration.ofSeconds(1);
    private static final int MOST_ERROR_CHARS = OutputTail.MOST_BYTES;

    private final ChildProcess.Source children;
    private final Duration patience;

    Examiner(ChildProcess.Source children, Duration patience) {
        this.children = children;
        this.patience = patience;
    }

    /**
     * An examiner with the children of an installation. The system property {@code assay.child.silence} says for how
     * many seconds a child may be silent, {@code assay.child.flags} gives more flags to its JVM, {@code
     * assay.isolation=off} does without the system's sandbox around it.
     *
     * @param caches where what makes starts cheap is found, or made
     * @param announce is told when something has to be made first that takes seconds and is kept for later, such as
     *     {@code preparing the JDK's classes for the sandbox, once}
     */
    public static Examiner on(Installation installation, AotCaches caches, Consumer<String> announce) {
        return new Examiner(new ChildFactory(installation, caches, List.of(), announce), SilenceTimeout.stated());
    }

    /**
     * An examiner for hundreds of a lab's own solutions. It {@linkplain #keepingChildren keeps its children}, which
     * start slowly and then run about twice as fast.
     */
    public static Examiner forLongRuns(Installation installation, Consumer<String> announce) {
        return new Examiner(new ChildFactory(installation, AotCaches.none(), JvmStart.LONG_RUN, announce),
                SilenceTimeout.stated())
                .keepingChildren();
    }

    /** An examiner for a few solutions of a lab that is being edited. It keeps its children. */
    public static Examiner forEditedLabs(Installation installation, AotCaches caches, Consumer<String> announce) {
        ChildFactory children = new ChildFactory(installation, caches, List.of(), announce).sharingCache();
        return new Examiner(children, SilenceTimeout.stated()).keepingChildren();
    }

    /** The same with the caches of the installation. */
    public static Examiner on(Installation installation, Consumer<String> announce) {
        return on(installation, AotCaches.in(installation.cache(), announce), announce);
    }

    /**
     * An examiner that reuses its test processes, which saves starting a JVM for each examination. Use it only for a
     * lab's own solutions or for one student's code, as {@code stress} and {@code check --watch} do. Never grade with it.
     */
    public Examiner keepingChildren() {
        return new Examiner(children.keeping(), patience);
    }

    /**
     * An examiner that shares test processes and the sandbox's probe with the other examiners of a pool. Assay's own
     * tests use it for code that they trust. Never grade with it.
     */
    public Examiner sharing(TestProcessPool pool) {
        return new Examiner(children.sharing(pool), patience);
    }

    /** Ends the children that wait for another submission, where this keeps any. */
    public void endIdleChildren() {
        children.endIdle();
    }

    /** How children are confined on this machine; takes the time of a start of Java when it is first asked. */
    public SandboxStatus sandboxStatus() {
        return children.sandboxStatus();
    }

    /** Runs other tools in the sandbox of the test processes. */
    public ToolSandbox tools() {
        return children.tools();
    }

    /** Whether children for a lab are started with a cache; makes it when there is none, which takes seconds. */
    public CacheUse cacheUse(Lab lab) {
        return children.cacheUse(lab);
    }

    /** Why a child could not do its work; another one may. */
    private static final class Failed extends Exception {
        private static final long serialVersionUID = 1;

        Failed(String message) {
            super(message);
        }
    }

    /** What is done with one child. */
    private interface Talk<T> {
        T with(ChildProcess child, SilenceTimeout patience) throws Failed, ExaminationTranscript.GivenUp;
    }

    /** What a talk has led to. */
    private sealed interface Result<T> {
        record Answer<T>(T value, ExaminationResult.Facts facts) implements Result<T> {}

        record Nothing<T>(String why, ExaminationResult.Facts facts) implements Result<T> {}
    }

    /**
     * Examines a submission.
     *
     * @param request what is examined
     * @param progress is told how it goes
     * @return an outcome for every test of the request, or why there is none
     * @throws java.io.UncheckedIOException if the jars of the child cannot be listed
     */
    public ExaminationResult examine(ExaminationRequest request, ExaminationProgress progress) {
        return new SeparateExaminations(this::examineTogether).examine(request, progress);
    }

    private ExaminationResult examineTogether(ExaminationRequest request, ExaminationProgress progress) {
        if (request.lab().manifest().has(Capability.PRIVATE_FOLDER)) {
            return children.reliesOnPermissions()
                    ? SingleUseContainer.examine(request, all -> new StandardExamination(all, progress).run(children, patience))
                    : new StandardExamination(request, progress).run(children, patience);
        }
        return pastOverruns(request, progress, this::examineInOneProcess);
    }

    /** The CPU time limit ends a test process, so a new one runs the tests after the stopped one. */
    private static ExaminationResult pastOverruns(ExaminationRequest request, ExaminationProgress progress,
            BiFunction<ExaminationRequest, ExaminationProgress, ExaminationResult> process) {
        long start = System.nanoTime();
        List<Outcome> done = new ArrayList<>();
        StringBuilder printed = new StringBuilder();
        long droppedChars = 0;
        Map<String, Duration> cpuTimes = new HashMap<>();
        for (int count = 1; ; count++) {
            ExaminationResult result = process.apply(request.after(done), ExaminationProgress.after(done.size(), progress));
            if (!(result instanceof ExaminationResult.Outcomes part)
                    || part.outcomes().size() == request.tests().size()) {
                return result;
            }
            done.addAll(part.outcomes());
            cpuTimes.putAll(part.facts().cpuTimes());
            printed.append(part.printed());
            droppedChars += part.printedDroppedChars();
            if (done.size() == request.tests().size() || count == OverrunOutcomes.MAX_STOPPED_TESTS) {
                request.after(done).tests().forEach(test -> done.add(OverrunOutcomes.notRun(test.id())));
                ExaminationResult.Facts last = part.facts();
                return new ExaminationResult.Outcomes(
                        done, PrintableText.lines(printed.toString(), Printed.MOST_CHARS), droppedChars,
                        new ExaminationResult.Facts(
                                last.javaVersion(), last.attempts(), (System.nanoTime() - start) / 1_000_000, last.errors(),
                                cpuTimes));
            }
        }
    }

    private ExaminationResult examineInOneProcess(ExaminationRequest request, ExaminationProgress progress) {
        return examine(
                request,
                request.order(),
                switch (request.traces()) {
                    case NONE -> ExaminationTranscript.Recorded.NOTHING;
                    case FAILURES, FAILURES_AND_PLOTS, PUBLIC_FAILURES, SHRUNK_WORKLOADS -> ExaminationTranscript.Recorded.FAILURES;
                    case ALL -> ExaminationTranscript.Recorded.FAILURES_AND_PASSES;
                },
                progress,
                children::start);
    }

    /**
     * Runs a student's tests on one of the lab's solutions, in the deterministic runtime. The process is a new one, its
     * exceptions have no stack traces, and instructions do not advance its clock.
     *
     * @param fuelPerTest the instructions that each test may spend, whatever the others have spent
     */
    public ExaminationResult examineOnSolution(ExaminationRequest request, long fuelPerTest) {
        return pastOverruns(request, ExaminationProgress.NONE, (rest, progress) -> examine(
                rest, rest.order(fuelPerTest), ExaminationTranscript.Recorded.NOTHING, progress, children::startOnSolution));
    }

    /** Starts the child of one attempt. */
    private interface Start {
        ChildProcess child(Lab lab, boolean isPlain) throws IOException;
    }

    /**
     * Lets one run happen again.
     *
     * @param request has the test whose run it is, and no other
     * @param run the run
     * @return the outcome of that run, with its recording if the test simulates something
     */
    public ExaminationResult replay(ExaminationRequest request, FailedRun.Replay run, ExaminationProgress progress) {
        ExaminationOrder order = request.order().repeating(new ReplayOrder(run.seed(), run.acts(), run.edits()));
        return examine(request, order, ExaminationTranscript.Recorded.EVERYTHING, progress, children::start);
    }

    private ExaminationResult examine(ExaminationRequest request, ExaminationOrder order,
            ExaminationTranscript.Recorded recorded, ExaminationProgress progress, Start starter) {
        List<ExaminationTranscript> attempts = new ArrayList<>();
        Result<ExaminationTranscript> result =
                talk(request.lab(), request.seedFactor(), progress, starter, (child, patience) -> {
            ExaminationTranscript transcript = new ExaminationTranscript(request.tests(), recorded, progress);
            attempts.add(transcript);
                    converse(child, patience, order, transcript, progress);
                    return transcript;
                });
        if (!attempts.isEmpty() && attempts.getLast().isTracing()) {
            progress.again("ended while tracing a failure");
            return examineWithoutTraces(request, progress);
        }
        return switch (result) {
            case Result.Nothing<ExaminationTranscript> nothing -> new ExaminationResult.Trouble(nothing.why(), nothing.facts());
            case Result.Answer<ExaminationTranscript>(ExaminationTranscript transcript, ExaminationResult.Facts facts) -> {
                ExaminationResult.Facts known = new ExaminationResult.Facts(
                        transcript.javaVersion(), facts.attempts(), facts.wallMillis(), facts.errors(), transcript.cpuTimes());
                Optional<String> shortage = MemoryShortage.in(facts.errors());
                if (shortage.isPresent() && !transcript.outcomes().stream().allMatch(Outcome::hasPassed)) {
                    yield new ExaminationResult.Trouble(shortage.get(), known);
                }
                yield transcript.brokenTests().isEmpty()
                        ? new ExaminationResult.Outcomes(
                                transcript.outcomes(), transcript.printed(), transcript.printedDroppedChars(), known)
                        : new ExaminationResult.Trouble(brokenTests(request.lab(), transcript.brokenTests()), known);
            }
        };
    }

    /** A crash or the CPU time limit during tracing must not change any verdict. */
    private ExaminationResult examineWithoutTraces(ExaminationRequest request, ExaminationProgress progress) {
        ExaminationResult result = examineInOneProcess(request.tracing(Tracing.NONE), progress);
        if (!(result instanceof ExaminationResult.Outcomes run)) {
            return result;
        }
        List<Outcome> outcomes = run.outcomes().stream()
                .map(one -> one.status() == Outcome.Status.FAILED ? one.saying(one.message() + Finished.TRACE_MISSING) : one)
                .toList();
        return new ExaminationResult.Outcomes(outcomes, run.printed(), run.printedDroppedChars(), run.facts());
    }

    static String brokenTests(Lab lab, List<String> brokenTests) {
        return ("the lab %s is broken, so the submission was not graded; the lab's author must fix these errors in its"
                + " tests:\n%s").formatted(
                lab.manifest().id(), String.join("\n", brokenTests));
    }

    private static void converse(ChildProcess child, SilenceTimeout patience, ExaminationOrder order,
            ExaminationTranscript transcript, ExaminationProgress progress)
            throws Failed, ExaminationTranscript.GivenUp {
        try (Cancellation cancellation = new Cancellation(progress, child, TIME_TO_STOP)) {
            FrameCodec.write(child.orders(), order);
            while (!transcript.isDone() && !cancellation.isRequested()) {
                Frame frame = FrameCodec.read(child.answers());
                patience.sign();
                transcript.take(frame);
                transcript.measure(frame, child);
            }
            if (transcript.isOverrun()) {
                child.kill(); // so that it is not kept for the next solution
            } else if (cancellation.isRequested()) {
                stop(child, transcript);
            }
        } catch (IOException | ExaminationTranscript.Nonsense e) {
            if (progress.isCancelled()) {
                throw new CancellationException("the test process was stopped");
            }
            throw failed(child, patience, e, transcript.where());
        }
    }

    /** Lets a child finish its current test. It can be used again, unless a test has exhausted a budget. */
    private static void stop(ChildProcess child, ExaminationTranscript transcript) throws IOException {
        boolean isDamaged = transcript.outcomes().stream().anyMatch(one -> one.status() == Outcome.Status.SPENT);
        FrameCodec.write(child.orders(), new Cancel());
        for (boolean isDone = transcript.isDone(); !isDone; ) {
            Frame frame = FrameCodec.read(child.answers());
            isDamaged |= frame instanceof Overrun || (frame instanceof Finished test && test.status() == Finished.Status.SPENT);
            isDone = frame instanceof Done;
        }
        if (!isDamaged) {
            child.done();
        }
    }

    /** Says in words what has happened to a child. */
    private static Failed failed(ChildProcess child, SilenceTimeout patience, Exception thrown, String where) {
        if (patience.isWholeOver()) {
            return new Failed("exceeded the overall time limit and was stopped %s".formatted(where));
        }
        if (patience.isOver()) {
            return new Failed("stopped responding %s and was killed".formatted(where));
        }
        return new Failed(
                switch (thrown) {
                    case ExaminationTranscript.Nonsense nonsense -> nonsense.getMessage();
                    case MalformedFrame malformed -> "sent a malformed message %s: %s"
                            .formatted(where, malformed.getMessage());
                    case EOFException end -> "%s %s".formatted(child.fate(), where);
                    default -> "%s %s (%s)".formatted(child.fate(), where, thrown.getMessage());
                });
    }

    /**
     * Which tests a lab has, by its classes. Its manifest needs no list of tests for that.
     *
     * @return the tests, and what is wrong with their annotations
     * @throws DiscoveryFailed if the child cannot say
     */
    public DiscoveredTests discover(Lab lab) throws DiscoveryFailed {
        LabManifest manifest = lab.manifest();
        ExaminationOrder order = new ExaminationOrder(
                ExaminationOrder.Mode.DISCOVER, manifest.id(), manifest.solution(), manifest.entry(), 0, 1, 1, List.of(),
                searched(lab, lab.publicJar()), searched(lab, lab.hiddenJar()), new TreeMap<>(), new TreeMap<>());
        Result<Discovered> result =
                talk(lab, 1, ExaminationProgress.NONE, children::start, (child, patience) -> discovered(child, patience, order));
        return switch (result) {
            case Result.Nothing<Discovered> nothing -> throw new DiscoveryFailed(nothing.why());
            case Result.Answer<Discovered> answer -> DiscoveredTests.of(answer.value());
        };
    }

    /** Whether this machine can confine the standard runtime, which grading in it requires. */
    public boolean confinesStandardRuntime() {
        return children.confinesWriting();
    }

    /** Why this machine must not grade a lab, in full sentences; empty if it may. */
    public Optional<String> refusal(Lab lab) {
        if (!lab.manifest().has(Capability.PRIVATE_FOLDER)) {
            return Optional.empty();
        }
        if (lab.manifest().setup().allowsAll()) {
            return children.whyNotFullyConfined().map(cause -> cause + " " + JUnitSetup.ALL_NEEDS_SANDBOX);
        }
        return children.reliesOnPermissions() ? SingleUseContainer.refusal(lab) : children.whyUnconfined();
    }

    /** Why this machine cannot confine the standard runtime, in full sentences; empty if it can. */
    public Optional<String> whyStandardRuntimeIsUnconfined() {
        return children.whyUnconfined();
    }

    /** Starts a confined process of the standard runtime that uses files. Says what failed; empty if nothing did. */
    public Optional<String> tryStandardRuntime() {
        return children.tryPrivateFolder();
    }

    /**
     * Runs JUnit's launcher on a copy of a project. Requires {@link #confinesStandardRuntime}.
     *
     * @param usesMockito whether Mockito's agent is needed
     * @return how the process ended, if it did not run all tests
     * @throws IOException if it cannot be started or given its files
     */
    public Optional<String> runPlainly(PlainExamination examination, boolean usesMockito, int heapMegabytes) throws IOException {
        try (ChildProcess child = children.startPlainRun(usesMockito, heapMegabytes, examination.junit())) {
            return examination.run(child, patience);
        }
    }

    /** Only the manifest lists tests that are linked to a submission, so the child finds none of those. */
    private static String searched(Lab lab, Path jar) {
        return Files.exists(jar) && !lab.manifest().has(Capability.LINKED_TESTS) ? jar.toAbsolutePath().toString() : "";
    }

    private static Discovered discovered(ChildProcess child, SilenceTimeout patience,
            ExaminationOrder order) throws Failed, ExaminationTranscript.GivenUp {
        try {
            FrameCodec.write(child.orders(), order);
            expect(Ready.class, FrameCodec.read(child.answers()));
            Frame next;
            do {
                patience.sign();
                next = FrameCodec.read(child.answers());
            } while (next instanceof Working);
            Discovered discovered = expect(Discovered.class, next);
            expect(Done.class, FrameCodec.read(child.answers()));
            return discovered;
        } catch (IOException e) {
            throw failed(child, patience, e, "while listing the tests");
        }
    }

    private static <F extends Frame> F expect(Class<F> type, Frame frame) throws Failed, ExaminationTranscript.GivenUp {
        if (frame instanceof ChildFailed trouble) {
            throw new ExaminationTranscript.GivenUp(PrintableText.lines(trouble.text(), MOST_ERROR_CHARS));
        }
        if (!type.isInstance(frame)) {
            throw new Failed("sent an unexpected \"%s\" message while listing the tests"
                    .formatted(frame.getClass().getSimpleName()));
        }
        return type.cast(frame);
    }

    private <T> Result<T> talk(Lab lab, int factor, ExaminationProgress progress, Start starter, Talk<T> talk) {
        long start = System.nanoTime();
        String why = "";
        String errors = "";
        for (int attempt = 1; attempt <= ATTEMPTS; attempt++) {
            // What is tried again is tried without anything that could be to blame.
            try (ChildProcess child = starter.child(lab, attempt > 1)) {
                Duration whole = patience.multipliedBy(SILENCES * Math.min(factor, 1_000L));
                try (SilenceTimeout watch = new SilenceTimeout(patience, whole, child::kill)) {
                    T value = talk.with(child, watch);
                    child.done();
                    return new Result.Answer<>(value, facts(attempt, start, legible(child.errors())));
                } catch (ExaminationTranscript.GivenUp givenUp) {
                    return new Result.Nothing<>(givenUp.getMessage(), facts(attempt, start, legible(child.errors())));
                } catch (Failed failed) {
                    why = failed.getMessage();
                    errors = legible(child.errors());
                }
            } catch (IOException e) {
                why = "could not be started (%s)".formatted(e.getMessage());
            }
            if (attempt < ATTEMPTS) {
                progress.again(why);
            }
        }
        return new Result.Nothing<>(MemoryShortage.in(errors).orElse(adviceFor(why)), facts(ATTEMPTS, start, errors));
    }

    private String adviceFor(String why) {
        return """
                the test process %s. This happened twice, so the submission was not graded. Run `assay doctor` to check \
                the machine. If it is slow or busy, raise the timeout of %d s: JDK_JAVA_OPTIONS=-D%s=600"""
                .formatted(why, patience.toSeconds(), SilenceTimeout.PROPERTY);
    }

    private static ExaminationResult.Facts facts(int attempts, long start, String errors) {
        return new ExaminationResult.Facts("", attempts, (System.nanoTime() - start) / 1_000_000, errors);
    }

    private static String legible(String errors) {
        return PrintableText.lines(errors, MOST_ERROR_CHARS);
    }
}
