package dev.assay.exam.child;

import dev.assay.exam.protocol.ExaminationOrder;
import dev.assay.exam.protocol.Finished;
import dev.assay.exam.protocol.ReplayOrder;
import dev.assay.simulator.Mix;
import dev.assay.simulator.fuel.CountedWork;
import dev.assay.simulator.threads.Choices;
import dev.assay.simulator.threads.RacePolicy;
import dev.assay.simulator.threads.Scheduler;
import dev.assay.simulator.threads.ThreadFailure;
import dev.assay.simulator.threads.ThreadStep;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Runs one test of a lab with threads under many schedules, and shrinks the first that fails. */
final class ThreadedTest {
    /** An expensive test gets fewer schedules: {@link #MIN_SCHEDULES} within the larger budget, and more within the smaller. */
    private static final long SEARCH_FUEL = 200_000_000;

    private static final long MAX_SEARCH_FUEL = 1_000_000_000;
    private static final int MIN_SCHEDULES = 20;
    private static final int MAX_SHRINK_RUNS = 150;

    /** JUnit's own work in one run, which the CPU-time backstop has to know about. */
    private static final int EVENTS_PER_RUN = 6_000;

    /** In place of the deviations of a run that has too many: the seed makes the decisions. */
    private static final List<Long> FROM_SEED = List.of(-1L);

    private final ExaminationOrder order;
    private final ExaminationOrder.Test test;
    private final JUnitTests tests;
    private final long budget;
    private final RacePolicy policy;

    /** Kept while no run touches a static field, because loading classes takes longer than most runs. */
    private JUnitLoader loader;

    private long spent;

    /** One run. It is inconclusive if the scheduler could not continue it. */
    private record Run(Finished result, ReplayOrder replay, boolean hasThreads, boolean isInconclusive) {
        boolean hasPassed() {
            return result.status() == Finished.Status.PASSED;
        }

        boolean failsLike(Run other) {
            return result.rule().equals(other.result.rule())
                    && result.statement().equals(other.result.statement());
        }
    }

    ThreadedTest(ExaminationOrder order, ExaminationOrder.Test test, JUnitTests tests) {
        this.order = order;
        this.test = test;
        this.tests = tests;
        budget = tests.budget(test);
        policy = switch (test.threads().orElseThrow().failingRaces()) {
            case ALL -> RacePolicy.FAIL;
            case IN_SUBMISSION -> RacePolicy.FAIL_IN_SUBMISSION;
            case NONE -> RacePolicy.ADVICE;
        };
    }

    Examination.TestResult run() {
        if (order.replay().isPresent()) {
            return recorded(order.replay().get(), 0);
        }
        long schedules = (long) test.threads().orElseThrow().schedules() * order.seedFactor();
        List<Run> passed = new ArrayList<>();
        List<Run> inconclusive = new ArrayList<>();
        for (int index = 0;
                index < schedules
                        && spent / order.seedFactor() < (index < MIN_SCHEDULES ? MAX_SEARCH_FUEL : SEARCH_FUEL);
                index++) {
            Run run = once(
                    new ReplayOrder(Mix.of(order.rootSeedOf(test), test.id(), index), FROM_SEED), Optional.empty());
            if (!run.hasPassed() && !run.isInconclusive()) {
                return failed(run, index);
            }
            (run.hasPassed() ? passed : inconclusive).add(run);
            if (!run.hasThreads()) {
                break;
            }
        }
        if (inconclusive.size() > passed.size()) {
            return failed(inconclusive.getFirst(), 0);
        }
        Finished result = passed.stream()
                .map(Run::result)
                .max(Comparator.comparing((Finished one) ->
                                one.observations().toleratedRace().isPresent())
                        .thenComparingLong(Finished::fuelSpent))
                .orElseThrow();
        tests.charge(result, budget);
        return new Examination.TestResult(result, Optional.empty());
    }

    private Examination.TestResult failed(Run run, int index) {
        tests.charge(run.result(), budget);
        if (!run.hasThreads()) {
            return new Examination.TestResult(run.result(), Optional.empty());
        }
        if (order.withTraces() && run.result().status() == Finished.Status.FAILED) {
            Examination.TestResult small = recorded(shrunk(run), index);
            if (small.finished().rule().equals(run.result().rule())) {
                return small;
            }
        }
        return new Examination.TestResult(run.result().inSchedule(index, index + 1), Optional.empty());
    }

    /** Removes ever smaller stretches of the deviations for as long as the run still fails in the same way. */
    private ReplayOrder shrunk(Run failed) {
        ReplayOrder best = failed.replay();
        spent = 0;
        int runs = 0;
        for (int size = best.acts().size(); size > 0; size /= 2) {
            int from = 0;
            while (from < best.acts().size() && runs++ < MAX_SHRINK_RUNS && spent < SEARCH_FUEL) {
                List<Long> fewer = new ArrayList<>(best.acts());
                fewer.subList(from, Math.min(from + size, fewer.size())).clear();
                Run run = once(new ReplayOrder(best.seed(), fewer), Optional.empty());
                if (run.failsLike(failed)) {
                    best = run.replay();
                } else {
                    from += size;
                }
            }
        }
        return best;
    }

    private Examination.TestResult recorded(ReplayOrder replay, int index) {
        ThreadTrace trace = new ThreadTrace();
        Finished result = once(replay, Optional.of(trace)).result().inSchedule(index, index + 1);
        return new Examination.TestResult(result, trace.frame(result, replay));
    }

    private Run once(ReplayOrder replay, Optional<Consumer<ThreadStep>> recorder) {
        CountedWork.events(EVENTS_PER_RUN);
        Choices choices =
                replay.acts().equals(FROM_SEED) ? Choices.random(replay.seed()) : Choices.replaying(replay.acts());
        JUnitLoader classes = loader == null ? tests.loader(test) : loader;
        loader = null;
        Scheduler scheduler = Scheduler.begin(choices, policy, recorder);
        try {
            Finished result = ThreadVerdicts.of(
                    tests.run(test, budget, replay.seed(), () -> classes, scheduler::stop), scheduler, test.isHidden());
            spent += result.fuelSpent();
            loader = scheduler.hasUsedStatics() || result.status() == Finished.Status.SPENT ? null : classes;
            return new Run(
                    result,
                    new ReplayOrder(replay.seed(), choices.deviations().orElse(FROM_SEED)),
                    scheduler.hasStartedThreads(),
                    scheduler.failure().orElse(null) instanceof ThreadFailure.WaitInInitializer);
        } finally {
            Scheduler.end();
        }
    }
}
