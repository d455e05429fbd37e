package dev.assay.labs.adclick;

/**
 * A served count that differs from the true count.
 *
 * @param served what was served; 0 if nothing was
 * @param truth what it should be
 */
public record Correction(RowKey key, long served, long truth) {}
