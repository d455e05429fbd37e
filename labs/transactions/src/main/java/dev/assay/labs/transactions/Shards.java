package dev.assay.labs.transactions;

/** Maps keys to shards. A key always belongs to the same shard, but a shard can move to another group. */
public final class Shards {
    /** The number of shards. They are numbered from 0. */
    public static final int COUNT = 6;

    private Shards() {}

    /** The shard of a key. */
    public static int of(String key) {
        return Math.floorMod(key.hashCode(), COUNT);
    }
}
