package dev.assay.labs.music;

/**
 * The content at a path. The tests send no bytes, only enough to tell bodies apart.
 *
 * @param etag names its version
 * @param length bytes, at least 0
 */
public record Body(String etag, int length) {}
