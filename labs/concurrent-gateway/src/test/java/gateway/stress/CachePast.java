package gateway.stress;

import static gateway.open.Time.pause;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.open.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Brings a cache into a starting state, in which it is empty. It mostly uses a key that the random calls use too. */
record CachePast(CheckedCache<String> cache, int capacity, String key, ThreadLocal<Supplier<String>> ownLoad)
        implements StartingState.Past {
    @Override
    public void succeed(int calls) throws Exception {
        assertLoads("first");
        for (int i = 0; i < calls; i++) {
            assertStored("first");
        }
        for (int i = 0; i < capacity; i++) {
            get("other " + i, () -> "first");
        }
        assertLoads("second");
        clear(capacity);
    }

    @Override
    public void fail(int calls) {
        for (int i = 0; i < calls; i++) {
            RuntimeException failure = new IllegalStateException("planned", new Work.Failure("the service"));
            ExecutionException thrown = assertThrows(
                    ExecutionException.class,
                    () -> get(key, () -> {
                        throw failure;
                    }),
                    "[shown] get did not throw ExecutionException for a key whose load fails.");
            Throwable cause = thrown.getCause();
            assertTrue(
                    cause != null && (failure.equals(cause) || failure.equals(cause.getCause())),
                    "[shown] The ExecutionException from get did not have the loader's exception as its cause.");
        }
    }

    /** Each load loses its waiter and is invalidated. All of them end after a newer load has stored its value. */
    @Override
    public void abandon(int calls) throws Exception {
        Gate gate = new Gate();
        List<Call<String>> outdated = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            outdated.add(startGet(key, gate));
            gate.assertEntered(
                    i + 1,
                    "[shown] get did not start exactly one new load after the load in progress was invalidated.");
            Call<String> waiter = startGet(key, gate);
            settle();
            waiter.interrupt();
            assertThrows(
                    InterruptedException.class,
                    waiter::result,
                    "[shown] A get of a key that another thread was loading was interrupted, and did not throw InterruptedException.");
            cache.invalidate(key);
        }
        assertLoads("newest");
        gate.open();
        for (Call<String> call : outdated) {
            assertEquals(
                    key, call.result(), "[shown] A get whose load was invalidated did not return that load's value.");
        }
        assertStored("newest");
        clear(0);
    }

    @Override
    public void crowd(int callers) throws Exception {
        Gate gate = new Gate();
        List<String> keys = new ArrayList<>();
        for (int i = 0; i < callers; i++) {
            keys.add(key);
            keys.add("other " + i);
        }
        List<Call<String>> calls = keys.stream().map(one -> startGet(one, gate)).toList();
        gate.assertEntered(
                callers + 1,
                "[shown] When many keys were missing at once, the cache did not run exactly one load for each in parallel.");
        gate.open();
        for (int i = 0; i < keys.size(); i++) {
            assertTrue(calls.get(i).isDone(), "[shown] A get was still waiting although its load had ended.");
            assertEquals(
                    keys.get(i),
                    calls.get(i).result(),
                    "[shown] get returned a wrong value when many loads ended together.");
        }
        assertEquals(
                capacity, cache.size(), "[shown] size differed from the capacity after many loads had ended together.");
        clear(callers);
    }

    @Override
    public void waitFor(long millis) throws Exception {
        Gate gate = new Gate();
        List<Call<String>> calls = new ArrayList<>(List.of(startGet(key, gate), startGet(key, gate)));
        pause(millis);
        calls.add(startGet(key, gate));
        gate.assertEntered(1, "[shown] Gets of one key did not share a very slow load.");
        gate.open();
        for (Call<String> call : calls) {
            assertTrue(call.isDone(), "[shown] A get was still waiting although its load had ended.");
            assertEquals(key, call.result(), "[shown] A get that shared a very slow load did not return its value.");
        }
        assertStored(key);
        clear(0);
    }

    @Override
    public void idle(long millis) throws Exception {
        assertLoads("old");
        pause(millis);
        assertStored("old");
        clear(0);
    }

    private void assertLoads(String value) throws Exception {
        assertEquals(
                value,
                get(key, () -> value),
                "[shown] get did not load a key that was new, invalidated or due for eviction.");
    }

    private void assertStored(String value) throws Exception {
        assertEquals(
                value,
                get(key, () -> "loaded again"),
                "[shown] get did not return the latest stored value of a key that was neither invalidated nor due for eviction.");
    }

    private void clear(int otherKeys) {
        cache.invalidate(key);
        for (int i = 0; i < otherKeys; i++) {
            cache.invalidate("other " + i);
        }
        assertEquals(0, cache.size(), "[shown] size was not zero after every key had been invalidated.");
    }

    private Call<String> startGet(String wanted, Gate gate) {
        return Call.start(() -> get(wanted, () -> {
            gate.run();
            return wanted;
        }));
    }

    private String get(String wanted, Supplier<String> load) throws Exception {
        ownLoad.set(load);
        return cache.get(Scenario.copyOf(wanted));
    }
}
