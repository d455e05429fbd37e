package dev.assay.labs.filestorage;

import java.util.List;
import java.util.Set;

/**
 * Metadata of files. Keeps no data in memory. Several instances and many concurrent requests work on the same tables.
 *
 * <p><b>Unknown outcomes.</b> A failed port call may still have taken effect, so the service checks the current state
 * and retries. If calls keep failing, it lets the {@link dev.assay.kit.port.PortException} propagate. Losing a race
 * against another request is not such a failure: the request continues.
 *
 * <p><b>Recovery.</b> The service may pause for up to 1 s between attempts. It may also use a circuit breaker, whose
 * state it keeps in memory: after three requests in a row have given up, it may fail requests at once for up to 5 s.
 * After three failures in a row to publish, it may skip publishing for up to 5 s.
 * {@link FileStorageSolution} says when normal service must be back.
 *
 * <p><b>Sizes.</b> A chunk has up to 1 GiB. A file, a user's usage and the quota have up to 2^50 bytes, which is more
 * than an {@code int} holds. The service trusts the chunk lengths in a manifest, and must not compare them with the
 * stored chunks.
 *
 * <p><b>Misuse.</b> A {@code null} where none is allowed, or a number out of range, is an
 * {@link IllegalArgumentException}.
 *
 * <p>Conventions: A request gives up at its eighth failure. Without concurrent writers, {@code commit} makes at most
 * eight port calls, including the publish, plus one per chunk; {@code changes} makes at most six. A refusal reports all
 * missing chunks, or the usage before the commit, and publishes nothing. A notification carries the new entry's seq.
 */
public interface FileService {
    /**
     * Opens an upload. May be repeated.
     *
     * @return whether it is open now: false if the caller may not write to the namespace, or the id belongs to an
     *     upload of another namespace or one that is no longer open
     */
    boolean openUpload(Caller who, String ns, String uploadId);

    /**
     * Returns the hashes of the chunks that are not stored. The chunks that are stored are touched (they get a new
     * modification time), so that no collector takes them for garbage while the upload is open. The result is up to you
     * if the caller may not write to the namespace or the upload is not open.
     */
    Set<String> missing(Caller who, String uploadId, List<String> hashes);

    /**
     * Commits a new version of a file, or its deletion.
     *
     * <ul>
     *   <li>A caller without write access gets {@link CommitResult.Denied}. Otherwise, if a request with this
     *       {@code opId} was committed, its result is returned. Any other request is committed, unless another kind of
     *       {@link CommitResult} applies; if several do, any of them is right. Only {@link Committed} is remembered.
     *   <li>The file, the namespace, the journal, the quota, the upload (which becomes DONE) and the operation change
     *       together or not at all, and only if the upload is still open at that moment.
     *       The caller must also still have write access at that moment.
     *   <li>Afterwards {@link NamespaceChanged} is published; a failure to publish is ignored.
     *       If the request finds that it was committed already, for example after a timeout, it need not publish.
     *   <li>A manifest with a chunk of less than 1 byte, or whose size is not the sum of its chunks' lengths, is an
     *       {@link IllegalArgumentException}. So is a manifest without an {@code uploadId}.
     * </ul>
     */
    CommitResult commit(Caller who, CommitRequest request);

    /**
     * Returns entries of a namespace's journal in ascending order, which it reads with one scan.
     *
     * @param afterSeq only entries after this one, at least 0
     * @param limit the maximum number of entries, 1 to 500
     * @throws AccessDenied if the caller may not read it
     */
    List<Change> changes(Caller who, String ns, long afterSeq, int limit);
}
