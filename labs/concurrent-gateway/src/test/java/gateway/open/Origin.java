package gateway.open;

import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/** The service behind the cache. A key that contains "slow" takes a second, and one that contains "bad" fails. */
public final class Origin implements Function<String, String> {
    private final Map<String, Integer> loads = new ConcurrentHashMap<>();
    private final Callbacks callbacks = new Callbacks();

    /** The violations inside its loads. */
    public Callbacks callbacks() {
        return callbacks;
    }

    /** The key followed by the number of this load of it, such as "a1". */
    @Override
    public String apply(String key) {
        int number = loads.merge(key, 1, Integer::sum);
        if (key.contains("slow")) {
            callbacks.pause(1_000);
        }
        if (key.contains("bad")) {
            throw new IllegalStateException("the origin has failed");
        }
        return key.concat(Integer.toString(number));
    }

    /** How many loads of a key have begun. */
    public int loads(String key) {
        return loads.getOrDefault(key, 0);
    }
}
