package dev.assay.labs.filestorage;

import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A device's access to the chunk store, like S3 with presigned URLs. Each method is one round trip.
 *
 * <p><b>Failures.</b> {@link dev.assay.kit.port.Unavailable}, or {@link dev.assay.kit.port.OutcomeUnknown} after a
 * while.
 */
public interface DataPlane {
    /**
     * Returns the hashes of the chunks that are not stored. The chunks that are stored become part of this upload, and
     * are kept as long as it is open.
     *
     * @param hashes any number; one may occur several times
     */
    Set<String> missing(String uploadId, List<String> hashes);

    /**
     * Stores a chunk, as part of this upload.
     *
     * @throws IllegalArgumentException if the data's SHA-256 is not the hash
     */
    void putChunk(String uploadId, String hash, byte[] data);

    /**
     * Downloads a chunk. Its bytes may have been damaged on the way.
     *
     * @return empty if it has been deleted because no current version of a file uses it
     */
    Optional<byte[]> getChunk(String hash);
}
