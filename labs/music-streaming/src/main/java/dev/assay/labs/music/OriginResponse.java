package dev.assay.labs.music;

/**
 * An origin's answer.
 *
 * @param status 200, 304 (not modified), 404, or 500 and above; 400 only for an invalid path, which an edge never
 *     requests because it refuses the same paths
 * @param body of a 200; {@code null} otherwise
 * @param maxAgeMs for a 200 or 304, how long it stays fresh from now on. For a 404, the same if it comes from an
 *     {@link EdgeServer}, which caches a 404 for a while, and 0 if it comes from an origin. Otherwise 0
 */
public record OriginResponse(int status, Body body, long maxAgeMs) {}
