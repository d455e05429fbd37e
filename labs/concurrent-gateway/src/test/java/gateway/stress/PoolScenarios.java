package gateway.stress;

import gateway.open.Workers;
import java.util.ArrayList;
import java.util.Random;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

/** Part C with a small scenario, whose fields released traces depend on, and a wide one. See {@link Scenario}. */
final class PoolScenarios {
    private final SplittableRandom random = new SplittableRandom(new Random().nextLong());
    private final int threads = random.nextInt(1, 3);
    private final int capacity = random.nextInt(1, 4);

    /** Little can happen after a close, so only some scenarios have one among their random calls. */
    private final boolean closesEarly = random.nextInt(5) < 2;

    private final Workers workers = new Workers();
    private final CheckedPool pool = new CheckedPool(threads, capacity, workers);
    private final Scenario scenario =
            new Scenario(random, () -> "workers = " + threads + " and queueCapacity = " + capacity);
    private final History<PoolModel> history = new History<>(scenario, new PoolModel(threads, capacity));

    @Test
    void randomCalls() throws Exception {
        new PoolCalls(
                        random,
                        threads,
                        capacity,
                        closesEarly,
                        workers,
                        pool,
                        new ArrayList<>(),
                        scenario,
                        history,
                        /* isWide= */ false)
                .run();
        PoolCalls.wide(random, StartingState.draw()).run();
    }
}
