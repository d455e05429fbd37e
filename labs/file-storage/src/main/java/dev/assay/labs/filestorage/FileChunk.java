package dev.assay.labs.filestorage;

/**
 * A piece of a file.
 *
 * @param hash the SHA-256 of its bytes, which is its key in the store; see {@link Digest}
 * @param length bytes, at least 1
 */
public record FileChunk(String hash, int length) {}
