package dev.assay.labs.ratelimiter;

/**
 * A shared limiter's decision about a request.
 *
 * @param allowed whether it may pass
 * @param remaining for an allowed request, how many permits are left, see {@link Allowed}; 0 if it is rejected or the
 *     number is unknown
 * @param retryAfterMs for a rejected request, after how long on the store's clock the same request would pass, see
 *     {@link Rejected}; 0 for requests that pass
 * @param degraded whether the store gave no answer, so that the request passed and may not have been counted
 */
public record Verdict(boolean allowed, long remaining, long retryAfterMs, boolean degraded) {}
