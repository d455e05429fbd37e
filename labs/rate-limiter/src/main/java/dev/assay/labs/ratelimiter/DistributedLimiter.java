package dev.assay.labs.ratelimiter;

import java.util.List;

/**
 * One of several machines that share limits through a store. Windows and the times of log entries use the store's
 * clock. A request takes {@link Request#cost} permits from the counter that {@link RuleMatcher#counterKey} names, under
 * the rule's {@link Algorithm}. {@link Verdict} defines the fields of the result. You may assume that limits, costs
 * and windows are within the ranges of {@link Limiter}.
 *
 * <ul>
 *   <li>Each check makes one round trip at most.
 *   <li>Never more than the limit passes in a window (a fixed window, or any interval of W milliseconds for a sliding
 *       log), whatever machines do at the same time. A request is rejected only if allowing it would exceed the limit.
 *       A rejected request consumes nothing.
 *   <li>If the store does not answer, the request passes as degraded, without a retry. A request that costs more
 *       than the limit may instead be rejected without calling the store.
 *   <li>Every key expires, even if machines crash.
 * </ul>
 *
 * <p>Recovery: It neither backs off nor uses a circuit breaker, because a request that skips the store is not limited.
 * However many calls have failed, the next check asks the store, and is exact if the store answers.
 *
 * <p>Conventions: Two windows after the last request, nothing is left in the store.
 */
public interface DistributedLimiter {
    /**
     * Checks a request against a rule.
     *
     * @param rules all rules
     * @param rule the rule that matches the request
     */
    Verdict check(List<Rule> rules, Rule rule, Request request);
}
