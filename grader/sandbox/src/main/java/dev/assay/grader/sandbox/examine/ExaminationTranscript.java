package dev.assay.grader.sandbox.examine;

import dev.assay.exam.protocol.Cancel;
import dev.assay.exam.protocol.ChildFailed;
import dev.assay.exam.protocol.Discovered;
import dev.assay.exam.protocol.Done;
import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.Frame;
import dev.assay.exam.protocol.Leftover;
import dev.assay.exam.protocol.Observations;
import dev.assay.exam.protocol.Overrun;
import dev.assay.exam.protocol.Printed;
import dev.assay.exam.protocol.Ready;
import dev.assay.exam.protocol.Skipped;
import dev.assay.exam.protocol.Started;
import dev.assay.exam.protocol.TestOutput;
import dev.assay.exam.protocol.Traced;
import dev.assay.exam.protocol.Working;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.trace.MalformedTrace;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * What a child has said so far in one examination. Takes only what can come next: the tests of the request, in their
 * order, each once, skipped exactly when a need is unmet. So a child that has come under the control of the submission
 * can confuse itself, but neither add a test nor give a second verdict nor leave one out.
 */
final class ExaminationTranscript {
    private static final int MOST_MESSAGE_CHARS = 4_000;
    private static final int MOST_RULE_CHARS = 60;
    private static final int MOST_FILE_CHARS = 300;

    private final List<LabManifest.Test> tests;
    private final Recorded recorded;
    private final ExaminationProgress progress;
    private final List<Outcome> outcomes = new ArrayList<>();
    private final Set<String> passed = new HashSet<>();
    private final List<String> brokenTests = new ArrayList<>();
    private final Map<String, Duration> cpuTimes = new HashMap<>();
    private Optional<Duration> cpuTimeAtStart = Optional.empty();
    private Optional<Ready> ready = Optional.empty();
    private Optional<Printed> printed = Optional.empty();
    private boolean isRunning;
    private boolean isTracing;
    private boolean isOverrun;
    private boolean isDone;

    /**
     * @param tests the tests that the child was told to run
     * @param recorded which of them it was told to record
     * @param progress is told how it goes
     */
    ExaminationTranscript(List<LabManifest.Test> tests, Recorded recorded, ExaminationProgress progress) {
        this.tests = tests;
        this.recorded = recorded;
        this.progress = progress;
    }

    /** What a child records. */
    enum Recorded {
        /** Nothing. */
        NOTHING,
        /** Tests that fail. */
        FAILURES,
        /** Tests that fail or pass. */
        FAILURES_AND_PASSES,
        /** Every test, however it ends. */
        EVERYTHING;

        /** Whether traces are only explanations, without which the verdicts stand. */
        boolean isOptional() {
            return this == FAILURES || this == FAILURES_AND_PASSES;
        }
    }

    /** A frame that cannot come now. */
    static final class Nonsense extends Exception {
        private static final long serialVersionUID = 1;

        Nonsense(String message) {
            super(message);
        }
    }

    /** The child gives up. */
    static final class GivenUp extends Exception {
        private static final long serialVersionUID = 1;

        GivenUp(String message) {
            super(message);
        }
    }

    /**
     * Takes the next frame.
     *
     * @throws Nonsense if no honest child would send it now
     * @throws GivenUp if the child says that it cannot do what it is asked for
     */
    void take(Frame frame) throws Nonsense, GivenUp {
        if (ready.isEmpty() != frame instanceof Ready && !(frame instanceof ChildFailed)) {
            throw nonsense(frame);
        }
        switch (frame) {
            case Ready first -> ready = Optional.of(first);
            case Started started -> start(started);
            case Working working -> {
                isTracing |= working == Working.TRACING && recorded.isOptional();
                progress.stillRunning();
            }
            case Finished finished -> finish(finished);
            case Traced traced -> trace(traced);
            case Skipped skipped -> skip(skipped);
            case Leftover leftover -> {
                if (isRunning || outcomes.isEmpty()) {
                    throw nonsense(frame);
                }
                progress.needsNewProcess(tests.get(outcomes.size() - 1), PrintableText.line(leftover.description(), MOST_FILE_CHARS));
            }
            case Overrun overrun -> overrun(overrun);
            case Printed text -> {
                if ((outcomes.size() < tests.size() && !isOverrun) || printed.isPresent()) {
                    throw nonsense(frame);
                }
                printed = Optional.of(text);
            }
            case ChildFailed trouble -> throw new GivenUp(PrintableText.lines(trouble.text(), MOST_MESSAGE_CHARS));
            case Done done -> {
                if (printed.isEmpty()) {
                    throw nonsense(frame);
                }
                isDone = true;
            }
            case Cancel other -> throw nonsense(frame);
            case Discovered other -> throw nonsense(frame);
            case ExaminationOrder other -> throw nonsense(frame);
        }
    }

    /** Reads the child's CPU time if the frame that was just accepted starts or finishes a test. */
    void measure(Frame frame, ChildProcess child) {
        if (frame instanceof Started) {
            cpuTimeAtStart = child.cpuTime();
        } else if (frame instanceof Finished finished && cpuTimeAtStart.isPresent()) {
            child.cpuTime().ifPresent(now -> cpuTimes.put(finished.testId(), now.minus(cpuTimeAtStart.get())));
        }
    }

    Map<String, Duration> cpuTimes() {
        return Map.copyOf(cpuTimes);
    }

    private Nonsense nonsense(Frame frame) {
        return new Nonsense("sent an unexpected \"%s\" message %s".formatted(
                frame.getClass().getSimpleName(), where()));
    }

    /** Where the examination has come to, for messages: {@code in test A2 (Grants and denies votes by the rules)}. */
    String where() {
        if (ready.isEmpty()) {
            return "during start-up";
        }
        if (outcomes.size() == tests.size()) {
            return "after the last test";
        }
        LabManifest.Test next = tests.get(outcomes.size());
        return "%s test %s (%s)".formatted(isRunning ? "in" : "before", next.id(), next.title());
    }

    /** The test that must come next, if a frame about the test of this id can come now. */
    private LabManifest.Test next(Frame frame, String testId, boolean wasStarted) throws Nonsense {
        if (outcomes.size() == tests.size()
                || isOverrun
                || isRunning != wasStarted
                || !tests.get(outcomes.size()).id().equals(testId)) {
            throw nonsense(frame);
        }
        return tests.get(outcomes.size());
    }

    private Optional<String> unmetNeed(LabManifest.Test test) {
        return test.needs().stream().filter(need -> !passed.contains(need)).findFirst();
    }

    private void start(Started started) throws Nonsense {
        LabManifest.Test test = next(started, started.testId(), false);
        if (unmetNeed(test).isPresent()) {
            throw nonsense(started);
        }
        isRunning = true;
        progress.started(test, outcomes.size(), tests.size());
    }

    private void skip(Skipped skipped) throws Nonsense {
        LabManifest.Test test = next(skipped, skipped.testId(), false);
        String unmet = unmetNeed(test).orElseThrow(() -> nonsense(skipped));
        add(test, Outcome.skipped(test.id(), unmet));
    }

    private void finish(Finished finished) throws Nonsense {
        LabManifest.Test test = next(finished, finished.testId(), true);
        if (finished.line() < 0
                || finished.schedule() < -1
                || finished.schedulesRun() < 1
                || finished.schedule() >= finished.schedulesRun()
                || finished.fuelSpent() < 0
                || finished.observations().elapsedNanos() < 0) {
            throw nonsense(finished);
        }
        isRunning = false;
        isTracing = false;
        String message = PrintableText.lines(finished.message(), MOST_MESSAGE_CHARS);
        if (finished.status() == Finished.Status.TROUBLE) {
            brokenTests.add("test %s (%s), method %s: %s".formatted(
                    test.id(), test.title(), test.method(), message));
        }
        boolean hasPassed = finished.status() == Finished.Status.PASSED;
        Observations seen = finished.observations();
        add(test, new Outcome(
                test.id(),
                status(finished.status()),
                hasPassed ? "" : PrintableText.line(finished.rule(), MOST_RULE_CHARS),
                hasPassed ? "" : message,
                PrintableText.line(finished.file(), MOST_FILE_CHARS),
                finished.line(),
                hasPassed ? -1 : finished.schedule(),
                finished.schedulesRun(),
                finished.fuelSpent(),
                "",
                Optional.empty(),
                hasPassed ? "" : PrintableText.line(finished.statement(), MOST_MESSAGE_CHARS),
                hasPassed ? "" : PrintableText.line(finished.hint(), MOST_MESSAGE_CHARS),
                seen.tolerating(seen.toleratedRace().map(race -> PrintableText.line(race, MOST_MESSAGE_CHARS)))
                        .reaching(hasPassed ? List.of() : seen.stubs())
                        .afterUnsupported(seen.unsupportedCalls().stream()
                                .map(call -> PrintableText.line(call, MOST_RULE_CHARS)).toList())
                        .printing(legible(seen.output()))));
    }

    private static TestOutput legible(TestOutput output) {
        return new TestOutput(
                PrintableText.lines(output.text().replace("\r\n", "\n"), TestOutput.MAX_CHARS),
                output.cutChars(),
                PrintableText.lines(output.beginning().replace("\r\n", "\n"), TestOutput.MAX_CHARS));
    }

    /** Ends the running test, and with it the process. Between two tests the place belongs to the next one. */
    private void overrun(Overrun overrun) throws Nonsense {
        if (isOverrun || printed.isPresent() || overrun.line() < 0) {
            throw nonsense(overrun);
        }
        // Between two tests the output is still that of the earlier one, which may be hidden.
        TestOutput output = isRunning ? legible(overrun.output()) : TestOutput.NONE;
        isRunning = false;
        isOverrun = true;
        if (outcomes.size() < tests.size()) {
            LabManifest.Test test = tests.get(outcomes.size());
            String file = PrintableText.line(overrun.file(), MOST_FILE_CHARS);
            add(test, OverrunOutcomes.stopped(test.id(), file, overrun.line(), output));
        }
    }

    /** A recording belongs to the test that has just ended, which has none yet. */
    private void trace(Traced traced) throws Nonsense {
        if (isRunning || isOverrun || outcomes.isEmpty()) {
            throw nonsense(traced);
        }
        Outcome last = outcomes.getLast();
        boolean canCome = switch (recorded) {
            case NOTHING -> false;
            case FAILURES -> last.status() == Outcome.Status.FAILED;
            case FAILURES_AND_PASSES -> last.status() == Outcome.Status.FAILED || last.hasPassed();
            case EVERYTHING -> last.status() != Outcome.Status.SKIPPED;
        };
        if (!canCome || last.trace().isPresent() || !last.testId().equals(traced.testId())) {
            throw nonsense(traced);
        }
        try {
            outcomes.set(outcomes.size() - 1, last.with(FailedRunReader.of(traced, last)));
        } catch (MalformedTrace e) {
            if (recorded.isOptional()) {
                outcomes.set(outcomes.size() - 1,
                        last.saying("%s%s (%s)".formatted(last.message(), Finished.TRACE_MISSING, e.getMessage())));
                return;
            }
            throw new Nonsense("sent an invalid \"Traced\" message for test %s: %s".formatted(
                    last.testId(), e.getMessage()));
        }
    }

    /** A broken test counts as not passed for those that need it; there is no score anyway. */
    private static Outcome.Status status(Finished.Status status) {
        return switch (status) {
            case PASSED -> Outcome.Status.PASSED;
            case FAILED, TROUBLE -> Outcome.Status.FAILED;
            case SPENT -> Outcome.Status.SPENT;
        };
    }

    private void add(LabManifest.Test test, Outcome outcome) {
        outcomes.add(outcome);
        if (outcome.hasPassed()) {
            passed.add(test.id());
        }
        progress.finished(test, outcome);
    }

    /** Whether the CPU-time backstop has ended the examination, and with it the child. */
    boolean isOverrun() {
        return isOverrun;
    }

    /** Whether the child has begun to trace a failure and has not reported it. */
    boolean isTracing() {
        return isTracing;
    }

    boolean isDone() {
        return isDone;
    }

    List<Outcome> outcomes() {
        return List.copyOf(outcomes);
    }

    /** What is wrong with tests themselves; empty if all is well. */
    List<String> brokenTests() {
        return List.copyOf(brokenTests);
    }

    String javaVersion() {
        return ready.map(one -> PrintableText.line(one.javaVersion(), MOST_RULE_CHARS)).orElse("");
    }

    String printed() {
        return printed.map(one -> PrintableText.lines(one.text(), Printed.MOST_CHARS)).orElse("");
    }

    long printedDroppedChars() {
        return printed.map(one -> Math.max(0, one.droppedChars())).orElse(0L);
    }
}
