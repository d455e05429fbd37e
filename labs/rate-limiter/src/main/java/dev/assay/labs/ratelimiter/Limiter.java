package dev.assay.labs.ratelimiter;

/**
 * Decides whether requests may pass. The algorithm determines which ones do, but these rules apply to all algorithms.
 *
 * <ul>
 *   <li><b>Exact.</b> No rounding may change a decision. A double cannot represent 1/3, so count in integers.
 *   <li><b>{@link Allowed#remaining}</b> is the largest k for which {@code tryAcquire(now, k)} would be allowed right
 *   after.
 *   <li><b>{@link Rejected#retryAfterMs}</b> is exact: the same request is allowed that much later, and not before.
 *   <li><b>A rejected request leaves no trace</b>, except that its time counts as seen.
 *   <li><b>A clock that steps back</b> counts as the largest time seen so far, including times in rejected calls. Retry
 *       times are measured from that time.
 *   <li><b>Cost.</b> The time and memory of a call must not grow with the gap since the last call, or with the number
 *       of earlier calls. Only a sliding log may use time and memory for the entries in its window.
 * </ul>
 *
 * <p>Limits: A limit, capacity or number of tokens or permits is 1 to 1,000,000. A window or period is 1 to
 * 2,678,400,000 ms (31 days), and a time is 0 to 4,000,000,000,000. Anything else is an
 * {@link IllegalArgumentException} and changes nothing.
 */
public interface Limiter {
    /**
     * Asks for permits, all or none.
     *
     * @param nowMs the current time in milliseconds
     * @param permits the number of permits that the request needs
     */
    Decision tryAcquire(long nowMs, long permits);

    /** Asks for one permit. */
    default Decision tryAcquire(long nowMs) {
        return tryAcquire(nowMs, 1);
    }
}
