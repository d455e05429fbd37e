package dev.assay.kit.port;

import java.util.OptionalLong;
import java.util.function.Function;

/**
 * A store of counters that all machines share, like Redis. Every method is one round trip and takes effect atomically,
 * but other machines' calls can take effect between two of yours. An expired key behaves as if it had never existed.
 *
 * <p><b>Failures.</b> Any method may throw {@link OutcomeUnknown}, 50 ms after it was called. <b>Misuse.</b> A {@code
 * null}, a time to live of less than 1 ms, or a key that holds a sorted set where a number is expected, or the reverse,
 * is an {@link IllegalArgumentException} and has no effect.
 */
public interface Counters {
    /** The number under a key; empty if there is none. */
    OptionalLong get(String key);

    /** Puts a number under a key, replacing any existing value. The key expires {@code ttlMs} milliseconds from now. */
    void set(String key, long value, long ttlMs);

    /**
     * Adds to the number under a key; a key that is not there counts as 0. The key's time to live stays as it is: a new
     * key has none and stays for ever.
     *
     * @return the sum
     * @throws ArithmeticException if it does not fit a {@code long}; nothing is changed
     */
    long increment(String key, long by);

    /** Makes a key expire {@code ttlMs} milliseconds from now. Nothing happens if the key does not exist. */
    void expire(String key, long ttlMs);

    /**
     * Puts a number under a key if the key holds what is expected.
     *
     * @param expected the number that must be stored now; empty means that the key must not exist
     * @return whether the key held the expected value, so that the number was stored
     */
    boolean compareAndSet(String key, OptionalLong expected, long value, long ttlMs);

    /**
     * Runs a script atomically at the store, in one round trip: no other call takes effect while it runs. The script
     * sees the store only through its argument, and calling a port inside it causes an {@link IllegalStateException}.
     * If it throws, the changes that it has already made remain.
     *
     * <p>A script may run more than once, and only the last run takes effect. So it must change nothing but its
     * argument, and pass results out through its return value. Redis cannot run Java: real systems send a Lua script,
     * or read under {@code WATCH}, write in {@code MULTI}, and start again after a conflict.
     *
     * @return what the script returns
     */
    <R> R atomically(Function<Script, R> script);

    /**
     * The store as a script sees it. No method here is a round trip, and misuse is handled as in {@link Counters}. It
     * is valid only while the script runs; a later use causes an {@link IllegalStateException}.
     */
    interface Script {
        /** Milliseconds on the store's clock, which does not advance while the script runs. */
        long nowMs();

        /** The number under a key; empty if there is none. */
        OptionalLong get(String key);

        /** Puts a number under a key, without an expiry. */
        void set(String key, long value);

        /** As {@link Counters#increment}. */
        long increment(String key, long by);

        /** As {@link Counters#expire}. */
        void expire(String key, long ttlMs);

        /**
         * Puts a member into the sorted set under a key, or moves it. A set is ordered by score, and by members' UTF-8
         * bytes where scores are equal.
         *
         * @param score -2^53 to 2^53
         */
        void zadd(String key, long score, String member);

        /**
         * Removes all members whose score is at most {@code maxScore} from the sorted set under a key. A set that
         * becomes empty is deleted.
         */
        void zremoveUpTo(String key, long maxScore);

        /** How many members the sorted set under a key has; 0 if there is none. */
        int zcard(String key);

        /**
         * The score of the member at a rank.
         *
         * @param rank from 0, the lowest score; negative ranks count from the end, -1 is the highest score
         * @return empty if there is no such rank
         */
        OptionalLong zscore(String key, int rank);
    }
}
