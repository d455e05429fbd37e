package dev.assay.labs.music;

/**
 * Shows that a listener may hear a song.
 *
 * @param resource what it covers: a prefix followed by {@code *}, such as {@code /hls/s1/*}; it covers every path that
 *     begins with that prefix
 * @param expiresAtMs the moment from which it is no longer valid
 * @param signatureHex {@link dev.assay.kit.port.Signer#hmacSha256Hex} of {@link #text}
 */
public record SignedCookie(String resource, long expiresAtMs, String signatureHex) {
    /** What is signed. */
    public static String text(String resource, long expiresAtMs) {
        return resource + "\n" + expiresAtMs;
    }
}
