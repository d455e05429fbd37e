package dev.assay.labs.music;

/**
 * A listener's request.
 *
 * @param path the requested path
 * @param cookie {@code null} if there is none
 */
public record EdgeRequest(String path, SignedCookie cookie) {}
