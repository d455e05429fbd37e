package dev.assay.labs.ratelimiter;

/** A leaking bucket's decision about a request. */
public sealed interface Admission permits Scheduled, Dropped {}
