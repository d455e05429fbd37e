package dev.assay.labs.shards;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Which group owns which shard.
 *
 * @param number 1 for the first configuration, and one more for each that follows
 * @param owners the id of the owning group, any positive number, for each of the {@link #SHARDS} shards; an
 *     unmodifiable copy
 */
public record Configuration(long number, List<Integer> owners) {
    /** How many shards there are; they are counted from 0. */
    public static final int SHARDS = 6;

    /** A configuration is <em>published</em> by writing its {@link #text} under this key of the store. */
    public static final String KEY = "config";

    /** @throws IllegalArgumentException unless there is a positive owner for each shard */
    public Configuration {
        owners = List.copyOf(owners);
        if (owners.size() != SHARDS || Collections.min(owners) < 1) {
            throw new IllegalArgumentException("a configuration needs " + SHARDS + " positive owners, not " + owners);
        }
    }

    /** The shard that a key belongs to, in every configuration. */
    public static int shardOf(String key) {
        return Math.floorMod(key.hashCode(), SHARDS);
    }

    /** The group that owns a shard. */
    public int owner(int shard) {
        return owners.get(shard);
    }

    /** The number and the owners, such as {@code 4:1,1,2,2,3,3}. */
    public String text() {
        StringBuilder text = new StringBuilder().append(number);
        for (int shard = 0; shard < SHARDS; shard++) {
            text.append(shard == 0 ? ':' : ',').append(owner(shard));
        }
        return text.toString();
    }

    /**
     * Parses a string that {@link #text} has produced.
     *
     * @throws IllegalArgumentException for any other string, such as the empty value of a key that was never written
     */
    public static Configuration parse(String text) {
        int colon = text.indexOf(':');
        if (colon < 0) {
            throw new IllegalArgumentException("\"" + text + "\" is not the text of a configuration");
        }
        List<Integer> owners = new ArrayList<>();
        for (String owner : text.substring(colon + 1).split(",", -1)) {
            owners.add(Integer.valueOf(owner));
        }
        return new Configuration(Long.parseLong(text.substring(0, colon)), owners);
    }
}
