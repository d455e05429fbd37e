package gateway.stress;

import static gateway.open.Time.pause;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.Gateway.Response;
import gateway.WorkerPool;
import gateway.open.Call;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;

/** Brings a gateway into a starting state, in which it is idle and every bucket is full. */
final class RequestPast implements StartingState.Past {
    private static final long TIMEOUT_MILLIS = 600_000;

    private final CheckedGateway gateway;
    private final WorkerPool pool;
    private final PoolModel sizes;
    private final int tokens;
    private final AtomicLong clock;
    private final Map<String, Supplier<String>> loads;
    private final List<Integer> statuses = new ArrayList<>();

    RequestPast(
            CheckedGateway gateway,
            WorkerPool pool,
            PoolModel sizes,
            int tokens,
            AtomicLong clock,
            Map<String, Supplier<String>> loads) {
        this.gateway = gateway;
        this.pool = pool;
        this.sizes = sizes;
        this.tokens = tokens;
        this.clock = clock;
        this.loads = loads;
    }

    /** The statuses of all responses so far. */
    List<Integer> statuses() {
        return List.copyOf(statuses);
    }

    @Override
    public void succeed(int calls) throws Exception {
        for (int i = 0; i < calls; i++) {
            serve(List.of("Aa", "BB", "aa").get(i % 3), "x".repeat(i % 3));
        }
        assertEquals(0, gateway.count(500), "[shown] count was not zero for a status that no response had.");
    }

    /** A key fails and recovers, and then a client runs out of tokens. */
    @Override
    public void fail(int calls) throws Exception {
        loads.put("flaky", () -> {
            throw new RejectedExecutionException("planned", new TimeoutException());
        });
        for (int i = 0; i < calls; i++) {
            expect(
                    502,
                    "",
                    request("flaky", TIMEOUT_MILLIS),
                    "[shown] handle did not return status 502 for a key whose load fails.");
        }
        serve("flaky", "recovered");
        for (int i = 0; i < tokens + calls; i++) {
            expect(
                    i < tokens ? 200 : 429,
                    i < tokens ? "recovered" : "",
                    gateway.handle("u", "flaky", TIMEOUT_MILLIS),
                    "[shown] handle did not serve a client until its tokens were used up, and then return status 429.");
        }
        refill();
    }

    /** Requests leave, first during their loads and then from the queue. */
    @Override
    public void abandon(int calls) throws Exception {
        for (int i = 0; i < calls; i++) {
            Gate load = gated("left " + i);
            leave("left " + i, i % 3 == 2, Gate.QUIET_MILLIS);
            load.open();
        }
        Gate busy = Gate.occupy(pool::execute, sizes.workers());
        Gate load = gated("queued");
        for (int i = 0; i < calls; i++) {
            leave("queued", i % 3 == 1, 1);
        }
        busy.open();
        load.assertEntered(
                0, "[shown] The key of a request that had timed out or was interrupted in the queue was still loaded.");
        serve("queued", "served");
    }

    private void leave(String key, boolean isInterrupted, long timeoutMillis) throws Exception {
        if (isInterrupted) {
            Call<Response> call = Call.start(() -> request(key, TIMEOUT_MILLIS));
            pause(Gate.QUIET_MILLIS);
            call.interrupt();
            assertThrows(
                    InterruptedException.class,
                    call::result,
                    "[shown] handle did not throw InterruptedException when it was interrupted before its result was ready.");
        } else {
            expect(
                    504,
                    "",
                    request(key, timeoutMillis),
                    "[shown] handle did not return status 504 for a request that could not be served within its timeout.");
        }
    }

    @Override
    public void crowd(int callers) throws Exception {
        serve("popular", "stored");
        List<Gate> gates = new ArrayList<>();
        List<Call<Response>> accepted = new ArrayList<>();
        for (int i = 0; i < sizes.workers() + sizes.capacity(); i++) {
            String key = "accepted " + i;
            gates.add(gated(key));
            accepted.add(Call.start(() -> gateway.handle(key, key, TIMEOUT_MILLIS)));
            pause(Gate.QUIET_MILLIS);
        }
        for (int i = 0; i < callers; i++) {
            expect(
                    503,
                    "",
                    request("popular", 500),
                    "[shown] handle did not return status 503 for a cached key when the pool was full.");
        }
        gates.forEach(Gate::open);
        for (Call<Response> call : accepted) {
            expect(
                    200,
                    "slow",
                    call.result(),
                    "[shown] A request that arrived before the pool was full did not get its value.");
        }
        serve("popular", "stored");
    }

    @Override
    public void waitFor(long millis) throws Exception {
        Gate busy = Gate.occupy(pool::execute, sizes.workers() - 1);
        Gate load = gated("long");
        if (new Random().nextBoolean()) {
            leave("long", false, millis);
            load.open();
        } else {
            Call<Response> call = Call.start(() -> request("long", TIMEOUT_MILLIS));
            pause(millis);
            load.open();
            assertTrue(call.isDone(), "[shown] handle was still waiting although its load had ended.");
            expect(
                    200,
                    "slow",
                    call.result(),
                    "[shown] handle did not return the value of a very slow load that ended within the timeout.");
        }
        busy.open();
    }

    /** Only the limiter's clock advances. Part C tests idle workers, which is expensive if they poll. */
    @Override
    public void idle(long millis) throws Exception {
        serve("early", "stored");
        clock.addAndGet(millis);
    }

    private Gate gated(String key) {
        Gate gate = new Gate();
        loads.put(key, () -> {
            gate.run();
            return "slow";
        });
        return gate;
    }

    private void serve(String key, String value) throws InterruptedException {
        loads.put(key, () -> value);
        expect(
                200,
                value,
                request(key, 5_000),
                "[shown] An idle gateway did not return status 200 and the key's value to a client with tokens.");
    }

    private Response request(String key, long timeoutMillis) throws InterruptedException {
        try {
            return gateway.handle("u", key, timeoutMillis);
        } finally {
            refill();
        }
    }

    private void refill() {
        clock.addAndGet(tokens * LimiterModel.REFILL_MILLIS);
    }

    private void expect(int status, String body, Response response, String what) {
        assertEquals(new Response(status, body), response, what);
        statuses.add(status);
    }
}
