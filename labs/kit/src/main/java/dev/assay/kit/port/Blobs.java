package dev.assay.kit.port;

import java.util.List;
import java.util.Optional;

/**
 * An object store like S3 or Google Cloud Storage. It stores bytes under keys, and each blob is written as a whole.
 * Keys are ordered by their UTF-8 bytes. Each method is one round trip.
 *
 * <p><b>Failures.</b> A call may throw {@link Unavailable}, or {@link OutcomeUnknown} after 1,000 ms, in which case a
 * write may still take effect later. Bytes that are read may be damaged in transit. <b>Misuse.</b> A {@code null}, a
 * key that is empty or longer than 500 characters, or a limit of less than 1 causes an
 * {@link IllegalArgumentException}.
 */
public interface Blobs {
    /** The minimum size of every part but the last, in bytes. */
    int LEAST_PART = 5 << 20;

    /** The maximum number of parts in an upload. */
    int MOST_PARTS = 10_000;

    /** Puts bytes under a key, replacing any existing blob. */
    void put(String key, byte[] data);

    /**
     * Puts bytes under a key if nothing is there.
     *
     * @return whether the key was free, so that the bytes were stored
     */
    boolean putIfAbsent(String key, byte[] data);

    /** The bytes under a key. */
    Optional<byte[]> get(String key);

    /**
     * Gives a blob a new generation and time of change, as if it were put again.
     *
     * @return false if there is no such blob
     */
    boolean touch(String key);

    /**
     * Blobs whose keys begin with a prefix, ascending.
     *
     * @param after lists only keys after this one; the empty string starts from the first key
     * @param limit the maximum number of results, at least 1; no more than 1,000 are returned
     */
    List<BlobInfo> list(String prefix, String after, int limit);

    /**
     * Removes a blob that still has this generation.
     *
     * @return false if the blob does not exist, or was put or touched since
     */
    boolean deleteIf(String key, long generation);

    /**
     * Begins an upload in parts. Nothing is under the key until it is complete.
     *
     * @return the upload's id
     */
    String begin(String key);

    /**
     * Sends a part of an upload; a part of the same number is replaced.
     *
     * @param number 1 to {@link #MOST_PARTS}
     * @throws IllegalArgumentException if there is no such upload
     */
    void putPart(String upload, int number, byte[] data);

    /**
     * Creates a part by copying bytes from an existing blob.
     *
     * @param from the first byte, from 0
     * @param length how many, at least 1
     * @throws IllegalArgumentException if there is no such upload or blob, or the blob is too short
     */
    void copyPart(String upload, int number, String source, long from, long length);

    /**
     * Stores the parts under the key, in the order of their numbers, which may have gaps.
     *
     * @throws IllegalArgumentException if there is no such upload, no part in it, or a part other than the last is
     *     smaller than {@link #LEAST_PART}; the upload stays open
     */
    void complete(String upload);

    /** Aborts an upload. Nothing happens if there is no such upload. */
    void abort(String upload);
}
