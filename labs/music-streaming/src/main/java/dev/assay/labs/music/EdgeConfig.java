package dev.assay.labs.music;

/**
 * How long an edge keeps using its entries.
 *
 * @param negativeTtlMs how long a 404 is fresh, at least 1
 * @param staleIfErrorMs for how long after its expiry a body is served instead of an error, at least 0
 */
public record EdgeConfig(long negativeTtlMs, long staleIfErrorMs) {
    /** @throws IllegalArgumentException if a number is out of its range */
    public EdgeConfig {
        if (negativeTtlMs < 1 || staleIfErrorMs < 0) {
            throw new IllegalArgumentException("no edge: " + negativeTtlMs + " ms, " + staleIfErrorMs + " ms");
        }
    }
}
