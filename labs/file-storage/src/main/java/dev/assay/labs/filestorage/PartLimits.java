package dev.assay.labs.filestorage;

/**
 * An object store's limits for multipart uploads. S3: 5 MiB, 5 GiB, 10,000.
 *
 * @param minPart every part but the last has at least this many bytes
 * @param maxPart every part has at most this many bytes
 * @param maxParts the maximum number of parts
 */
public record PartLimits(long minPart, long maxPart, int maxParts) {
    /**
     * @throws IllegalArgumentException if {@code minPart} or {@code maxParts} is less than 1, or {@code maxPart} less
     * than {@code minPart}
     */
    public PartLimits {
        if (minPart < 1 || maxPart < minPart || maxParts < 1) {
            throw new IllegalArgumentException(
                    "parts of " + minPart + " to " + maxPart + " bytes, at most " + maxParts);
        }
    }
}
