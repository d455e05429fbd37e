package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Key;
import java.util.Map;

/**
 * One kind of request to a service.
 *
 * @param perDay today's requests
 * @param rowsPerRequest the reads or writes that one request causes
 * @param hotShares for each key that a request knows, the share of the requests that its hot value gets
 * @param maxAgeSeconds how old its data may be, or how long it may wait in a queue
 */
public record Operation(
        String name,
        Kind kind,
        double perDay,
        double rowsPerRequest,
        Map<Key, Double> hotShares,
        double maxAgeSeconds) {
    /** What a request does with the data. */
    public sealed interface Kind {}

    /** A read whose answer is {@code ageSeconds} old even if the primary copy gives it. */
    public record Read(double ageSeconds) implements Kind {}

    /**
     * A read that can be cached.
     *
     * @param share the share of the requests that are for the popular entries
     * @param key what the cache is divided by
     */
    public record PopularRead(double entries, double share, Key key) implements Kind {}

    /** A write that any engine can do. */
    public record Write() implements Kind {}

    /** A write that needs SQL. It normally waits {@code providerSeconds} for a provider, or 0 if it calls none. */
    public record Transaction(double providerSeconds, double providerSlowdown) implements Kind {}

    /** A write that adds to a count for one of {@code activeValues} values of a key. */
    public record Count(Key key, double activeValues) implements Kind {}

    boolean isRead() {
        return kind instanceof Read || kind instanceof PopularRead;
    }

    double providerSeconds(Moment now) {
        if (kind instanceof Transaction(double seconds, double slowdown)) {
            return now.isDuring(Scenario.SLOW) ? seconds * slowdown : seconds;
        }
        return 0;
    }

    double hotShare(Key key, Moment now) {
        return now.isDuring(Scenario.HOT) ? hotShares.get(key) : 0;
    }
}
