package dev.assay.exam.child.junit;

import dev.assay.exam.Verdict;
import dev.assay.exam.child.io.TestOutputs;
import dev.assay.exam.child.verdict.ReachedStubs;
import dev.assay.exam.efficiency.Measurements;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Measurement;
import dev.assay.exam.timeouts.TimeLimits;
import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.StubLog;
import dev.assay.simulator.fuel.junit.RunningTest;
import java.util.Optional;
import java.util.function.Supplier;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Follows JUnit through one test of a JUnit lab, which may have many invocations, and keeps its first failure. If the
 * whole class runs for the sake of one test, the results of the other tests are ignored.
 */
public final class JUnitListener implements TestExecutionListener {
    /** Runs before a failure is explained, which can call student code. */
    Runnable onDecided = () -> {};

    final PassingCases cases;

    private final boolean runsWithClass;
    private final int timeoutFactor;
    private final boolean hasThreads;
    private final long extraFuel;

    /** The test as {@code Type#method}. A nested class may have a method of the same name as its outer class. */
    private final String wanted;

    private final JUnitVerdicts verdicts;
    private final Runnable refill;

    /** While the whole class runs: the test method that is running, if any. */
    private volatile TestIdentifier running;

    /** How many of the test's nodes have yet to finish. JUnit 4 has one for each case of a parameterized test. */
    private long unfinished;

    private int passedCases;
    private volatile boolean isDecided;
    private long fuelSpent;
    private Optional<Measurement> measurement = Optional.empty();

    /** JUnit swallows what a listener throws, so a result that was not taken in completely counts as a failure. */
    private int unconfirmedResults;

    /** Only a recorded success empties this. It is allocated in advance, because the heap may be full later. */
    private Optional<Verdict> verdict = Optional.of(JUnitVerdicts.unexplained());

    /** The listener runs {@code refill} to give a test method its budgets, to which timeouts may add the extra. */
    JUnitListener(
            ExaminationOrder.Test test, JUnitVerdicts verdicts, PassingCases cases, long extraFuel, Runnable refill) {
        this.cases = cases;
        // With threads, the budget is that of each of many schedules, and the scheduler sets its clock by it.
        this.extraFuel = test.threads().isPresent() ? 0 : extraFuel;
        this.runsWithClass = test.runsWithClass();
        this.timeoutFactor = test.timeoutFactor();
        this.hasThreads = test.threads().isPresent();
        this.wanted = test.method().substring(test.method().lastIndexOf('/') + 1);
        this.verdicts = verdicts;
        this.refill = refill;
    }

    void refill() {
        RunningTest.takeObstacle();
        Measurements.takeFailure();
        Measurements.takePassed();
        StubLog.open();
        refill.run();
        TimeLimits.restart(timeoutFactor, hasThreads, extraFuel);
    }

    @Override
    public void testPlanExecutionStarted(TestPlan plan) {
        unfinished = plan.countTestIdentifiers(node -> method(node).equals(Optional.of(wanted)));
    }

    @Override
    public void executionStarted(TestIdentifier node) {
        // An exception that JUnit has caught leaves the depth of its calls behind.
        Fuel.restore(0);
        if (runsWithClass && !isDecided && running == null && method(node).isPresent()) {
            running = node;
            TestOutputs.setPaused(!method(node).orElseThrow().equals(wanted));
            // As in JUnit, the timeout of an earlier test does not fail this one.
            TimeLimits.restart(method(node).orElseThrow().equals(wanted) ? timeoutFactor : 0, hasThreads, extraFuel);
        }
    }

    @Override
    public void executionFinished(TestIdentifier node, TestExecutionResult result) {
        unconfirmedResults++;
        if (node.isTest() && !invocation(node).isEmpty() && cases.drops(node, result)) {
            unconfirmedResults--;
            return;
        }
        boolean isOtherTest = running != null && !method(running).orElseThrow().equals(wanted);
        if (!isOtherTest) {
            // JUnit 4 reports a parameterized class without cases as a test that has passed.
            boolean isCase = node.isTest()
                    && !node.getUniqueIdObject().getLastSegment().getType().equals("runner");
            passedCases += isCase && !isDecided && result.getStatus() == TestExecutionResult.Status.SUCCESSFUL ? 1 : 0;
            result.getThrowable().ifPresent(thrown -> failed(thrown, invocation(node)));
            result.getThrowable().ifPresent(DiskWatch::noteFailure);
        }
        if (isOtherTest || result.getStatus() == TestExecutionResult.Status.SUCCESSFUL) {
            unconfirmedResults--;
        }
        if (node.equals(running)) {
            running = null;
            TestOutputs.setPaused(true);
            if (!isOtherTest && (--unfinished == 0 || Fuel.tripped())) {
                decide(this::atEnd, "");
            } else if (!isDecided) {
                refill();
            }
        }
    }

    @Override
    public void testPlanExecutionFinished(TestPlan plan) {
        decide(this::atEnd, "");
    }

    /** The only way to pass: the test has ended, at least one case has succeeded, and nothing else has happened. */
    private Optional<Verdict> atEnd() {
        if (unconfirmedResults > 0) {
            return verdict;
        }
        return passedCases > 0 ? Optional.empty() : Optional.of(JUnitVerdicts.notRun());
    }

    /** Notes a failure, unless the test is already decided. */
    void failed(Throwable thrown, String invocation) {
        decide(
                () -> {
                    ReachedStubs.failedWith(thrown);
                    return Optional.of(verdicts.of(thrown, invocation));
                },
                invocation);
    }

    /** The verdict, if a trap was reached on any thread and the test has not ended. */
    Optional<Verdict> trap() {
        if (isDecided || Fuel.cause() != Exhausted.Kind.FORBIDDEN) {
            return Optional.empty();
        }
        Verdict trapped = verdicts.trapped();
        // The test's thread may have ended the test meanwhile, which resets the trap.
        return isDecided ? Optional.empty() : Optional.of(trapped);
    }

    /** False while another test of the class runs, whose trap does not fail this one. */
    boolean isInOwnTest() {
        TestIdentifier current = running;
        return !runsWithClass
                || (current != null && method(current).orElseThrow().equals(wanted));
    }

    /** The verdict, after JUnit has finished; empty if the test has passed. */
    Optional<Verdict> verdict() {
        return verdict.or(() -> RunningTest.overruled().map(reason -> verdicts.of(new AssertionError(reason), "")));
    }

    Optional<Measurement> measurement() {
        return measurement;
    }

    int passedCases() {
        return passedCases;
    }

    /** The instructions that the test has spent, once there is a verdict. */
    long fuelSpent() {
        return fuelSpent;
    }

    private void decide(Supplier<Optional<Verdict>> failure, String invocation) {
        if (isDecided) {
            return;
        }
        isDecided = true;
        TestOutputs.setPaused(true);
        onDecided.run();
        fuelSpent = Fuel.spent();
        // The error that stopped the test may have been caught, so those who threw it are asked first.
        Optional<Measurements.Failure> inefficiency = Measurements.takeFailure();
        if (inefficiency.isPresent()) {
            measurement = inefficiency.get().measurement();
            verdict = Optional.of(JUnitVerdicts.inCase(inefficiency.get().verdict(), invocation));
        } else {
            verdict = Fuel.tripped() ? Optional.of(verdicts.stopped()) : failure.get();
            measurement = verdict.isEmpty() ? Measurements.takePassed() : Optional.empty();
        }
        StubLog.close();
        // Whatever JUnit still runs can no longer change the verdict, so it may as well stop at once.
        Fuel.refill(1);
    }

    public static Optional<String> method(TestIdentifier node) {
        return node.getSource()
                .filter(MethodSource.class::isInstance)
                .map(MethodSource.class::cast)
                .map(source -> source.getClassName() + "#" + source.getMethodName());
    }

    /** The name of one case of a parameterized, repeated or dynamic test; empty for other tests. */
    private static String invocation(TestIdentifier node) {
        String kind = node.getUniqueIdObject().getLastSegment().getType();
        boolean isCase = kind.equals("test-template-invocation")
                || kind.equals("dynamic-test")
                || (kind.equals("test") && node.getDisplayName().endsWith("]"));
        return isCase ? node.getDisplayName() : "";
    }
}
