package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.simulator.Violation;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.service.Instance;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The clock of a clerk or a session. It also sees their calls, and checks how they are spaced. */
final class RetryMonitor implements Time {
    /** Names the rules that traces from before 0.7.0 replay without. */
    static final String REVISION = "rules at every call";

    /** Far more nested calls than a retry loop needs, and fewer than the attempts during a long outage. */
    private static final int MAX_DEPTH = 500;

    private static final long MIN_PAUSE_MILLIS = 10;
    /** A retry after a shorter pause counts as immediate. Many of those in a row are a busy loop. */
    private static final long TOLERATED_MIN_PAUSE_MILLIS = 2;

    private static final int TOLERATED_IMMEDIATE_RETRIES = 5;
    private static final int TOLERATED_CALLS_PER_OPERATION = 4;

    private final String client;
    private final Time clock;
    private final boolean isEnforced;
    private final boolean countsCalls;
    private final boolean isRevised;
    /** For each method whose latest try found the server unavailable, the time slept since. */
    private final Map<String, Long> sleptSinceUnavailableMillis = new HashMap<>();

    private long sleptSinceCallMillis;
    private int failuresInARow;
    private int immediateRetries;
    private boolean hasAnyCallFailed;
    private int calls;

    /** @param countsCalls whether {@link #operation} is checked too */
    RetryMonitor(Instance machine, boolean countsCalls, boolean isRevised) {
        this.client = machine.name();
        this.clock = machine.clock();
        this.isEnforced = countsCalls || isRevised;
        this.countsCalls = countsCalls;
        this.isRevised = isRevised;
    }

    @Override
    public long now() {
        return clock.now();
    }

    @Override
    public void sleep(long millis) {
        clock.sleep(millis);
        sleptSinceCallMillis += millis;
        sleptSinceUnavailableMillis.replaceAll((_, slept) -> slept + millis);
        if (isEnforced && failuresInARow > 0 && Pacing.isLongPause(sleptSinceCallMillis)) {
            throw Violation.of(
                    "tries",
                    "A client slept for more than 1,000 ms before it retried a failed call.",
                    "Client " + client + " slept for " + sleptSinceCallMillis
                            + " ms after a failed call; the limit is 1,000 ms.");
        }
    }

    /** Makes one call of the server. */
    <R> R call(String method, Supplier<R> call) {
        Long slept = sleptSinceUnavailableMillis.remove(method);
        immediateRetries = slept != null && slept < TOLERATED_MIN_PAUSE_MILLIS ? immediateRetries + 1 : 0;
        boolean isEarly = isEnforced && slept != null && slept < MIN_PAUSE_MILLIS;
        if (isEarly && (immediateRetries > TOLERATED_IMMEDIATE_RETRIES || Conventions.areEnforced())) {
            throw Violation.of(
                    "tries",
                    "The server was unavailable, and a client retried in less than 10 ms.",
                    "After Unavailable, client " + client + " retried " + method + " after " + slept
                            + " ms; it must sleep for at least 10 ms.");
        }
        if (isRevised) {
            requireNoRecursion();
        }
        calls++;
        sleptSinceCallMillis = 0;
        try {
            R answer = call.get();
            Situation.LONG_OUTAGE.reachedIf(failuresInARow > 1_000);
            failuresInARow = 0;
            return answer;
        } catch (PortException failure) {
            failuresInARow++;
            hasAnyCallFailed = true;
            if (failure instanceof Unavailable) {
                sleptSinceUnavailableMillis.put(method, 0L);
            }
            throw failure;
        }
    }

    /** Runs one operation of a clerk, which must make exactly one call if that call is answered. */
    <R> R operation(String method, Supplier<R> operation) {
        int callsBefore = calls;
        if (isRevised) {
            hasAnyCallFailed = false;
        }
        R result = operation.get();
        if (countsCalls && !hasAnyCallFailed && isWrongCallCount(method, calls - callsBefore)) {
            throw Violation.of(
                    "calls",
                    "No call was lost, but a clerk's operation did not make exactly one call.",
                    "The clerk of client " + client + " called the server " + (calls - callsBefore) + " times for one "
                            + method + ", although no call was lost; it must call it once.");
        }
        return result;
    }

    /** A clerk may know that a write is outdated, but only the server can answer a read. */
    private static boolean isWrongCallCount(String method, int count) {
        return Conventions.fallsBelow(count, 1, method.equals("get") ? 1 : 0)
                || Conventions.exceeds(count, 1, TOLERATED_CALLS_PER_OPERATION);
    }

    private void requireNoRecursion() {
        if (Fuel.depth() > MAX_DEPTH) {
            throw Violation.of(
                            "gives up",
                            "A client retries by recursion, so its stack overflows if it has to wait long enough.",
                            "Client " + client + " called the server from more than " + MAX_DEPTH
                                    + " nested calls. Its stack overflows if it has to wait long enough.")
                    .withHint("Retry in a loop. A method that calls itself uses more of the stack for each attempt.");
        }
    }
}
