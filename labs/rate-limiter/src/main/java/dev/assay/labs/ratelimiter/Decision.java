package dev.assay.labs.ratelimiter;

/** A limiter's decision about a request. */
public sealed interface Decision permits Allowed, Rejected {}
