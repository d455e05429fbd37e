package gateway.hidden;

import gateway.RateLimiter;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Part A with a small scenario, whose fields released traces depend on, and a wide one. See {@link Scenario}. */
final class LimiterScenarios {
    private final SplittableRandom random = new SplittableRandom(new Random().nextLong());
    private final int capacity = random.nextInt(2, 7);
    private final AtomicLong clock = new AtomicLong();
    private final RateLimiter limiter = new RateLimiter(capacity, LimiterModel.REFILL_MILLIS, clock::get);
    private final Scenario scenario = new Scenario(
            random, () -> "a capacity of " + capacity + " and a refill interval of " + LimiterModel.REFILL_MILLIS);
    private final History<LimiterModel> history = new History<>(scenario, new LimiterModel(capacity));

    @Test
    void randomCalls() throws Exception {
        new LimiterCalls(random, capacity, clock, limiter, scenario, history, /* isWide= */ false).run();
        LimiterCalls.wide(random, StartingState.draw()).run();
    }
}
