package dev.assay.labs.filestorage;

import java.util.Set;

/** The result of a commit. */
public sealed interface CommitResult
        permits Committed,
                CommitResult.Denied,
                CommitResult.Conflict,
                CommitResult.UploadExpired,
                CommitResult.MissingChunks,
                CommitResult.QuotaExceeded {
    /** There is no such namespace, or the caller may not write to it. */
    record Denied() implements CommitResult {}

    /**
     * The base is not the current version.
     *
     * @param currentVersion the current one; 0 if there never was one
     */
    record Conflict(long currentVersion) implements CommitResult {}

    /** The upload is unknown, belongs to another namespace, or is no longer open. */
    record UploadExpired() implements CommitResult {}

    /**
     * Chunks are not stored.
     *
     * @param hashes the hashes of the missing chunks
     */
    record MissingChunks(Set<String> hashes) implements CommitResult {}

    /**
     * The owner's files would exceed the quota, and would take more space than they do now. So a commit that deletes or
     * shrinks a file is never refused.
     * Neither is one that keeps its size, even if the owner is already over the quota.
     *
     * @param usedBytes the size of the owner's files before this commit
     */
    record QuotaExceeded(long usedBytes) implements CommitResult {}
}
