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
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/** Several callers want the same slow key, and any one of them leaves. The others must not notice. */
final class SharedLoads {
    private final Random random = new Random();
    private final Origin origin;

    SharedLoads(Origin origin) {
        this.origin = origin;
    }

    private LoadingCache<String, String> cache(long loadMillis) {
        return new LoadingCache<>(1, key -> {
            String value = origin.apply(key);
            origin.callbacks().pause(key.startsWith("shared") ? loadMillis : 0);
            return value;
        });
    }

    /** Other keys also come and go during the load. */
    void inCache() throws Exception {
        long millis = Scenario.longWaitMillis(random);
        LoadingCache<String, String> cache = cache(millis);
        List<Call<String>> calls = new ArrayList<>();
        for (int left = millis > 1_000 ? 3 : random.nextInt(2, 7); left > 0; left--) {
            calls.add(Call.start(() -> cache.get("shared")));
            pause(60);
        }
        Call<String> victim = calls.remove(random.nextInt(1, calls.size()));
        victim.interrupt();
        assertThrows(InterruptedException.class, victim::result, "A get that is interrupted while it waits");
        cache.get("x");
        cache.get("y");
        cache.invalidate(random.nextBoolean() ? "x" : "y");
        pause(millis - 700);
        calls.add(Call.start(() -> cache.get("shared")));
        for (Call<String> call : calls) {
            assertEquals("shared1", call.result(), "Result of a get that shares a long load, after a waiter has left");
        }
        assertEquals("shared1", cache.get("shared"), "Result of get after a load during which other keys were used");
    }

    /** The loading thread is interrupted, and its loader finishes anyway. Another key has the same text and hash code. */
    void withInterruptedLoader() throws Exception {
        LoadingCache<Number, String> cache = new LoadingCache<>(2, key -> {
            origin.callbacks().pause(400);
            if (key instanceof Long) {
                return "long";
            }
            if (origin.apply("int").equals("int1")) {
                Thread.currentThread().interrupt();
            }
            return "int";
        });
        Call<Boolean> loading = Call.start(() -> Scenario.completes(() -> cache.get(1_000)));
        pause(100);
        assertEquals(
                List.of("int", "long"),
                Call.together(() -> cache.get(1_000), () -> cache.get(1_000L)),
                "Results of get for two keys that print alike, while a loading thread is interrupted");
        loading.result();
    }

    /** The request that leaves may be loading, waiting for the load, or queued. */
    void inGateway(Workers workers) throws Exception {
        LoadingCache<String, String> cache = cache(600);
        WorkerPool pool = new WorkerPool(random.nextInt(1, 4), 3, workers);
        Gateway gateway = new Gateway(new RateLimiter(5, 100, () -> 0), cache, pool);
        int leaving = random.nextInt(3);
        boolean timesOut = random.nextBoolean();
        if (random.nextInt(3) == 0) {
            pool.execute(() -> workers.callbacks().pause(600));
            pause(60);
        }
        List<Call<Response>> calls = new ArrayList<>();
        for (int i = 0; i < 3; i++) {
            long timeoutMillis = i == leaving && timesOut ? 250 : 1L << 32;
            calls.add(Call.start(() -> gateway.handle("u", "shared", timeoutMillis)));
            pause(60);
        }
        Call<Response> victim = calls.remove(leaving);
        if (timesOut) {
            assertEquals(504, victim.result().status(), "Status from handle when a shared load outlasts the timeout");
        } else {
            victim.interrupt();
            assertThrows(InterruptedException.class, victim::result, "A call of handle that is interrupted");
        }
        pause(1_200);
        for (Call<Response> call : calls) {
            assertTrue(call.isDone(), "A request still waits after another request for its key has left.");
            assertEquals(
                    new Response(200, "shared1"),
                    call.result(),
                    "Result of handle after another request for its key timed out or was interrupted");
        }
        cache.invalidate("shared");
        assertEquals("shared2", gateway.handle("u", "shared", 5_000).body(), "Body from handle after invalidate");
        gateway.close();
        assertEquals(503, gateway.handle("u", "shared", 500).status(), "Status for a cached key after close");
        assertEquals(429, gateway.handle("u", "shared", 500).status(), "Status after every token was spent");
    }
}
