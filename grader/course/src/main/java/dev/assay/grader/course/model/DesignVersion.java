package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;

/**
 * Says which stored design answer an upload or a commit has.
 *
 * @param origin the id of a commit, or an upload's {@link #originOf key}
 * @param committedAt present only for a commit in a clone's history
 * @param digest of the stored files; empty if there are none
 */
public record DesignVersion(String account, String origin, Optional<Instant> committedAt, String digest) {
    /** The origin under which the documents and pictures of an upload are stored, apart from its design answer. */
    public static String originOfDocuments(UploadIdentity upload) {
        return "documents " + upload.hash();
    }

    /** The key of an upload. One without a hash, such as a single revision, is known by its sources and its answer. */
    public static String originOf(String sources, UploadIdentity upload) {
        return upload.hash().isEmpty() ? sources + " " + upload.design() : upload.hash();
    }
}
