package gateway.stress;

import gateway.Gateway;
import gateway.LoadingCache;
import gateway.RateLimiter;
import gateway.WorkerPool;
import gateway.open.Workers;
import gateway.stress.RequestCalls.Counts;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Part D with a small scenario, whose fields released traces depend on, and a wide one. See {@link Scenario}. */
final class RequestScenarios {
    private final List<Integer> statuses = List.of(200, 429, 502, 503, 504);
    private final SplittableRandom random = new SplittableRandom(new Random().nextLong());
    private final int tokens = random.nextInt(2, 6);
    private final int threads = random.nextInt(3) == 0 ? 2 : 1;
    private final int capacity = random.nextInt(1, 3);
    private final Workers workers = new Workers();
    private final Map<String, Supplier<String>> loads = Collections.synchronizedMap(new HashMap<>());
    private final Gateway gateway = new Gateway(
            new RateLimiter(tokens, LimiterModel.REFILL_MILLIS, () -> 0),
            new LoadingCache<>(8, key -> loads.get(key).get()),
            new WorkerPool(threads, capacity, workers));
    private final Scenario scenario = new Scenario(
            random, () -> tokens + " tokens per client, workers = " + threads + " and queueCapacity = " + capacity);
    private final History<LimiterModel> limiter = new History<>(scenario, new LimiterModel(tokens));
    private final History<PoolModel> pool = new History<>(scenario, new PoolModel(threads, capacity));
    private final History<Counts> counts = new History<>(scenario, new Counts(List.of()));

    @Test
    void randomCalls() throws Exception {
        new RequestCalls(
                        random,
                        statuses,
                        workers,
                        new AtomicLong(),
                        loads,
                        new CheckedGateway(gateway, new CallRules(workers.callbacks())),
                        scenario,
                        limiter,
                        pool,
                        counts,
                        /* isWide= */ false)
                .run();
        RequestCalls.wide(random, statuses, StartingState.draw()).run();
    }
}
