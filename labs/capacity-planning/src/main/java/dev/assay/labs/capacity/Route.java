package dev.assay.labs.capacity;

import java.util.Objects;

/**
 * How the requests of one operation get from the servers to the {@link Database}. Every route but {@link Primary} makes
 * data older, and that age must stay within what the workload promises.
 */
public sealed interface Route extends Priced {
    /** The server asks the shard's primary copy, and waits for the answer. This suits any operation. */
    record Primary() implements Route {
        @Override
        public double dollarsPerMonth() {
            return 0;
        }
    }

    /** Reads are divided evenly among the running copies of a shard, including its primary. The data is 1 s old. */
    record AnyCopy() implements Route {
        @Override
        public double dollarsPerMonth() {
            return 0;
        }
    }

    /**
     * Reads go to a cache, and its misses go on like {@link AnyCopy}. The data is 30 s old. This route is only for an
     * operation that has popular entries.
     *
     * <p><b>Hits.</b> A request hits if it is for a popular entry that the cache has. A cache with less than
     * {@link Catalog#CACHE_ROOM_PER_POPULAR_ENTRY} times the room for these entries has a proportional part of them.
     *
     * <p><b>Refilling.</b> A restart loses all entries, and a lost zone loses those of its nodes. Each miss that
     * reaches the database then brings back one popular entry.
     *
     * <p><b>Refusals.</b> Misses above the limit are refused. That is allowed only for five minutes after the cache has
     * lost entries.
     *
     * <p><b>Hot keys.</b> A hot key is always cached, so it loads one node instead of one shard. That node gets
     * {@code hot + (1 - hot) / nodes} of the requests.
     *
     * @param nodes at least 1
     * @param missLimit the most misses per second that all nodes together pass on; above 0, and may be infinite
     */
    record Cached(int nodes, double missLimit) implements Route {
        @Override
        public double dollarsPerMonth() {
            return Catalog.CACHE_DOLLARS * nodes;
        }
    }

    /**
     * The server confirms a write as soon as a queue has it. Workers take it from there, make its call to a provider if
     * it has one, and write to the primary copy.
     *
     * <p><b>Draining.</b> The drain rate is what the running workers can do, or the limit if that is lower. Whatever
     * arrives faster becomes a backlog, which the workers later take at the full drain rate.
     *
     * <p><b>Delay.</b> The delay is 1 s plus the backlog divided by the current drain rate. The backlog must be gone by
     * minute 30.
     *
     * <p><b>Partitions.</b> The partitions accept all requests as they arrive, and keep their capacity when a zone is
     * lost. The partition of a hot key gets {@code hot + (1 - hot) / partitions} of them.
     *
     * @param key what the partitions are divided by, which must be one of the case's two keys
     * @param durable whether the queue keeps its contents when a zone is lost
     * @param partitions at least 1
     * @param workers at least 1. They have the capacity of servers, and may use all of it.
     * @param drainLimit the most requests per second that all workers together take; above 0, and may be infinite
     */
    record Queued(Key key, boolean durable, int partitions, int workers, double drainLimit) implements Route {
        public Queued {
            Objects.requireNonNull(key, "key");
        }

        @Override
        public double dollarsPerMonth() {
            double partition = durable ? Catalog.DURABLE_PARTITION_DOLLARS : Catalog.LOSSY_PARTITION_DOLLARS;
            return partition * partitions + Catalog.SERVER_DOLLARS * workers;
        }
    }

    /**
     * A queue whose workers add up counts, and write each sum once per window. The window adds to the queue's delay.
     * Only counts may be merged. A sum knows only the key that it counts, so both the queue and the database must be
     * divided by that key.
     *
     * <p><b>Salts.</b> Each value of the key is spread over {@code salts} partitions, so the busiest partition gets
     * {@code hot / salts + (1 - hot) / partitions} of the requests. In return, each value has that many sums.
     *
     * <p><b>Writes.</b> The database gets {@code activeValues * salts / windowSeconds} writes a second, or what the
     * workers take if that is less. These writes have no hot key.
     *
     * @param queue the queue and its workers
     * @param windowSeconds at least {@link Catalog#MIN_WINDOW_SECONDS}
     * @param salts from 1 to the number of partitions
     */
    record Merged(Queued queue, double windowSeconds, int salts) implements Route {
        public Merged {
            Objects.requireNonNull(queue, "queue");
        }

        @Override
        public double dollarsPerMonth() {
            return queue.dollarsPerMonth();
        }
    }
}
