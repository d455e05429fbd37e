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
        List<Response> responses = assertTakes(
                "Three concurrent calls of handle, with timeouts of 300 ms,",
                300,
                () -> Call.together(() -> gateway.handle("ann", "slow", 300), fast, fast));
        assertEquals(
                504, responses.get(0).status(), "Status for a key that loads in one second, with a timeout of 300 ms");
        assertEquals(new Response(200, "a1"), responses.get(1), "Result of handle for a fast key");
        assertEquals(new Response(200, "a1"), responses.get(2), "Result of a concurrent handle for that key");
        assertEquals(429, fast.call().status(), "Status from handle for a client without tokens");
        assertEquals(2, gateway.count(200), "count(200) after two responses with that status");
        gateway.close();
        workers.assertAllEnded();
    }

    @Test
    void refuses() throws Exception {
        Gateway gateway = gateway(3, 1, 1);
        assertEquals(502, gateway.handle("ann", "bad", 300).status(), "Status from handle when the load fails");
        gateway.close();
        assertEquals(503, gateway.handle("ann", "a", 300).status(), "Status from handle after close");
        assertEquals(1, gateway.count(503), "count(503) after one response with that status");
        gateway.handle("ann", "a", 300);
        assertEquals(
                429,
                gateway.handle("ann", "a", 300).status(),
                "Status of the fourth request with 3 tokens; a request costs one even after close");
    }

    @Test
    void leavesQueue() throws Exception {
        Gateway gateway = gateway(3, 1, 1);
        assertEquals(504, gateway.handle("ann", "slow", 200).status(), "Status when the load outlasts the timeout");
        assertEquals(
                504, gateway.handle("ann", "a", 200).status(), "Status while that load still occupies the only worker");
        assertEquals(
                200,
                gateway.handle("ann", "b", 5_000).status(),
                "Status of the next request, which needs the place in the queue of the one that timed out");
        gateway.close();
        assertEquals(0, origin.loads("a"), "Loads for a request that timed out in the queue");
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
        workers.callbacks().assertNoViolation();
    }
}
