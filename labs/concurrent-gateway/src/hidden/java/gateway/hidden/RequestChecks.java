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
import gateway.stress.CallRules;
import gateway.stress.CheckedGateway;
import gateway.stress.MarkedThreads;
import gateway.stress.Scenario;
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
                "[shown] A client made more concurrent requests than it had tokens, and the number with status 200 differed from its tokens.");
        assertEquals(
                new Response(429, ""),
                gateway.handle("u", "q", 500),
                "[shown] handle did not return status 429 to a client without tokens.");
        assertEquals(
                new Response(502, ""),
                gateway.handle("w", "bad", 500),
                "[shown] handle did not return status 502 for a key whose load fails.");
        gateway.close();
        assertEquals(0, origin.loads("q"), "[shown] The key of a request with status 429 was loaded.");
        assertEquals(
                List.of(2L, 3L, 1L, 0L),
                List.of(gateway.count(200), gateway.count(429), gateway.count(502), gateway.count(504)),
                "[shown] count differed from the number of responses with that status, after concurrent, refused and failed requests.");
    }

    @Test
    void requestsOverlap() throws Exception {
        CheckedGateway gateway = gateway(3, 3, 3);
        assertEquals(
                List.of("slow x1", "slow y1", "slow x1"),
                assertTakes(
                        "[shown] Concurrent slow requests, with a worker for each, did not take as long as one load.\nIt",
                        1_000,
                        () -> Call.together(
                                () -> gateway.handle("u", "slow x", 5_000).body(),
                                () -> gateway.handle("u", "slow y", 5_000).body(),
                                () -> gateway.handle("w", "slow x", 5_000).body())),
                "[shown] Concurrent calls of handle did not return the values of one load per key.");
        gateway.close();
    }

    @Test
    void deadlinesUnderOverload() throws Exception {
        Gateway gateway = unchecked(9, 1, 1);
        assertEquals(
                504,
                assertLoadingTakes(200, () -> gateway.handle("u", "slow", 200)).status(),
                "[shown] handle did not return status 504 when the load outlasted the timeout.");
        Call<Response> queued = Call.start(() -> assertQueuedTakes(200, () -> gateway.handle("u", "p", 200)));
        settle();
        assertEquals(
                503,
                assertRefusalTakes(0, () -> gateway.handle("u", "p", 200)).status(),
                "[shown] handle did not return status 503 although a load whose request had timed out should occupy the worker, and the queue should be full.");
        assertEquals(
                504,
                queued.result().status(),
                "[shown] handle did not return status 504 when its timeout passed in the queue.");
        Call<Response> abandoned = Call.start(() -> gateway.handle("u", "p", 5_000));
        settle();
        abandoned.interrupt();
        assertThrows(
                InterruptedException.class,
                abandoned::result,
                "[shown] After a request had timed out in the full queue, the next call of handle did not wait in its place until an interrupt, and then throw InterruptedException.");
        assertEquals(
                new Response(200, "slow1"),
                gateway.handle("u", "slow", 5_000),
                "[shown] After earlier requests had timed out or were interrupted, handle did not return the value of the load that one of them had begun.");
        gateway.close();
        assertEquals(
                0,
                origin.loads("p"),
                "[shown] The key of a request that had timed out or was interrupted in the queue was still loaded.");
        assertEquals(
                List.of(1L, 1L, 2L),
                List.of(gateway.count(200), gateway.count(503), gateway.count(504)),
                "[shown] count differed from the number of responses with that status, after timeouts, an overload and an interrupted request.");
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
        assertEquals(
                200,
                running.result().status(),
                "[shown] A request that was running when close was called did not get status 200.");
        assertEquals(
                origin.loads("p") == 1 ? 200 : 503,
                racing.result().status(),
                "[shown] A request that arrived during close was neither served with status 200, nor refused with status 503 and without a load.");
        assertEquals(
                503, gateway.handle("u", "q", 5_000).status(), "[shown] handle did not return status 503 after close.");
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
                200,
                running.result().status(),
                "[shown] A request that was running when close was called twice did not get status 200.");
    }

    private static <T> T assertLoadingTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes(
                "[shown] handle did not return at its timeout while a slow load was running.\nIt", millis, work);
    }

    private static <T> T assertQueuedTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes(
                "[shown] handle did not return at its timeout, although the load of a request that had timed out should still occupy the only worker.\nIt",
                millis,
                work);
    }

    private static <T> T assertRefusalTakes(long millis, Callable<T> work) throws Exception {
        return assertTakes("[shown] handle did not return at once when the queue was full.\nIt", millis, work);
    }

    @AfterEach
    void checkCallbacks() {
        origin.callbacks().assertNoViolation();
        workers.callbacks().assertNoViolation();
    }
}
