package dev.assay.labs.keyvalue.testbed;

import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/** The clock of a clerk or a session. It also sees their calls, and checks how they are spaced. */
final class RetryMonitor implements Time {
    private static final long MIN_PAUSE_MILLIS = 10;
    private static final long MAX_PAUSE_MILLIS = 1_000;

    private final String client;
    private final Time clock;
    private final boolean isEnforced;
    /** For each method whose latest try found the server unavailable, the time slept since. */
    private final Map<String, Long> sleptSinceUnavailableMillis = new HashMap<>();

    private long sleptSinceCallMillis;
    private int failuresInARow;
    private boolean hasAnyCallFailed;
    private int calls;

    /** @param isEnforced whether a broken rule fails the test */
    RetryMonitor(Instance machine, boolean isEnforced) {
        this.client = machine.name();
        this.clock = machine.clock();
        this.isEnforced = isEnforced;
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
        if (isEnforced && failuresInARow > 0 && sleptSinceCallMillis > MAX_PAUSE_MILLIS) {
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
        if (isEnforced && slept != null && slept < MIN_PAUSE_MILLIS) {
            throw Violation.of(
                    "tries",
                    "The server was unavailable, and a client retried in less than 10 ms.",
                    "After Unavailable, client " + client + " retried " + method + " after " + slept
                            + " ms; it must sleep for at least 10 ms.");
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

    /** Runs one operation of a clerk, which must make exactly one call as long as none has failed. */
    <R> R operation(String method, Supplier<R> operation) {
        int callsBefore = calls;
        R result = operation.get();
        if (isEnforced && !hasAnyCallFailed && calls != callsBefore + 1) {
            throw Violation.of(
                    "calls",
                    "No call was lost, but a clerk's operation did not make exactly one call.",
                    "The clerk of client " + client + " called the server " + (calls - callsBefore) + " times for one "
                            + method + ", although no call was lost; it must call it once.");
        }
        return result;
    }
}
