package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Values;
import dev.assay.kit.port.Ids;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.Violation;
import java.util.ArrayDeque;
import java.util.Deque;

/** One client's lock. Each of its calls and sleeps is checked against the contract of {@link Lock}. */
final class ObservedLock implements Lock {
    private static final long SECOND_MILLIS = 1_000;

    /** The contract's 60 polls, and room for the calls that take the lock. */
    private static final int MAX_CALLS_PER_SECOND = 70;
    /** A client that exceeds the rate with more calls in a row than this is in a busy loop. */
    private static final int TOLERATED_CALLS_WITHOUT_SLEEP = 20;

    private final String name;
    private final KeyValueSystem.Client client;
    private final StoreCalls calls;
    private final Time clock;
    private final Lock lock;
    private final Deque<Long> recentCallsMillis = new ArrayDeque<>();
    private boolean isAcquiring;
    private long sleptSinceCallMillis;
    private int callsSinceSleep;
    private long seenVersion;
    private long writesBeforeAcquire;

    ObservedLock(KeyValueSolution solution, String name, KeyValueSystem.Client client, StoreCalls calls, Ids ids) {
        this.name = name;
        this.client = client;
        this.calls = calls;
        this.clock = client.machine().clock();
        this.lock = solution.lock(new CheckedStore(), name, new CheckedClock(), ids);
    }

    @Override
    public void acquire() {
        recentCallsMillis.clear();
        callsSinceSleep = 0;
        sleptSinceCallMillis = 0;
        writesBeforeAcquire = calls.writes();
        isAcquiring = true;
        lock.acquire();
        isAcquiring = false;
    }

    @Override
    public void release() {
        long writesBefore = calls.writes();
        // Checked only now, because a second holder in the meantime makes the clearer failure.
        if (writesBefore == writesBeforeAcquire) {
            throw violation(
                    "one holder",
                    "acquire returned although the store had accepted none of its writes, so another client could take the lock too.");
        }
        lock.release();
        if (calls.writes() == writesBefore) {
            throw violation(
                            "ends",
                            "release returned although the store had accepted none of its writes, so the lock is still held.")
                    .withHint(
                            "release must write the value that means free, over the version that the key had after acquire.");
        }
    }

    private void checkCall(String key) {
        boolean containsName = key != null && key.contains(name);
        if (!name.equals(key) && (!containsName || Conventions.areEnforced())) {
            throw violation("API", "A lock used a key other than its name.")
                    .about(name, key)
                    .withHint(
                            "Use the lock's name as the key, unchanged. Other keys belong to other users of the store.");
        }
        long nowMillis = clock.now();
        sleptSinceCallMillis = 0;
        recentCallsMillis.add(nowMillis);
        while (recentCallsMillis.getFirst() <= nowMillis - SECOND_MILLIS) {
            recentCallsMillis.removeFirst();
        }
        callsSinceSleep++;
        int recentCalls = recentCallsMillis.size();
        boolean isBusy = callsSinceSleep > TOLERATED_CALLS_WITHOUT_SLEEP && recentCalls > MAX_CALLS_PER_SECOND;
        if (isAcquiring && (isBusy || Pacing.pollsTooOften(recentCalls, MAX_CALLS_PER_SECOND))) {
            throw violation(
                    "patience", "A client that waited for a lock called the store more than 60 times a second.");
        }
    }

    private Violation violation(String rule, String statement) {
        return Violation.of(
                        rule,
                        statement,
                        "Client " + client.machine().name() + ", lock " + Values.text(name) + ": " + statement)
                .about(name);
    }

    private final class CheckedStore implements KeyValues {
        @Override
        public Versioned<String> get(String key) {
            checkCall(key);
            Versioned<String> found = client.store().get(key);
            if (found.version() != seenVersion) {
                // After a lost race a client may retry at once, so this read and the write before it are free.
                seenVersion = found.version();
                recentCallsMillis.pollLast();
                recentCallsMillis.pollLast();
            }
            return found;
        }

        @Override
        public PutResult put(String key, String value, long version) {
            checkCall(key);
            return client.store().put(key, value, version);
        }
    }

    private final class CheckedClock implements Time {
        @Override
        public long now() {
            return clock.now();
        }

        @Override
        public void sleep(long millis) {
            clock.sleep(millis);
            sleptSinceCallMillis += millis;
            if (millis > 0) {
                callsSinceSleep = 0;
            }
            if (isAcquiring && Pacing.isLongPause(sleptSinceCallMillis)) {
                throw violation(
                        "patience",
                        "acquire slept for more than a second between two calls, but it must take a free lock within a second.");
            }
        }
    }
}
