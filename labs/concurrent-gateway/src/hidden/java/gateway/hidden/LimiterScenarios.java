package gateway.hidden;

import gateway.RateLimiter;
import gateway.hidden.Scenario.Operation;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Part A with random calls. Assay seeds {@code Random} from the schedule, so each schedule has its own scenario. */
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
        if (random.nextInt(5) > 0) {
            scenario.call(tryAcquire("u", capacity - random.nextInt(2)));
        }
        for (int thread = 0; thread < 3; thread++) {
            scenario.addThread(4, 1, this::operation);
        }
        scenario.run();
        scenario.call(available("u"));
        scenario.call(available("w"));
        scenario.checkCalls();
        history.check();
    }

    private Operation operation() {
        String client = random.nextInt(8) == 0 ? "w" : "u";
        return switch (random.nextInt(8)) {
            case 0, 1 -> advance(random.nextInt(4) == 0 ? 150 : 100);
            case 2, 3, 4 -> available(client);
            default -> tryAcquire(client, random.nextInt(3) == 0 ? 2 : 1);
        };
    }

    private Operation advance(long millis) {
        return new Operation(
                () -> "clock.addAndGet(" + millis + ")",
                () -> clock.addAndGet(millis),
                call -> history.add(call::toString, call.start(), call.end(), model -> model.advance(millis)));
    }

    private Operation tryAcquire(String client, int permits) {
        return new Operation(
                () -> "tryAcquire(" + client + ", " + permits + ")",
                () -> limiter.tryAcquire(client, permits),
                call -> history.addImmediate(call, model -> model.tryAcquire(client, permits, call.result())));
    }

    private Operation available(String client) {
        return new Operation(
                () -> "available(" + client + ")",
                () -> limiter.available(client),
                call -> history.addImmediate(call, model -> model.available(client, call.result())));
    }
}
