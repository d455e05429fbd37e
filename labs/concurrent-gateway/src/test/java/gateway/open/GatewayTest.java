package gateway.open;

import static gateway.open.Time.assertTakes;
import static org.junit.jupiter.api.Assertions.assertEquals;

import gateway.Gateway;
import gateway.Gateway.Response;
import gateway.LoadingCache;
import gateway.RateLimiter;
import gateway.WorkerPool;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Examples for part D. */
final class GatewayTest {
    private final Origin origin = new Origin();
    private final Workers workers = new Workers();

    private Gateway gateway(int tokens, int threads, int queueCapacity) {
        return new Gateway(
                new RateLimiter(tokens, 100, () -> 0),
                new LoadingCache<>(8, origin),
                new WorkerPool(threads, queueCapacity, workers));
    }

    @Test
    void serves() throws Exception {
        Gateway gateway = gateway(3, 2, 3);
        Callable<Response> fast = () -> gateway.handle("ann", "a", 300);
        assertEquals(
                List.of(new Response(504, ""), new Response(200, "a1"), new Response(200, "a1")),
                assertTakes(
                        "Three concurrent calls of handle, with timeouts of 300 ms,",
                        300,
                        () -> Call.together(() -> gateway.handle("ann", "slow", 300), fast, fast)),
                "Results of handle for a key that loads in one second and two fast keys, with timeouts of 300 ms");
        assertEquals(429, fast.call().status(), "Status from handle for a client without tokens");
        assertEquals(2, gateway.count(200), "count(200) after two responses with that status");
        gateway.close();
        workers.assertAllEnded();
    }

    @Test
    void refuses() throws Exception {
        Gateway gateway = gateway(3, 1, 1);
        assertEquals(new Response(502, ""), gateway.handle("ann", "bad", 300), "Result of handle when the load fails");
        gateway.close();
        assertEquals(new Response(503, ""), gateway.handle("ann", "a", 300), "Result of handle after close");
        assertEquals(1, gateway.count(503), "count(503) after one response with that status");
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
        workers.callbacks().assertNoViolation();
    }
}
