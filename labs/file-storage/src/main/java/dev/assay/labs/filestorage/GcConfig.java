package dev.assay.labs.filestorage;

/**
 * The collector's settings, in milliseconds.
 *
 * @param maxSessionMs an upload older than this may be aborted
 * @param graceMs a chunk that was put or touched within this time before a collection stays. It exceeds
 *     {@code maxSessionMs} by more than the largest clock skew, because uploads get their times from a service's clock
 *     and chunks from the store's
 */
public record GcConfig(long maxSessionMs, long graceMs) {}
