package dev.assay.labs.filestorage;

/**
 * Downloads remote changes to a device, and uploads its user's changes. It compares three versions of each file: the
 * base (the last version on which device and service agreed), the local file and the remote version.
 *
 * <ul>
 *   <li>Equal contents are not a conflict, however they came to be equal. A file that is saved with the base's content
 *       has not changed.
 *   <li>If only the remote version has changed, it is written to the device, provided that the local file has not
 *       changed since it was read. If only the local file has changed, it is committed with the base's version.
 *   <li>If both have changed and they differ, the remote version keeps the path. The local content is first saved under
 *       {@link ConflictNames#of}. If a file with different content already has that name, it is kept, and the copy gets
 *       another name of at most 150 characters. That name must be the same if the device crashes and repeats the step.
 *   <li>An edit beats a deletion, on either side.
 *   <li>A file that exceeds the quota waits for a later sync. It must not hold back other changes that fit.
 *   <li>A device may sync several namespaces. Each has its own engine, files and disk, but the {@code deviceId} is the
 *       same, so the ids of operations and uploads must also depend on the namespace.
 *   <li>Downloaded data is checked against its hashes, and fetched again if it is damaged. If it stays damaged, the
 *       change must not be skipped: a later sync applies it. Until then, {@code syncOnce} may return or throw a
 *       {@code PortException}, and later changes may wait. If a chunk is gone, a newer version exists:
 *       skip this change, because the journal will deliver the newer one.
 *   <li>The device may crash at any call. A commit's {@code opId} is saved before the commit is sent, so that it can be
 *       repeated. A file that the engine wrote just before a crash is not a local edit, even if the remote version has
 *       changed again since: it must not become a conflict copy.
 * </ul>
 *
 * <p><b>Recovery.</b> Backing off is the agent's job, so the engine uses no circuit breaker: every sync tries the
 * service. {@link FileStorageSolution} says when normal service must be back.
 */
public interface SyncEngine {
    /**
     * Synchronises once: applies all remote changes, and commits all local changes.
     *
     * @throws dev.assay.kit.port.PortException if a call fails; the next call of this method continues from that point
     */
    void syncOnce();
}
