package dev.assay.labs.ratelimiter;

/** A message from one region to another. */
public sealed interface EdgeMessage permits Counts {}
