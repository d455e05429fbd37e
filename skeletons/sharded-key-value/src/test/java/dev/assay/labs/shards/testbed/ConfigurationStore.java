package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;

/** The store that controllers and clerks share, at its server. */
final class ConfigurationStore {
    /** Its name in traces. */
    static final String NAME = "store";

    private final World world;
    private final Consumer<String> onPublish;
    private final Map<String, Versioned<String>> values = new HashMap<>();

    /** @param onPublish gets the text under {@link Configuration#KEY} whenever that changes */
    ConfigurationStore(World world, Consumer<String> onPublish) {
        this.world = world;
        this.onPublish = onPublish;
    }

    Versioned<String> get(String key) {
        world.reads(NAME, key);
        return values.getOrDefault(key, new Versioned<>(0, ""));
    }

    boolean put(String key, String value, long version) {
        Versioned<String> before = get(key);
        if (before.version() != version) {
            world.attemptsWrite(NAME, key, false);
            return false;
        }
        values.put(key, new Versioned<>(version + 1, value));
        world.writes(NAME, key, null, value);
        if (key.equals(Configuration.KEY) && !value.equals(before.value())) {
            onPublish.accept(value);
        }
        return true;
    }
}
