package dev.assay.labs.filestorage;

import java.util.Map;
import java.util.Optional;

/**
 * The files on a device. Its user may save or delete any of them between two calls. Each method is a port call, and
 * never fails.
 */
public interface LocalFiles {
    /** Every file's revision, by path. */
    Map<String, Long> list();

    /** A file; empty if there is none. */
    Optional<LocalFile> read(String path);

    /**
     * Writes a file if its revision has not changed.
     *
     * @param expectedRevision the revision that it must have; 0 if the file must not exist
     * @return its new revision; -1 if the file has changed, in which case nothing is written
     */
    long replace(String path, long expectedRevision, byte[] content);

    /**
     * Deletes a file if its revision has not changed.
     *
     * @return false if the file has changed or no longer exists
     */
    boolean delete(String path, long expectedRevision);
}
