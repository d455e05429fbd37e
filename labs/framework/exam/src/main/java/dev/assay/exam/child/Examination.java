package dev.assay.exam.child;

import dev.assay.exam.Check;
import dev.assay.exam.FailedSchedule;
import dev.assay.exam.Submission;
import dev.assay.exam.TestContext;
import dev.assay.exam.Verdict;
import dev.assay.exam.WorkloadResults;
import dev.assay.exam.child.io.Channel;
import dev.assay.exam.child.io.TestOutputs;
import dev.assay.exam.child.junit.JUnitTests;
import dev.assay.exam.child.junit.TestRun;
import dev.assay.exam.child.junit.ThreadedTest;
import dev.assay.exam.child.loading.SolutionLoader;
import dev.assay.exam.child.loading.SolutionLoaders;
import dev.assay.exam.child.loading.SubmissionClassLoader;
import dev.assay.exam.child.trace.Tracer;
import dev.assay.exam.child.verdict.BudgetReport;
import dev.assay.exam.child.verdict.FaultAttribution;
import dev.assay.exam.child.verdict.LabMismatch;
import dev.assay.exam.child.verdict.ReachedStubs;
import dev.assay.exam.child.verdict.TestResult;
import dev.assay.exam.protocol.DebuggerStop;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.FuelBudget;
import dev.assay.exam.protocol.Observations;
import dev.assay.exam.protocol.Reach;
import dev.assay.exam.protocol.Ready;
import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.exam.protocol.Series;
import dev.assay.exam.protocol.Skipped;
import dev.assay.exam.protocol.Started;
import dev.assay.exam.protocol.Traced;
import dev.assay.exam.protocol.Tracing;
import dev.assay.exam.protocol.Working;
import dev.assay.kit.Entry;
import dev.assay.simulator.CallHistory;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import dev.assay.simulator.Trial;
import dev.assay.simulator.Violation;
import dev.assay.simulator.fuel.CallLog;
import dev.assay.simulator.fuel.CallPath;
import dev.assay.simulator.fuel.CountedWork;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.MethodCall;
import dev.assay.simulator.fuel.SavedStack;
import dev.assay.simulator.fuel.StubLog;
import dev.assay.simulator.text.PrintLog;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import java.util.function.Function;
import org.junit.platform.commons.annotation.Testable;
import org.junit.platform.commons.support.AnnotationSupport;

/** Runs the tests of an order in their order, each with fresh static fields and fresh fuel. */
final class Examination {
    private static final int MAX_CALL_LINES = 36;
    /** A grade reports many failures at once. */
    private static final int MAX_GRADED_CALL_LINES = 20;

    private final ExaminationOrder order;
    private final Channel channel;
    private final SolutionLoaders loaders;
    private final TestRun tests = new TestRun();
    private final WorkloadResults workloads = new WorkloadResults();
    private final FuelBudget ofTests;
    /** Apart from that of the tests: whether failures are recorded must not change how any test ends. */
    private final FuelBudget ofTraces;

    Examination(ExaminationOrder order, Channel channel, SolutionLoaders loaders) {
        this.order = order;
        this.channel = channel;
        this.loaders = loaders;
        ofTests = new FuelBudget(order.fuelPerTest());
        ofTraces = new FuelBudget(order.fuelPerTest());
    }

    void run() throws IOException {
        Function<ExaminationOrder.Test, TestResult> runner = runner();
        Set<String> passed = new HashSet<>();
        for (ExaminationOrder.Test test : order.tests()) {
            if (channel.isCancelled()) {
                return;
            }
            Optional<String> unmet =
                    test.needs().stream().filter(need -> !passed.contains(need)).findFirst();
            if (unmet.isPresent()) {
                ofTests.spent(0);
                channel.send(new Skipped(test.id(), unmet.get()));
                continue;
            }
            PrintLog.beginTest();
            channel.send(new Started(test.id()));
            StubLog.open();
            TestResult result = runner.apply(test);
            if (result.finished().status() == Finished.Status.PASSED) {
                passed.add(test.id());
            }
            channel.send(TestOutputs.asOrdered(order, ReachedStubs.addedTo(result.finished())));
            if (result.traced().isPresent()) {
                channel.send(result.traced().get());
            }
        }
    }

    private Function<ExaminationOrder.Test, TestResult> runner() {
        if (order.isJUnit()) {
            JUnitTests plain = new JUnitTests(order, Optional.empty());
            return test -> test.threads().isPresent()
                    ? new ThreadedTest(order, test, plain).run()
                    : new TestResult(plain.run(test), Optional.empty());
        }
        SubmissionClassLoader parent = new SubmissionClassLoader(solutionType());
        return test -> run(test, parent);
    }

    private Class<?> solutionType() {
        Class<?> type;
        try {
            type = Class.forName(order.solutionType(), false, Examination.class.getClassLoader());
        } catch (ClassNotFoundException e) {
            throw new LabMismatch("lab.json of %s names the solution interface %s, which is not in its contract.jar"
                    .formatted(order.labId(), order.solutionType()));
        }
        Entry entry = type.getAnnotation(Entry.class);
        if (entry == null || !entry.value().equals(order.entry())) {
            throw new LabMismatch("lab.json of %s names the entry class %s, but the interface %s %s".formatted(
                    order.labId(),
                    order.entry(),
                    type.getName(),
                    entry == null ? "has no @Entry" : "says @Entry(\"" + entry.value() + "\")"));
        }
        return type;
    }

    /** One execution of a test's method. */
    private record Execution(Finished finished, TestContext context) {}

    private TestResult run(ExaminationOrder.Test test, SubmissionClassLoader parent) {
        if (order.replay().isPresent()) {
            return replayed(test, parent, order.replay().get(), ofTests);
        }
        Execution execution = executeWithCallersOnDemand(test, parent);
        TestResult result = withTrace(test, parent, execution);
        boolean wantsPlots = order.traces() == Tracing.FAILURES_AND_PLOTS || order.traces() == Tracing.ALL;
        if (!wantsPlots || test.isHidden() || result.finished().status() == Finished.Status.SPENT) {
            return result;
        }
        List<Series> series = execution.context().measurePlots();
        return new TestResult(result.finished().observing(seen -> seen.plotting(series)), result.traced());
    }

    /** The first execution decides the result. A second one only completes a message that lacks a {@link SavedStack}. */
    private Execution executeWithCallersOnDemand(ExaminationOrder.Test test, SubmissionClassLoader parent) {
        if (!order.withTraces()) {
            // Such an order runs no test twice.
            return execute(test, parent, Optional.empty(), ofTests);
        }
        SavedStack.Attempt<Execution> attempt = SavedStack.skippedIn(() -> execute(test, parent, Optional.empty(), ofTests));
        Finished first = attempt.result().finished();
        if (!attempt.lacksCaller() || first.status() != Finished.Status.FAILED) {
            return attempt.result();
        }
        announceTracing();
        // With its own budget and workload results, the repetition cannot affect a later test.
        Execution again = execute(test, parent, Optional.empty(), new FuelBudget(order.fuelPerTest()),
                context -> context.share(new WorkloadResults(), order.fuelPerTest()));
        if (again.finished().rule().equals(first.rule())) {
            return new Execution(first.saying(again.finished().message()), again.context());
        }
        Submission.begin(attempt.result().context());
        return attempt.result();
    }

    private TestResult withTrace(ExaminationOrder.Test test, SubmissionClassLoader parent, Execution execution) {
        Finished finished = execution.finished();
        try {
            return finished.status() == Finished.Status.PASSED
                    ? tracedPass(test, parent, execution)
                    : explained(test, parent, execution);
        } catch (Throwable thrown) {
            channel.complain("test %s could not be traced".formatted(test.id()),
                    new IllegalStateException(FaultAttribution.describe(thrown)));
            return new TestResult(finished.saying(finished.message() + Finished.TRACE_MISSING), Optional.empty());
        }
    }

    /** A failure with its trace, and with the cause of an excessive cost. */
    private TestResult explained(ExaminationOrder.Test test, SubmissionClassLoader parent, Execution failed) throws IOException {
        boolean wantsTrace = order.withTraceOf(test.id()) && !ReachedStubs.isOnlyUnwritten(order.traces());
        if (!wantsTrace || failed.finished().status() != Finished.Status.FAILED) {
            return new TestResult(failed.finished(), Optional.empty());
        }
        // The repetition ends where the test has failed, so it needs no share of a common budget.
        String cost = failed.context().explainCost(setUp -> {
            announceTracing();
            execute(test, parent, Optional.empty(), new FuelBudget(order.fuelPerTest()), setUp);
            Submission.begin(failed.context());
        });
        // The explanation of a cost has the counts of the whole workload.
        Tracer tracer = new Tracer(ofTraces.next(), order.traces().shrinksWorkloads() && cost.isEmpty());
        TestResult result = traced(failed.finished(), failed.context(), tracer);
        String message = result.finished().message() + cost + (result.traced().isEmpty() ? tracer.whyMissing() : "");
        if (result.traced().isEmpty() && cost.isEmpty() && !hasStoppedAtStub(failed.context())) {
            List<MethodCall> calls = tracer.shrunk().isPresent() ? tracer.calls() : repeatedCalls(test, parent, failed);
            List<String> lines = CallHistory.of(calls, tracer.shrunk().or(failed.context()::violation),
                    order.traces().shrinksWorkloads() ? MAX_CALL_LINES : MAX_GRADED_CALL_LINES, order::isGiven);
            message += lines.isEmpty() ? "" : Finished.CALLS_HEADING + "\n" + String.join("\n", lines);
        }
        return new TestResult(result.finished().saying(message), result.traced());
    }

    private static boolean hasStoppedAtStub(TestContext testContext) {
        return !StubLog.isEmpty() && testContext.violation().isEmpty();
    }

    /** Runs a failed test again to log its calls. There are none if it ends in another way then. */
    private List<MethodCall> repeatedCalls(ExaminationOrder.Test test, SubmissionClassLoader parent, Execution failed) {
        announceTracing();
        Execution again = execute(
                test, parent, Optional.empty(), ofTraces, context -> context.logCallsIn(failed.finished().schedule()));
        List<MethodCall> calls = again.context().loggedCalls();
        Submission.begin(failed.context());
        return again.finished().message().equals(failed.finished().message()) ? calls : List.of();
    }

    private void announceTracing() {
        try {
            channel.send(Working.TRACING);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** If the order asks for it, runs the first schedule of a test that has passed again, as a replay would. */
    private TestResult tracedPass(ExaminationOrder.Test test, SubmissionClassLoader parent, Execution passed) throws IOException {
        TestResult untraced = new TestResult(passed.finished(), Optional.empty());
        if (order.traces() != Tracing.ALL || passed.context().firstSeed().isEmpty()) {
            return untraced;
        }
        channel.send(Working.TRACING);
        long seed = passed.context().firstSeed().getAsLong();
        Trial noted = Trial.noted();
        List<Long> acts = new ArrayList<>(
                execute(test, parent, Optional.of(Schedule.of(seed, noted)), ofTraces).context().workloadActs());
        acts.addAll(noted.actsToRepeat(ReplayOrder.MOST_ACTS - acts.size()));
        TestResult again = replayed(test, parent, new ReplayOrder(seed, acts), ofTraces);
        return again.finished().status() == Finished.Status.PASSED
                ? new TestResult(passed.finished().printing(again.finished().observations().output()), again.traced())
                : untraced;
    }

    private TestResult replayed(
            ExaminationOrder.Test test, SubmissionClassLoader parent, ReplayOrder replay, FuelBudget budgets) {
        Trial trial = Trial.recorded(new LinkedHashSet<>(replay.acts()), replay.edits());
        DebuggerStop.ofThisProcess().ifPresent(stop -> stopAt(stop, trial));
        Schedule schedule = Schedule.of(replay.seed(), trial);
        Execution execution = execute(test, parent, Optional.of(schedule), budgets, _ -> trial.startCallLog());
        trial.stopCallLog();
        return repeated(execution, trial, replay);
    }

    private void stopAt(DebuggerStop stop, Trial trial) {
        AtomicBoolean hasStopped = new AtomicBoolean();
        trial.beforeEachEvent((id, timeNanos) -> {
            if (id == stop.event() && timeNanos == stop.timeNanos() && !hasStopped.getAndSet(true)) {
                try {
                    channel.send(new Ready(System.getProperty("java.runtime.version")));
                } catch (IOException e) {
                    throw new UncheckedIOException(e);
                }
                DebuggerStop.awaitDebugger();
            }
        });
    }

    /** @param only the run that takes the place of the test's own schedules */
    private Execution execute(
            ExaminationOrder.Test test, SubmissionClassLoader parent, Optional<Schedule> only, FuelBudget budgets) {
        return execute(test, parent, only, budgets, _ -> {});
    }

    private Execution execute(
            ExaminationOrder.Test test, SubmissionClassLoader parent, Optional<Schedule> only, FuelBudget budgets,
            Consumer<TestContext> setUp) {
        PrintLog.beginTest();
        CallLog.stop();
        FaultAttribution attribution = new FaultAttribution(test);
        SolutionLoader submission = loaders.submission(order, test, parent);
        Optional<SolutionLoader> reference = order.reference().isEmpty()
                // Students have no reference: their open tests run on their own classes throughout.
                ? Optional.of(submission).filter(own -> !test.isHidden())
                : Optional.of(loaders.reference(order, parent));
        Optional<SolutionLoader> borrowed = loaders.borrowed(order, test, parent);
        TestContext fresh = TestContext.inChild(
                submission, borrowed.or(() -> reference).map(ClassLoader.class::cast), order.rootSeedOf(test), order.seedFactor(),
                attribution);
        TestContext testContext = only.map(fresh::repeating).orElse(fresh);
        // Most tests never ask for the reference solution, so the copy is loaded on demand.
        borrowed.ifPresent(copy -> testContext.borrow(() -> initializeFreeOfCharge(copy)));
        Submission.begin(testContext);
        long budget = budgets.next(test.part());
        Fuel.refill(budget);
        testContext.share(workloads, budget);
        setUp.accept(testContext);
        SituationLog.drain(); // what tracing an earlier failure has reached
        Optional<Verdict> uninitialized = initialized(submission, reference, attribution);
        long workBefore = CountedWork.steps();
        Optional<Verdict> around = uninitialized.or(() -> {
            // A test must cost the same whether or not it was the first to use these classes.
            Fuel.refill(budget);
            return around(test, submission, attribution);
        });
        // A failure that came first stays one, even if shrinking it has used up the fuel; and a test in which student
        // code has swallowed the error that told it to stop has not passed.
        Optional<Verdict> verdict = testContext.verdict()
                .or(() -> Fuel.tripped() ? Optional.of(FaultAttribution.spent()) : around);
        Reach reach = new Reach(CountedWork.steps() - workBefore, testContext.situations(), testContext.budgetUses());
        Finished finished = finished(test, testContext, verdict.map(one -> BudgetReport.explain(one, budget, order.fuelPerTest())))
                .observing(seen -> seen.exploring(reach));
        // What a part's guarantee or a workload adds does not come from the reserve.
        budgets.spent(Math.min(finished.fuelSpent(), budgets.next()));
        if (finished.status() == Finished.Status.SPENT) {
            budgets.exhausted(test.part());
        }
        return new Execution(finished.printing(TestOutputs.of(testContext.output())), testContext);
    }

    private static String withNotes(String message, TestContext testContext) {
        return CallPath.movedToEnd(message + testContext.measuredPrints().adviceWithLine() + workloadNote(testContext));
    }

    private static String workloadNote(TestContext testContext) {
        return testContext.workload()
                .map(stress -> Finished.WORKLOAD_NOTE + "%s (%s).".formatted(stress.id(), stress.title()))
                .orElse("");
    }

    private static Finished finished(ExaminationOrder.Test test, TestContext testContext, Optional<Verdict> verdict) {
        int schedulesRun = Math.max(1, testContext.schedulesBegun());
        String note = testContext.measuredPrints().advice() + workloadNote(testContext);
        return verdict.map(one -> one.saying(withNotes(one.message(), testContext))
                        .stating(one.statement().isEmpty() ? "" : one.statement() + note, one.hint()))
                .map(one -> TestResult.failed(test.id(), one, testContext.fuelSpent())
                        .inSchedule(testContext.schedule(), schedulesRun)
                        .observing(seen -> seen.from(new Observations.Origin(
                                testContext.workload().map(Check::id).orElse(""), testContext.failedPart().orElse("")))))
                .orElseGet(() -> Finished.passed(test.id(), schedulesRun, testContext.fuelSpent()));
    }

    /** A failure with its small form. Whoever reads the sentence sees the small run, so the sentence is that run's. */
    private TestResult traced(Finished finished, TestContext testContext, Tracer tracer) throws IOException {
        Optional<FailedSchedule> traceable = testContext.failedSchedule()
                .or(() -> testContext.throwingSchedule()
                        .filter(_ -> order.traces().shrinksWorkloads() && !hasStoppedAtStub(testContext)))
                .filter(failed -> finished.rule().equals(failed.violation().rule()));
        if (traceable.isPresent()) {
            channel.send(Working.TRACING);
        }
        return traceable.flatMap(failed -> trace(finished, failed, testContext, tracer))
                .orElse(new TestResult(finished, Optional.empty()));
    }

    private Optional<TestResult> trace(Finished finished, FailedSchedule failed, TestContext testContext, Tracer tracer) {
        long before = Fuel.spentInAll();
        Optional<Traced> traced = tracer.trace(finished.testId(), failed, testContext.workloadActs());
        // The extra effort for one failure must not cost a later one its trace.
        ofTraces.spent(order.traces().shrinksWorkloads() ? 0 : Fuel.spentInAll() - before);
        Optional<String> message = traced.map(Traced::message)
                .or(() -> tracer.shrunk().map(Violation::sentence).filter(small -> !small.equals(failed.violation().sentence())));
        return message.map(one -> new TestResult(
                finished.saying(withNotes(one, testContext)).printing(tracer.output())
                        .observing(seen -> seen.from(seen.origin().writtenBy(tracer.writers()))),
                traced));
    }

    /** A run that happens again. Without some of its nodes only what monitors and nodes find counts. */
    private static TestResult repeated(Execution execution, Trial trial, ReplayOrder replay) {
        Finished finished = execution.finished();
        boolean isTestsOwn = !finished.rule().equals(ReplayOrder.TEST_CHANGED)
                && (finished.status() == Finished.Status.FAILED || finished.status() == Finished.Status.TROUBLE);
        Finished meant =
                isTestsOwn && trial.leavesOutNodes() && !trial.isBrokenInside() ? finished.asPassed() : finished;
        if (trial.recording() == null) {
            return new TestResult(meant, Optional.empty());
        }
        boolean hasFailed = meant.status() == Finished.Status.FAILED;
        Violation violation = execution.context().violation()
                .filter(thrown -> thrown.rule().equals(meant.rule()))
                .map(thrown -> thrown.saying(meant.message()))
                .orElseGet(() -> new Violation(meant.rule(), meant.message()));
        return new TestResult(meant, Tracer.frame(
                meant.testId(),
                hasFailed ? Optional.of(violation) : Optional.empty(),
                0,
                trial.recording(),
                replay));
    }

    private static void initializeFreeOfCharge(SolutionLoader loader) {
        long[] fuel = Fuel.pause();
        try {
            loader.initializeAll();
        } finally {
            Fuel.resume(fuel);
        }
    }

    /** Makes the classes ready, and judges what their static initialisers throw. */
    private static Optional<Verdict> initialized(
            SolutionLoader submission, Optional<SolutionLoader> reference, FaultAttribution attribution) {
        try {
            submission.initializeAll();
            reference.ifPresent(SolutionLoader::initializeAll);
            return Optional.empty();
        } catch (Throwable thrown) {
            return Optional.of(attribution.judge(thrown));
        }
    }

    /** Runs the test, and judges what went wrong outside of its methods. */
    private Optional<Verdict> around(ExaminationOrder.Test test, ClassLoader submission, FaultAttribution attribution) {
        try {
            Class<?> type = Class.forName(
                    test.method().substring(0, test.method().indexOf('#')),
                    false,
                    test.isOwn() ? submission : Examination.class.getClassLoader());
            return tests.run(type, method(type, test)).map(attribution::judge);
        } catch (ClassNotFoundException | StringIndexOutOfBoundsException e) {
            return Optional.of(attribution.judge(missing(test)));
        } catch (Throwable thrown) {
            return Optional.of(attribution.judge(thrown));
        }
    }

    private static Method method(Class<?> type, ExaminationOrder.Test test) {
        String name = test.method().substring(test.method().indexOf('#') + 1);
        for (Method method : type.getDeclaredMethods()) {
            Check check = method.getAnnotation(Check.class);
            boolean isMeant = test.isOwn()
                    ? AnnotationSupport.isAnnotated(method, Testable.class)
                    : check != null && check.id().equals(test.id());
            if (method.getName().equals(name) && isMeant) {
                return method;
            }
        }
        throw missing(test);
    }

    private static LabMismatch missing(ExaminationOrder.Test test) {
        return new LabMismatch(("there is no %s with @Check(id = \"%s\") in the lab; lab.json is out of date, so"
                + " regenerate it with `assay verify --write-manifest`").formatted(test.method(), test.id()));
    }
}
