package dev.assay.labs.ratelimiter;

/**
 * A rule's condition on one attribute of a request.
 *
 * @param key the attribute's name
 * @param value the value that it must have; null matches any value, and each value is counted separately
 */
public record Descriptor(String key, String value) {}
