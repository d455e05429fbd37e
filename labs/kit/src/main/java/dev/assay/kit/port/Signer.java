package dev.assay.kit.port;

/**
 * Signs strings with a key that only the service's machines know. This is not a port call: it takes no time, and
 * nothing else runs meanwhile.
 */
public interface Signer {
    /** HMAC-SHA256 of a string's UTF-8 bytes, 64 lower-case hexadecimal digits. */
    String hmacSha256Hex(String text);
}
