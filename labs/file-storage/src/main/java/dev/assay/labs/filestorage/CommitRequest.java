package dev.assay.labs.filestorage;

/**
 * A new version of a file. Callers keep to the lengths below, so the service need not check them.
 *
 * @param ns the namespace, 1 to 40 characters without {@code /}
 * @param path 1 to 150 characters
 * @param baseVersion the version that it replaces: the tombstone's version if the file is deleted, or 0 if the file
 *     never existed
 * @param manifest the chunks of the new version; {@code null} to delete the file
 * @param opId the idempotency key: a repeated request gets the same result. It must be unique across all devices and
 *     namespaces
 * @param uploadId the open upload that its chunks belong to, which only one commit can use; {@code null} to delete
 */
public record CommitRequest(
        String ns, String path, long baseVersion, Manifest manifest, String opId, String uploadId) {}
