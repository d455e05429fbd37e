package dev.assay.labs.ratelimiter;

import java.util.Optional;

/**
 * Translates a verdict into an HTTP response (RFC 6585, RFC 9110).
 *
 * <ul>
 *   <li>No rule: 200 without headers.
 *   <li>Allowed: 200, {@code X-RateLimit-Limit} and {@code X-RateLimit-Remaining}.
 *   <li>Degraded: 200 and {@code X-RateLimit-Limit} alone, because the remaining permits are unknown.
 *   <li>Rejected: 429, {@code X-RateLimit-Limit}, {@code X-RateLimit-Remaining: 0}, and {@code Retry-After} and
 *       {@code X-RateLimit-Retry-After} in whole seconds, rounded up; both are left out if a retry can never succeed.
 * </ul>
 *
 * <p>Conventions: A response has no headers other than those of its case.
 */
public interface HttpGate {
    /** The status and headers of the response. */
    Response respond(Optional<Rule> rule, Verdict verdict);
}
