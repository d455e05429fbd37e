package dev.assay.labs.ratelimiter;

/**
 * A shared limiter's decision about a request.
 *
 * <p>Conventions: A number that does not apply is 0: {@code remaining} in a rejected or degraded verdict, and
 * {@code retryAfterMs} for a request that passes.
 *
 * @param allowed whether it may pass
 * @param remaining for an allowed request, how many permits are left, see {@link Allowed}
 * @param retryAfterMs for a rejected request, after how long on the store's clock the same request would pass, see
 *     {@link Rejected}
 * @param degraded whether the store gave no answer, so that the request passed and may not have been counted
 */
public record Verdict(boolean allowed, long remaining, long retryAfterMs, boolean degraded) {}
