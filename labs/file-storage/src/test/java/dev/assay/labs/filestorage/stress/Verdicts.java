package dev.assay.labs.filestorage.stress;

import dev.assay.kit.port.Row;
import dev.assay.kit.port.Table;
import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.QuotaRow;
import dev.assay.labs.filestorage.Role;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ShareRow;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.labs.filestorage.testbed.Cloud;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;

/** Reads from the committed tables what a request has to answer at this moment. */
final class Verdicts {
    private final Cloud cloud;

    Verdicts(Cloud cloud) {
        this.cloud = cloud;
    }

    /** The committed value of a row; null if there is none. */
    <V extends Record> V value(Table<V> table, String id) {
        Row<V> row = cloud.store().committed(table, id);
        return row == null ? null : row.value();
    }

    /** Null for a stranger, and if there is no such namespace. */
    Role role(Caller who, String ns) {
        NamespaceRow namespace = value(Schema.NAMESPACES, ns);
        ShareRow share = value(Schema.SHARES, Schema.shareId(ns, who.userId()));
        if (namespace != null && namespace.owner().equals(who.userId())) {
            return Role.OWNER;
        }
        return share == null ? null : share.role();
    }

    boolean mayWrite(Caller who, String ns) {
        return role(who, ns) == Role.OWNER || role(who, ns) == Role.EDITOR;
    }

    boolean isOpen(String uploadId, String ns) {
        UploadRow upload = value(Schema.UPLOADS, uploadId);
        return upload != null
                && upload.state() == UploadState.OPEN
                && upload.ns().equals(ns);
    }

    FileEntry entry(String ns, String path) {
        return Objects.requireNonNullElse(value(Schema.FILES, Schema.fileId(ns, path)), new FileEntry(0, null));
    }

    long usedBytes(String user) {
        return Objects.requireNonNullElse(value(Schema.QUOTAS, user), new QuotaRow(0))
                .usedBytes();
    }

    Set<String> missing(List<String> hashes) {
        Set<String> missing = new TreeSet<>(hashes);
        missing.removeIf(hash -> cloud.blobs().has(Schema.chunkKey(hash)));
        return missing;
    }

    /** Every result that applies to a commit, each of which is a correct answer. */
    List<CommitResult> commit(Caller who, CommitRequest request, long quotaBytes) {
        if (!mayWrite(who, request.ns())) {
            return List.of(new CommitResult.Denied());
        }
        Committed known = value(Schema.OPERATIONS, request.opId());
        if (known != null) {
            return List.of(known);
        }
        List<CommitResult> results = new ArrayList<>();
        NamespaceRow namespace = value(Schema.NAMESPACES, request.ns());
        FileEntry entry = entry(request.ns(), request.path());
        if (entry.version() != request.baseVersion()) {
            results.add(new CommitResult.Conflict(entry.version()));
        }
        if (request.manifest() != null) {
            if (!isOpen(request.uploadId(), request.ns())) {
                results.add(new CommitResult.UploadExpired());
            }
            Set<String> missing = missing(
                    request.manifest().chunks().stream().map(FileChunk::hash).toList());
            if (!missing.isEmpty()) {
                results.add(new CommitResult.MissingChunks(missing));
            }
            long growth = request.manifest().size()
                    - (entry.manifest() == null ? 0 : entry.manifest().size());
            if (growth > 0 && usedBytes(namespace.owner()) + growth > quotaBytes) {
                results.add(new CommitResult.QuotaExceeded(usedBytes(namespace.owner())));
            }
        }
        return results.isEmpty() ? List.of(new Committed(entry.version() + 1, namespace.lastSeq() + 1)) : results;
    }
}
