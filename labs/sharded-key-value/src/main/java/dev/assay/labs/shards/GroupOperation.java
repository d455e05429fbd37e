package dev.assay.labs.shards;

import dev.assay.kit.port.Versioned;
import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;

/**
 * An operation on a group, as stored in the group's replicated log.
 *
 * <p>At a group each shard is <em>absent</em>, <em>served</em> or <em>frozen</em>. Each shard also has its own number,
 * which is the number of the configuration for which it was last installed or frozen there. At first every shard is
 * absent and has the number 0. An operation that is answered with {@code Refused} or {@code NotHere} changes nothing.
 *
 * <p>Conventions: A Freeze, Install or Delete that is ignored is answered with {@code Refused}.
 */
public sealed interface GroupOperation {
    /** The shard that the operation applies to. It leaves all other shards as they are. */
    int shard();

    /**
     * Reads a key, and changes nothing. If the shard is served the answer is {@code Found}, with version 0 and an empty
     * string for a key that was never written. If it is absent or frozen the answer is {@code NotHere}.
     */
    record Get(String key) implements GroupOperation {
        @Override
        public int shard() {
            return Configuration.shardOf(key);
        }
    }

    /**
     * Writes a key. Unless the shard is served the answer is {@code NotHere}. If the key has the given version, it gets
     * the value, its version grows by 1, and the answer is {@code Applied}. Any other version is {@code Refused}.
     *
     * @param version the version that is to be replaced; 0 for a key that was never written
     */
    record Put(String key, String value, long version) implements GroupOperation {
        @Override
        public int shard() {
            return Configuration.shardOf(key);
        }
    }

    /**
     * Stops serving a shard and asks for its data. A shard that is served with a smaller number becomes frozen with
     * this one, and the answer is {@code Frozen}. A shard that is frozen with this very number gives the same answer
     * again. Every other Freeze is ignored.
     *
     * @param number the number of the configuration in which the shard leaves this group
     */
    record Freeze(int shard, long number) implements GroupOperation {}

    /**
     * Starts serving a shard. If the shard has a smaller number, whether it is absent, served or frozen, it is now
     * served with this number and with this data and no other, and the answer is {@code Applied}. Every other Install
     * is ignored, including a repeated one.
     *
     * @param number the number of the configuration in which the shard comes to this group
     * @param data the shard's keys with their values and versions; an unmodifiable copy
     */
    record Install(int shard, long number, Map<String, Versioned<String>> data) implements GroupOperation {
        /** Copies the data. */
        public Install {
            data = Collections.unmodifiableMap(new TreeMap<>(data));
        }
    }

    /**
     * Frees the memory of a shard's keys and values. A shard that is frozen with this very number becomes absent and
     * keeps the number, and the answer is {@code Applied}. Every other Delete is ignored, including a repeated one.
     *
     * @param number the one that the shard was frozen with
     */
    record Delete(int shard, long number) implements GroupOperation {}
}
