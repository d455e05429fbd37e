package dev.assay.labs.capacity;

/**
 * The capacity and monthly price of one machine of each kind. {@link Engine} has those of databases. All figures are
 * invented. Units are decimal: a gigabyte is 10^9 bytes.
 */
public final class Catalog {
    /** The share of a machine's capacity that a plan may use. */
    public static final double MAX_LOAD = 0.8;

    /** The length of the peak. */
    public static final double PEAK_SECONDS = 600;

    /** The time from the end of the peak to the end of a run. */
    public static final double SECONDS_AFTER_PEAK = 900;

    /** What a server or a worker can handle. Every request passes through a server, whatever its route. */
    public static final double SERVER_REQUESTS_PER_SECOND = 2_000;

    /** How many calls to a provider a server or a worker can wait for at once. This is a separate limit. */
    public static final double SERVER_CALLS_IN_FLIGHT = 500;

    /** The price of a server or a worker. */
    public static final double SERVER_DOLLARS = 100;

    /** How many times as much capacity a write needs if the copies are synchronous. */
    public static final double SYNCHRONOUS_WRITE_COST = 1.25;

    /** The most copies that a shard can have, including its primary. */
    public static final int MAX_COPIES = 12;

    /** The age of the data on a copy that is not the primary. */
    public static final double COPY_AGE_SECONDS = 1;

    /** What a cache node can answer, hits and misses alike. */
    public static final double CACHE_REQUESTS_PER_SECOND = 50_000;

    /** How many entries a cache node has room for. */
    public static final double CACHE_ENTRIES = 5_000_000;

    /** The room that a cache needs for each popular entry, because unpopular ones pass through it too. */
    public static final double CACHE_ROOM_PER_POPULAR_ENTRY = 1.5;

    /** The age of the data in a cache, including an edge cache. */
    public static final double CACHE_AGE_SECONDS = 30;

    /** For how long a cache may refuse misses after it has lost entries. */
    public static final double CACHE_REFILL_SECONDS = 300;

    /** The price of a cache node. */
    public static final double CACHE_DOLLARS = 200;

    /** What one partition of a queue can accept. */
    public static final double PARTITION_REQUESTS_PER_SECOND = 5_000;

    /** The delay of a queue that has no backlog. */
    public static final double QUEUE_DELAY_SECONDS = 1;

    /** The shortest window in which counts can be merged. */
    public static final double MIN_WINDOW_SECONDS = 10;

    /** The price of a partition that is stored in all three zones. */
    public static final double DURABLE_PARTITION_DOLLARS = 150;

    /** The price of a partition that loses its contents with a zone. */
    public static final double LOSSY_PARTITION_DOLLARS = 50;

    /** The disks of a storage machine. */
    public static final double STORAGE_TERABYTES = 200;

    /** What a storage machine can read and write in all. */
    public static final double STORAGE_GIGABYTES_PER_SECOND = 1;

    /** The price of a storage machine. */
    public static final double STORAGE_DOLLARS = 1_500;

    /** What an origin server can send. */
    public static final double ORIGIN_GIGABITS_PER_SECOND = 10;

    /** The price of an origin server, including its traffic. */
    public static final double ORIGIN_DOLLARS = 5_000;

    /** What an edge server can send. */
    public static final double EDGE_GIGABITS_PER_SECOND = 10;

    /** The price of an edge server, including its traffic. */
    public static final double EDGE_DOLLARS = 1_000;

    /** The price of a terabyte of cache at one edge site. */
    public static final double EDGE_DOLLARS_PER_TERABYTE = 100;

    private Catalog() {}
}
