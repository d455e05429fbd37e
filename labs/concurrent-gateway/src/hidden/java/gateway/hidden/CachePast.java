package gateway.hidden;

import static gateway.open.Time.pause;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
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
                    "A get whose load fails");
            assertSame(failure, thrown.getCause(), "The cause of the ExecutionException from get");
        }
    }

    /** Each load loses its waiter and is invalidated. All of them end after a newer load has stored its value. */
    @Override
    public void abandon(int calls) throws Exception {
        Gate gate = new Gate();
        List<Call<String>> outdated = new ArrayList<>();
        for (int i = 0; i < calls; i++) {
            outdated.add(startGet(key, gate));
            gate.assertEntered(i + 1, "Loads that have begun, with an invalidate after each");
            Call<String> waiter = startGet(key, gate);
            settle();
            waiter.interrupt();
            assertThrows(InterruptedException.class, waiter::result, "A get that is interrupted while it waits");
            cache.invalidate(key);
        }
        assertLoads("newest");
        gate.open();
        for (Call<String> call : outdated) {
            assertEquals(key, call.result(), "Result of a get whose load was invalidated");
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
        gate.assertEntered(callers + 1, "Loads in progress when many keys are missing, one for each key");
        gate.open();
        for (int i = 0; i < keys.size(); i++) {
            assertTrue(calls.get(i).isDone(), "A get still waits although its load has ended.");
            assertEquals(keys.get(i), calls.get(i).result(), "Result of get when many loads end together");
        }
        assertEquals(capacity, cache.size(), "size after many loads have ended together");
        clear(callers);
    }

    @Override
    public void waitFor(long millis) throws Exception {
        Gate gate = new Gate();
        List<Call<String>> calls = new ArrayList<>(List.of(startGet(key, gate), startGet(key, gate)));
        pause(millis);
        calls.add(startGet(key, gate));
        gate.assertEntered(1, "Loads of a key whose first load takes a minute");
        gate.open();
        for (Call<String> call : calls) {
            assertTrue(call.isDone(), "A get still waits although its load has ended.");
            assertEquals(key, call.result(), "Result of a get that shares a load of a minute");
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
        assertEquals(value, get(key, () -> value), "Result of get for a key that must be loaded");
    }

    private void assertStored(String value) throws Exception {
        assertEquals(value, get(key, () -> "loaded again"), "Result of get for a key that must still be stored");
    }

    private void clear(int otherKeys) {
        cache.invalidate(key);
        for (int i = 0; i < otherKeys; i++) {
            cache.invalidate("other " + i);
        }
        assertEquals(0, cache.size(), "size after every key was invalidated");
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
