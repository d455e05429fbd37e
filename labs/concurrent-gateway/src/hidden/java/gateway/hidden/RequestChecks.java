package gateway.hidden;

import static gateway.open.Time.assertTakes;
import static gateway.open.Time.settle;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import gateway.Gateway;
import gateway.Gateway.Response;
import gateway.LoadingCache;
import gateway.RateLimiter;
import gateway.WorkerPool;
import gateway.open.Call;
import gateway.open.Origin;
import gateway.open.Workers;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Part D. */
final class RequestChecks {
    private final Origin origin = new Origin();
    private final Workers workers = new Workers();

    private CheckedGateway gateway(int tokens, int threads, int queueCapacity) {
        MarkedThreads factory = new MarkedThreads(workers);
        Gateway gateway = new Gateway(
                new RateLimiter(tokens, 100, () -> 0),
                new LoadingCache<>(8, factory.inWorker(origin)),
                new WorkerPool(threads, queueCapacity, factory));
        return new CheckedGateway(gateway, new CallRules(workers.callbacks()));
    }

    /** For the scene that cannot have the {@link CallRules}. */
    private Gateway unchecked(int tokens, int threads, int queueCapacity) {
        return new Gateway(
                new RateLimiter(tokens, 100, () -> 0),
                new LoadingCache<>(8, origin),
                new WorkerPool(threads, queueCapacity, workers));
    }

    @Test
    void statusesAndCounts() throws Exception {
        CheckedGateway gateway = gateway(2, 2, 4);
        Callable<Integer> request = () -> gateway.handle("u", "p", 500).status();
        assertEquals(
                2,
                Collections.frequency(Call.together(request, request, request, request), 200),
                "A client with 2 tokens made 4 requests at once. Responses with status 200");
        assertEquals(new Response(429, ""), gateway.handle("u", "q", 500), "The response to a client without tokens");
        assertEquals(new Response(502, ""), gateway.handle("w", "bad", 500), "The response when the load fails");
        gateway.close();
        assertEquals(0, origin.loads("q"), "Loads for a request that got status 429");
        assertEquals(
                List.of(2L, 3L, 1L, 0L),
                List.of(gateway.count(200), gateway.count(429), gateway.count(502), gateway.count(504)),
                "count(200), count(429), count(502) and count(504) after 6 responses");
    }

    @Test
    void requestsOverlap() throws Exception {
        CheckedGateway gateway = gateway(3, 3, 3);
        assertEquals(
                List.of("slow x1", "slow y1", "slow x1"),
                assertTakes(
                        1_000,
                        () -> Call.together(
                                () -> gateway.handle("u", "slow x", 5_000).body(),
                                () -> gateway.handle("u", "slow y", 5_000).body(),
                                () -> gateway.handle("w", "slow x", 5_000).body())),
                "Bodies from concurrent calls of handle, two of which must share a load");
        gateway.close();
    }

    @Test
    void deadlinesUnderOverload() throws Exception {
        Gateway gateway = unchecked(9, 1, 1);
        assertEquals(
                504,
                assertTakes(200, () -> gateway.handle("u", "slow", 200)).status(),
                "Status from handle when the load outlasts the timeout");
        Call<Response> queued = Call.start(() -> assertTakes(200, () -> gateway.handle("u", "p", 200)));
        settle();
        assertEquals(
                503,
                assertTakes(0, () -> gateway.handle("u", "p", 200)).status(),
                "Status from handle when the queue is full");
        assertEquals(504, queued.result().status(), "Status from handle when the timeout passes in the queue");
        Call<Response> abandoned = Call.start(() -> gateway.handle("u", "p", 5_000));
        settle();
        abandoned.interrupt();
        assertThrows(
                InterruptedException.class, abandoned::result, "A call of handle that is interrupted while it waits");
        assertEquals(
                new Response(200, "slow1"),
                gateway.handle("u", "slow", 5_000),
                "Result of handle after earlier requests timed out or were interrupted");
        gateway.close();
        assertEquals(0, origin.loads("p"), "Loads for requests that must have left the queue");
        assertEquals(
                List.of(1L, 1L, 2L),
                List.of(gateway.count(200), gateway.count(503), gateway.count(504)),
                "count(200), count(503) and count(504) after 4 responses and an interrupted request");
        new SharedLoads(origin).inGateway(workers);
    }

    @Test
    void shutdownWithRequests() throws Exception {
        CheckedGateway gateway = gateway(9, 1, 2);
        Call<Response> running = gateway.startUnchecked("u", "slow", 5_000);
        settle();
        Call<Response> racing = gateway.startUnchecked("u", "p", 5_000);
        gateway.close();
        workers.assertAllEnded();
        assertEquals(200, running.result().status(), "Status of a request that was running when close was called");
        assertEquals(
                origin.loads("p") == 1 ? 200 : 503,
                racing.result().status(),
                "Status of a request during close: 200 if its key was loaded, and otherwise 503");
        assertEquals(503, gateway.handle("u", "q", 5_000).status(), "Status from handle after close");
        Scenario.oneIn(4, () -> closeTwice(new Random().nextBoolean()));
    }

    /** Whether the first call still waits or was interrupted, the second one waits for the workers. */
    private void closeTwice(boolean interrupts) throws Exception {
        CheckedGateway gateway = gateway(9, 1, 2);
        Call<Response> running = Call.start(() -> gateway.handle("u", "slow x", 5_000));
        settle();
        Call<Boolean> first = Call.start(() -> Scenario.completes(gateway::close));
        settle();
        if (interrupts) {
            first.interrupt();
            settle();
        }
        gateway.close();
        workers.assertAllEnded();
        first.result();
        assertEquals(
                200, running.result().status(), "Status of a request that was running when close was called twice");
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
        workers.callbacks().assertNoViolation();
    }
}
