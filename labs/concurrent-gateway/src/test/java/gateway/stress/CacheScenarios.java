package gateway.stress;

import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Part B with a small scenario, whose fields released traces depend on, and a wide one. See {@link Scenario}. */
final class CacheScenarios {
    private final SplittableRandom random = new SplittableRandom(new Random().nextLong());
    private final int capacity = random.nextInt(1, 3);

    /** Most bugs need several calls for one key, and those of eviction need several keys. */
    private final List<String> keys = random.nextInt(3) == 0 ? List.of("p", "q", "r") : List.of("p");

    @SuppressWarnings("ThreadLocalUsage") // Each scenario has its own threads.
    private final ThreadLocal<Supplier<String>> ownLoad = new ThreadLocal<>();

    private final CheckedCache<String> cache =
            new CheckedCache<>(capacity, _ -> ownLoad.get().get());
    private final Scenario scenario = new Scenario(random, () -> "a capacity of " + capacity);
    private final History<CacheModel> history = new History<>(scenario, new CacheModel(capacity, List.of(), List.of()));

    @Test
    void randomCalls() throws Exception {
        new CacheCalls(random, keys, ownLoad, cache, scenario, history, /* isWide= */ false).run();
        CacheCalls.wide(random, StartingState.draw()).run();
    }
}
