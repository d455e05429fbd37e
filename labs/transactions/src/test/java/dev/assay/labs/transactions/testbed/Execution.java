package dev.assay.labs.transactions.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.transactions.Transaction;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;

/** One call of a coordinator's {@code execute}. A test can plan faults for it, and wait for it within a time limit. */
public final class Execution {
    private static final long UNCONTENDED_MILLIS_PER_KEY = 200;
    private static final long RECOVERY_MILLIS_PER_KEY = 5_000;
    /** Where a time limit is a convention, graded tests allow this multiple of it. */
    private static final int TOLERATED_FACTOR = 2;
    /** Longer than a call takes, and shorter than its timeout. */
    private static final long SETTLE_MILLIS = 50;

    private final TransactionSystem system;
    private final Instance instance;
    private final Transaction transaction;
    private final Request<?> request;
    private final Map<Integer, Fault> plannedFaults = new HashMap<>();
    private final boolean isRetry;
    private final int keyCount;
    private final int earlierMoves;
    private boolean hasRunAlone = true;
    private int calls;
    private int failedCalls;
    private boolean isInDoubt;
    private boolean isOutagePlanned;

    Execution(
            TransactionSystem system, Instance instance, Transaction transaction, Request<?> request, boolean isRetry) {
        this.system = system;
        this.instance = instance;
        this.transaction = transaction;
        this.request = request;
        this.isRetry = isRetry;
        keyCount = transaction.keys().size();
        earlierMoves = system.groups().moveCount();
    }

    /**
     * Plans a fault.
     *
     * @param call counted from 0, including calls to the directory; nothing happens if there are fewer calls
     */
    public Execution failAt(int call, Fault fault) {
        plannedFaults.put(call, fault);
        return this;
    }

    /** Plans an outage that begins at a call, which is counted as in {@link #failAt}. */
    Execution outageAt(int call, Outage outage) {
        int index = instance.calls() - calls + call;
        return outageAt(made -> made.index() == index, outage);
    }

    /** Plans an outage that begins at the first of its calls that is selected. */
    Execution outageAt(Predicate<PortCall> isFirst, Outage outage) {
        isOutagePlanned = true;
        Predicate<PortCall> trigger = call -> {
            boolean begins = !hasEnded() && call.instance().equals(instance.name()) && isFirst.test(call);
            if (begins) {
                isOutagePlanned = false;
                system.noteOutage(outage, call);
            }
            return begins;
        };
        system.world().outages().beginAt(trigger, outage);
        return this;
    }

    /** Lets time pass until it has ended without an outage, or its outage is over. */
    Execution awaitOutage() {
        awaitFault();
        system.world().runFor(system.world().outages().remainingMillis());
        return this;
    }

    /** The number of calls that it has made. */
    public int calls() {
        return calls;
    }

    /** Whether it has returned, or its coordinator has crashed. */
    public boolean hasEnded() {
        return request.state() != Request.State.RUNNING;
    }

    /** Lets time pass until it has ended. */
    public Execution await() {
        system.await(this::hasEnded);
        return this;
    }

    /** Lets time pass until it has ended or the planned faults have been injected, and then for 50 ms more. */
    public Execution awaitFault() {
        system.await(() -> hasEnded() || (plannedFaults.isEmpty() && !isOutagePlanned));
        system.world().runFor(SETTLE_MILLIS);
        return this;
    }

    /** Requires that it ends within the contract's limit for a transaction that has nothing to wait for. */
    public Execution awaitUncontended() {
        return awaitUncontended(0, 1);
    }

    /** The same for a graded test whose subject is not speed. */
    void awaitRoughlyUncontended() {
        awaitUncontended(0, TOLERATED_FACTOR);
    }

    /** The same with extra time for a solution that is slow even on an idle system. */
    void awaitUndelayed(long graceMillis) {
        awaitUncontended(graceMillis, 1);
    }

    private Execution awaitUncontended(long graceMillis, int toleratedFactor) {
        return awaitWithin(
                uncontendedMillis() + graceMillis,
                toleratedFactor,
                "slow",
                "A transaction that had nothing to wait for took more than 200 ms for each key plus 200 ms.");
    }

    /** Requires that it ends within the contract's limit for the coordinators that have crashed or paused so far. */
    public Execution awaitDespiteStalls() {
        return awaitWithin(
                RECOVERY_MILLIS_PER_KEY * keyCount * Math.max(1, stalls()),
                TOLERATED_FACTOR,
                "blocked",
                "A transaction was blocked for more than 5 s for each key, although all groups were reachable and no"
                        + " other coordinator was active.");
    }

    /** Requires that it ends while only the directory and its own groups are reachable. It may try to call others. */
    void awaitWithOwnGroups() {
        awaitWithin(
                TransactionSystem.PROGRESS_MILLIS,
                1,
                "slow",
                "A transaction on unused keys did not end while only the directory and its own groups were reachable.");
    }

    /** Records that another execution runs at the same time. */
    void noteCompany() {
        hasRunAlone = false;
    }

    /** Any failed call may be the last of its outage, so the pause after it must fit into the limit for recovery. */
    void requireShortPause(long pauseMillis) {
        if (pauseMillis <= RECOVERY_MILLIS_PER_KEY
                || !hasRunAlone
                || system.groups().moveCount() > earlierMoves) {
            return;
        }
        long limitMillis = uncontendedMillis() + RECOVERY_MILLIS_PER_KEY * keyCount * (1 + stalls());
        if (Conventions.exceeds(pauseMillis, limitMillis, TOLERATED_FACTOR * limitMillis)) {
            throw Violation.of(
                            "blocked",
                            "After a failed call, a coordinator that ran alone waited more than 5 s for each key before its next call.",
                            instance.name() + " waited " + pauseMillis
                                    + " ms after a failed call. An outage can end at any moment, and ["
                                    + Programs.describe(transaction.program()) + "] must then end within " + limitMillis
                                    + " ms.")
                    .withHint("Limit the pause between two tries to a second or two.")
                    .about(instance.name());
        }
    }

    private long uncontendedMillis() {
        return UNCONTENDED_MILLIS_PER_KEY * (keyCount + 1);
    }

    private long stalls() {
        return system.world().injectedFaults().stream()
                .filter(Execution::isStall)
                .count();
    }

    private static boolean isStall(Fault fault) {
        return fault instanceof Fault.Pause || fault instanceof Fault.CrashBefore || fault instanceof Fault.CrashAfter;
    }

    private Execution awaitWithin(long limitMillis, int toleratedFactor, String rule, String statement) {
        long toleratedEndMillis = system.world().nowMillis() + toleratedFactor * limitMillis;
        boolean isInTime = system.world().runUntilPure(this::hasEnded, limitMillis);
        if (!isInTime && toleratedFactor > 1 && !Conventions.areEnforced()) {
            system.world()
                    .runUntilPure(
                            this::hasEnded, toleratedEndMillis - system.world().nowMillis());
        }
        if (!hasEnded()) {
            throw Violation.of(
                    rule,
                    statement,
                    "execute must return within " + limitMillis + " ms, but " + instance.name()
                            + " is still executing [" + Programs.describe(transaction.program()) + "]. " + statement
                            + system.world().waiting());
        }
        return this;
    }

    String coordinatorName() {
        return instance.name();
    }

    Request<?> request() {
        return request;
    }

    /** Counts a call, and returns the fault that was planned for it, if any. */
    Optional<Fault> nextCall() {
        return Optional.ofNullable(plannedFaults.remove(calls++));
    }

    int failedCalls() {
        return failedCalls;
    }

    /** Reports the situations of a call that has a fault. */
    void reportSituations(PortCall call, CallOutcome outcome) {
        boolean isToDirectory = call.port().equals(ShardedGroups.DIRECTORY);
        (isToDirectory ? Situation.DIRECTORY_CALL : Situation.GROUP_CALL).reached(outcome);
        if (isRetry) {
            Situation.RETRY_CALL.reached(outcome);
        }
        if (outcome != CallOutcome.SLOW && outcome != CallOutcome.CRASH) {
            failedCalls++;
            Situation.RETIRED_GROUP.reachedIf(system.groups().isToRetiredGroup(call));
            Situation.REFUSED_IN_DOUBT.reachedIf(isInDoubt && outcome == CallOutcome.REFUSED);
            isInDoubt |= !isToDirectory && outcome != CallOutcome.REFUSED;
        }
    }
}
