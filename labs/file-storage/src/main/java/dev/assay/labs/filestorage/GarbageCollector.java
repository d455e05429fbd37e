package dev.assay.labs.filestorage;

/**
 * Deletes unused chunks while uploads and commits are running.
 *
 * <ul>
 *   <li>A chunk of a current version of a file stays. Replaced or deleted versions and journal entries keep no chunk
 *       alive.
 *   <li>An upload that is open and not older than {@link GcConfig#maxSessionMs} can always be committed: its chunks
 *       stay. An older one is aborted.
 *   <li>If all activity stops, and two collections run more than {@link GcConfig#graceMs} later, no other chunk
 *       remains.
 *   <li>The number of calls may grow with the number of pages and with the number of deleted chunks, but not with their
 *       product.
 *   <li>Any table and the list of chunks can be longer than one page, whatever limit the collector asks for.
 * </ul>
 *
 * <p><b>Recovery.</b> After three collections in a row have failed, a circuit breaker may fail further ones at once
 * for up to 5 s. {@link FileStorageSolution} says when normal service must be back.
 *
 * <p>Limits: Two collections that delete 250 of 500 chunks, with 250 files and uploads, take at most 600 calls.
 *
 * <p>Conventions: Pages of lists and scans have at most 100 entries. Without faults, a collection tries to delete each
 * chunk at most once.
 */
public interface GarbageCollector {
    /**
     * Collects once.
     *
     * @throws dev.assay.kit.port.PortException if a call fails; the next collection starts from the beginning
     */
    void collect();
}
