package gateway.stress;

import gateway.RateLimiter;
import gateway.stress.Scenario.Operation;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicLong;

/** Part A with random calls. Assay seeds {@code Random} from the schedule, so each schedule has its own scenario. */
record LimiterCalls(
        SplittableRandom random,
        int capacity,
        AtomicLong clock,
        RateLimiter limiter,
        Scenario scenario,
        History<LimiterModel> history,
        boolean isWide) {
    static LimiterCalls wide(SplittableRandom random, StartingState start) throws Exception {
        int capacity = random.nextInt(2, 7);
        AtomicLong clock = new AtomicLong();
        RateLimiter limiter = new RateLimiter(capacity, LimiterModel.REFILL_MILLIS, clock::get);
        start.preparation().apply(new LimiterPast(limiter, capacity, clock));
        Scenario scenario = new Scenario(
                random,
                () -> "a capacity of " + capacity + " and a refill interval of " + LimiterModel.REFILL_MILLIS + ", "
                        + start.description());
        History<LimiterModel> history =
                new History<>(scenario, new LimiterModel(capacity, clock.get(), capacity, capacity));
        return new LimiterCalls(random, capacity, clock, limiter, scenario, history, /* isWide= */ true);
    }

    void run() throws Exception {
        if (random.nextInt(5) > (isWide ? 3 : 0)) {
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
        String client = random.nextInt(isWide ? 3 : 8) == 0 ? "w" : "u";
        return switch (random.nextInt(8)) {
            case 0, 1 -> advance(history, clock, random.nextInt(4) == 0 ? (isWide ? 3_600_050 : 150) : 100);
            case 2, 3, 4 -> available(client);
            default -> tryAcquire(client, random.nextInt(3) == 0 ? (isWide ? capacity : 2) : 1);
        };
    }

    private String name(String client) {
        return isWide ? Scenario.copyOf(client) : client;
    }

    static Operation advance(History<LimiterModel> history, AtomicLong clock, long millis) {
        return new Operation(
                () -> "clock.addAndGet(" + millis + ")",
                () -> clock.addAndGet(millis),
                call -> history.add(call::toString, call.start(), call.end(), model -> model.advance(millis)));
    }

    private Operation tryAcquire(String client, int permits) {
        return new Operation(
                () -> "tryAcquire(" + client + ", " + permits + ")",
                () -> limiter.tryAcquire(name(client), permits),
                call -> history.addImmediate(call, model -> model.tryAcquire(client, permits, call.result())));
    }

    private Operation available(String client) {
        return new Operation(
                () -> "available(" + client + ")",
                () -> limiter.available(name(client)),
                call -> history.addImmediate(call, model -> model.available(client, call.result())));
    }
}
