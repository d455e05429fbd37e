package gateway.stress;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import gateway.RateLimiter;
import gateway.open.Call;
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
        Scenario.oneIn(6, LimiterScenarios::growWhileInUse);
    }

    /** A table that is resized or swept at some size must not lose a bucket that another thread is using. */
    private static void growWhileInUse() throws Exception {
        RateLimiter growing = new RateLimiter(1, LimiterModel.REFILL_MILLIS, () -> 0);
        Call.together(
                () -> drainClients(growing, 0), () -> drainClients(growing, 100), () -> drainClients(growing, 200));
    }

    private static boolean drainClients(RateLimiter growing, int first) {
        for (int id = first; id < first + 45; id++) {
            String client = Integer.toString(id);
            assertTrue(
                    growing.tryAcquire(client, 1),
                    "[shown] tryAcquire refused a new client while other threads were adding many clients.");
            assertEquals(
                    0,
                    growing.available(client),
                    "[shown] An emptied bucket was not empty while other threads were adding many clients.");
        }
        return true;
    }
}
