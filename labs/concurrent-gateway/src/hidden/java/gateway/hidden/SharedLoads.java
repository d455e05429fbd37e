package gateway.hidden;

import static gateway.open.Time.pause;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.Gateway;
import gateway.Gateway.Response;
import gateway.LoadingCache;
import gateway.RateLimiter;
import gateway.WorkerPool;
import gateway.open.Call;
import gateway.open.Origin;
import gateway.open.Workers;
import gateway.stress.CallRules;
import gateway.stress.CheckedCache;
import gateway.stress.CheckedGateway;
import gateway.stress.MarkedThreads;
import gateway.stress.Scenario;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;

/** Several callers want the same slow key, and any one of them leaves. The others must not notice. */
final class SharedLoads {
    private final Random random = new Random();
    private final Origin origin;

    SharedLoads(Origin origin) {
        this.origin = origin;
    }

    private Function<String, String> loader(long loadMillis) {
        return key -> {
            String value = origin.apply(key);
            origin.callbacks().pause(key.startsWith("shared") ? loadMillis : 0);
            return value;
        };
    }

    /** Other keys also come and go during the load. A draw follows, so this scene cannot have the {@link CallRules}. */
    void inCache() throws Exception {
        long millis = Scenario.longWaitMillis(random);
        LoadingCache<String, String> cache = new LoadingCache<>(1, loader(millis));
        List<Call<String>> calls = new ArrayList<>();
        for (int left = millis > 1_000 ? 3 : random.nextInt(2, 7); left > 0; left--) {
            calls.add(Call.start(() -> cache.get("shared")));
            pause(60);
        }
        Call<String> victim = calls.remove(random.nextInt(1, calls.size()));
        victim.interrupt();
        assertThrows(
                InterruptedException.class,
                victim::result,
                "[shown] A get of a key that another thread was loading was interrupted, and did not throw InterruptedException.");
        cache.get("x");
        cache.get("y");
        cache.invalidate(random.nextBoolean() ? "x" : "y");
        pause(millis - 700);
        calls.add(Call.start(() -> cache.get("shared")));
        for (Call<String> call : calls) {
            assertEquals(
                    "shared1",
                    call.result(),
                    "[shown] A get did not share a long load, during which a waiter was interrupted and other keys were loaded and invalidated.");
        }
        assertEquals(
                "shared1",
                cache.get("shared"),
                "[shown] A value was not stored after a load during which other keys were loaded and invalidated.");
    }

    /** The loading thread is interrupted, and its loader finishes anyway. Another key has the same text and hash code. */
    void withInterruptedLoader() throws Exception {
        Function<Number, String> loader = key -> {
            origin.callbacks().pause(400);
            if (key instanceof Long) {
                return "long";
            }
            if (origin.apply("int").equals("int1")) {
                Thread.currentThread().interrupt();
            }
            return "int";
        };
        CheckedCache<Number> cache = new CheckedCache<>(2, loader, origin.callbacks());
        Call<Boolean> loading = Call.start(() -> Scenario.completes(() -> cache.get(1_000)));
        pause(100);
        assertEquals(
                List.of("int", "long"),
                Call.together(() -> cache.get(1_000), () -> cache.get(1_000L)),
                "[shown] get returned a wrong value for one of two unequal keys with the same text and hash code, while a loading thread was interrupted.");
        loading.result();
    }

    /** The request that leaves may be loading, waiting for the load, or queued. */
    void inGateway(Workers workers) throws Exception {
        MarkedThreads factory = new MarkedThreads(workers);
        LoadingCache<String, String> cache = new LoadingCache<>(1, factory.inWorker(loader(600)));
        WorkerPool pool = new WorkerPool(random.nextInt(1, 4), 3, factory);
        RateLimiter limiter = new RateLimiter(5, 100, () -> 0);
        CheckedGateway gateway =
                new CheckedGateway(new Gateway(limiter, cache, pool), new CallRules(workers.callbacks()));
        int leaving = random.nextInt(3);
        boolean timesOut = random.nextBoolean();
        if (random.nextInt(3) == 0) {
            pool.execute(() -> workers.callbacks().pause(600));
            pause(60);
        }
        List<Call<Response>> calls = new ArrayList<>();
        long[] startNanos = new long[3];
        for (int i = 0; i < 3; i++) {
            long timeoutMillis = i == leaving && timesOut ? 250 : 1L << 32;
            startNanos[i] = System.nanoTime();
            calls.add(gateway.startUnchecked("u", "shared", timeoutMillis));
            pause(60);
        }
        Call<Response> victim = calls.remove(leaving);
        if (timesOut) {
            Response response = gateway.judge(startNanos[leaving], 250, victim.result());
            assertEquals(
                    504,
                    response.status(),
                    "[shown] handle did not return status 504 when a shared load outlasted its timeout.");
        } else {
            victim.interrupt();
            assertThrows(
                    InterruptedException.class,
                    victim::result,
                    "[shown] handle did not throw InterruptedException when it was interrupted before its result was ready.");
        }
        pause(1_200);
        for (Call<Response> call : calls) {
            assertTrue(
                    call.isDone(),
                    "[shown] A request got no answer after another request for its key had timed out or was interrupted.");
            assertEquals(
                    new Response(200, "shared1"),
                    call.result(),
                    "[shown] A request with a very long timeout did not get the shared load's value after another request for its key had timed out or was interrupted.");
        }
        cache.invalidate("shared");
        assertEquals(
                "shared2",
                gateway.handle("u", "shared", 5_000).body(),
                "[shown] handle did not return a newly loaded value after the key was invalidated in the cache.");
        gateway.close();
        assertEquals(
                503,
                gateway.handle("u", "shared", 500).status(),
                "[shown] handle did not return status 503 for a cached key after close.");
        assertTrue(limiter.available("u") <= 1, "[shown] An accepted request did not cost its client a token.");
    }
}
