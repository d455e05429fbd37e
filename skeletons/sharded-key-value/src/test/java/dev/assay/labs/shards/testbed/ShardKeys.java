package dev.assay.labs.shards.testbed;

import dev.assay.labs.shards.Configuration;
import java.util.stream.IntStream;

/** Keys that belong to a chosen shard. */
public final class ShardKeys {
    private ShardKeys() {}

    /** A stem with one digit behind it, which puts the key into the shard. */
    public static String in(int shard, String stem) {
        return IntStream.range(0, 10)
                .mapToObj(digit -> stem + digit)
                .filter(key -> Configuration.shardOf(key) == shard)
                .findFirst()
                .orElseThrow();
    }
}
