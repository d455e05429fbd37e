package dev.assay.kit.port;

import java.util.List;

/**
 * A partitioned, append-only log, like Kafka. Entries are ordered only within a partition. Each method is one round
 * trip.
 *
 * <p><b>Failures.</b> Any method may throw {@link Unavailable}, or {@link OutcomeUnknown} 1,000 ms after it was called
 * (for a read, its waiting time is added). Retrying an append whose outcome is unknown may store the value twice.
 * <b>Misuse.</b> A {@code null}, a partition that does not exist, a negative offset or wait, or a {@code max} of less
 * than 1 causes an {@link IllegalArgumentException}.
 */
public interface Log {
    /**
     * Appends to the key's partition.
     *
     * @return the new entry's offset
     */
    <V> long append(Topic<V> topic, String key, V value);

    /**
     * Appends to a partition.
     *
     * @return the new entry's offset
     */
    <V> long append(Topic<V> topic, int partition, V value);

    /**
     * Reads entries from an offset on, in order. If there is none yet, it waits until there is one.
     *
     * @param from the first offset, at least 0
     * @param max the maximum number of entries, at least 1
     * @param waitMillis the longest time to wait, at least 0
     * @return the entries; empty if none arrived in time
     * @throws OffsetOutOfRange if the log no longer keeps that offset
     */
    <V> List<LogEntry<V>> read(Topic<V> topic, int partition, long from, int max, long waitMillis);

    /** The first offset that a partition still keeps; 0 unless the log has discarded old entries. */
    long begin(Topic<?> topic, int partition);

    /** The offset that the next entry of a partition will get. */
    long end(Topic<?> topic, int partition);
}
