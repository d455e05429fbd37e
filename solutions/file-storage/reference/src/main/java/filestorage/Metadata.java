package filestorage;

import dev.assay.kit.port.Check;
import dev.assay.kit.port.Keys;
import dev.assay.kit.port.PortException;
import dev.assay.kit.port.Row;
import dev.assay.kit.port.Table;
import dev.assay.kit.port.Write;
import dev.assay.labs.filestorage.AccessDenied;
import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceChanged;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.QuotaRow;
import dev.assay.labs.filestorage.Role;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ServiceConfig;
import dev.assay.labs.filestorage.ServicePorts;
import dev.assay.labs.filestorage.ShareRow;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;

/** The metadata service. It keeps no state in memory; everything is in the tables of {@link Schema}. */
final class Metadata implements FileService {
    private static final int TRIES = 8;
    private static final int LARGEST_PAGE = 500;

    private final ServicePorts ports;
    private final ServiceConfig config;

    Metadata(ServicePorts ports, ServiceConfig config) {
        this.ports = ports;
        this.config = config;
    }

    @Override
    public boolean openUpload(Caller who, String ns, String uploadId) {
        require(who, ns, uploadId);
        // BEGIN SOLUTION
        // STUB: // TODO If the caller may write to the namespace, insert an OPEN row into Schema.UPLOADS. If the row
        // STUB: // exists, return whether it is open for this namespace. Retry failed port calls.
        // STUB: throw new UnsupportedOperationException("Metadata.openUpload");
        return patiently(() -> {
            if (!access(who, ns).mayWrite()) {
                return false;
            }
            UploadRow mine = new UploadRow(ns, UploadState.OPEN, ports.time().now());
            if (ports.meta().insert(Schema.UPLOADS, uploadId, mine)) {
                return true;
            }
            UploadRow there = ports.meta().get(Schema.UPLOADS, uploadId).value();
            return there.state() == UploadState.OPEN && there.ns().equals(ns);
        });
        // END SOLUTION
    }

    @Override
    public Set<String> missing(Caller who, String uploadId, List<String> hashes) {
        require(who, uploadId, hashes);
        // BEGIN SOLUTION
        // STUB: // TODO Touch each chunk, and return the hashes of those that are not stored. Retry failed port calls.
        // STUB: throw new UnsupportedOperationException("Metadata.missing");
        return patiently(() -> untouched(hashes));
        // END SOLUTION
    }

    @Override
    public CommitResult commit(Caller who, CommitRequest request) {
        require(who, request, request);
        require(request.ns(), request.path(), request.opId());
        if (request.baseVersion() < 0 || request.manifest() != null && request.uploadId() == null) {
            throw new IllegalArgumentException(
                    "invalid baseVersion " + request.baseVersion() + " or uploadId " + request.uploadId());
        }
        if (request.manifest() != null && !isWhole(request.manifest())) {
            throw new IllegalArgumentException("the manifest's chunks do not match its size: " + request.manifest());
        }
        // BEGIN SOLUTION
        // STUB: // TODO Read the rows that decide the result, in the way that FileService.commit describes. Write all
        // STUB: // changes in one transaction that checks those rows, and then publish the change. Start again after a
        // STUB: // lost race or a failed port call.
        // STUB: throw new UnsupportedOperationException("Metadata.commit");
        CommitResult result = null;
        while (result == null) {
            result = patiently(() -> attempt(who, request));
        }
        return result;
        // END SOLUTION
    }

    @Override
    public List<Change> changes(Caller who, String ns, long afterSeq, int limit) {
        require(who, ns, ns);
        if (afterSeq < 0 || limit < 1 || limit > LARGEST_PAGE) {
            throw new IllegalArgumentException("invalid limit " + limit + " or afterSeq " + afterSeq);
        }
        // BEGIN SOLUTION
        // STUB: // TODO Check that the caller may read the namespace, and return the entries after afterSeq with one
        // STUB: // scan of Schema.JOURNAL. Retry failed port calls.
        // STUB: throw new UnsupportedOperationException("Metadata.changes");
        return patiently(() -> {
            if (access(who, ns).role() == null) {
                throw new AccessDenied(ns);
            }
            String from = Keys.after(Schema.journalId(ns, afterSeq));
            String to = Keys.prefixEnd(ns + "/");
            return ports.meta().scan(Schema.JOURNAL, from, to, limit).stream().map(Row::value).toList();
        });
        // END SOLUTION
    }

    // BEGIN SOLUTION
    /** What a caller may do, and the rows that say so. */
    private record Access(Row<NamespaceRow> namespace, Row<ShareRow> share, Role role) {
        boolean mayWrite() {
            return role == Role.OWNER || role == Role.EDITOR;
        }
    }

    private Access access(Caller who, String ns) {
        Row<NamespaceRow> namespace = ports.meta().get(Schema.NAMESPACES, ns);
        if (namespace == null) {
            return new Access(null, null, null);
        }
        if (namespace.value().owner().equals(who.userId())) {
            return new Access(namespace, null, Role.OWNER);
        }
        Row<ShareRow> share = ports.meta().get(Schema.SHARES, Schema.shareId(ns, who.userId()));
        return new Access(namespace, share, share == null ? null : share.value().role());
    }

    /**
     * One attempt; null if somebody else was faster. Whether this request was committed before is asked last: who asks
     * first can miss an earlier attempt that comes through just then, and take what it did for a conflict.
     */
    private CommitResult attempt(Caller who, CommitRequest request) {
        Access access = access(who, request.ns());
        if (!access.mayWrite()) {
            return new CommitResult.Denied();
        }
        String fileId = Schema.fileId(request.ns(), request.path());
        String owner = access.namespace().value().owner();
        Row<FileEntry> file = ports.meta().get(Schema.FILES, fileId);
        Row<UploadRow> upload =
                request.manifest() == null ? null : ports.meta().get(Schema.UPLOADS, request.uploadId());
        Row<QuotaRow> quota = ports.meta().get(Schema.QUOTAS, owner);
        long current = file == null ? 0 : file.value().version();
        long used = quota == null ? 0 : quota.value().usedBytes();
        long after = used - (file == null ? 0 : size(file.value().manifest())) + size(request.manifest());
        CommitResult refusal = null;
        if (request.baseVersion() != current) {
            refusal = new CommitResult.Conflict(current);
        } else if (request.manifest() != null && !isOpen(upload, request.ns())) {
            refusal = new CommitResult.UploadExpired();
        } else {
            Set<String> missing = request.manifest() == null ? Set.of()
                    : untouched(request.manifest().chunks().stream().map(FileChunk::hash).toList());
            if (!missing.isEmpty()) {
                refusal = new CommitResult.MissingChunks(missing);
            } else if (after > config.quotaBytes() && after > used) {
                refusal = new CommitResult.QuotaExceeded(used);
            }
        }
        Row<Committed> before = ports.meta().get(Schema.OPERATIONS, request.opId());
        if (before != null) {
            return before.value();
        }
        if (refusal != null) {
            return refusal;
        }

        FileEntry entry = new FileEntry(current + 1, request.manifest());
        long seq = access.namespace().value().lastSeq() + 1;
        Committed committed = new Committed(entry.version(), seq);
        List<Check> checks = new ArrayList<>();
        List<Write> writes = new ArrayList<>();
        change(checks, writes, Schema.FILES, fileId, file, entry);
        change(checks, writes, Schema.NAMESPACES, request.ns(), access.namespace(), new NamespaceRow(owner, seq));
        change(
                checks,
                writes,
                Schema.JOURNAL,
                Schema.journalId(request.ns(), seq),
                null,
                new Change(seq, request.path(), entry));
        change(checks, writes, Schema.QUOTAS, owner, quota, new QuotaRow(after));
        change(checks, writes, Schema.OPERATIONS, request.opId(), null, committed);
        if (upload != null) {
            UploadRow done = new UploadRow(request.ns(), UploadState.DONE, upload.value().createdAtMs());
            change(checks, writes, Schema.UPLOADS, request.uploadId(), upload, done);
        }
        if (access.share() != null) {
            checks.add(new Check(Schema.SHARES, access.share().id(), access.share().version()));
        }
        if (!ports.meta().transact(checks, writes)) {
            return null;
        }
        tell(request.ns(), seq);
        return committed;
    }

    private static <V extends Record> void change(
            List<Check> checks, List<Write> writes, Table<V> table, String id, Row<V> before, V after) {
        checks.add(new Check(table, id, before == null ? 0 : before.version()));
        writes.add(new Write(table, id, after));
    }

    private static boolean isOpen(Row<UploadRow> upload, String ns) {
        return upload != null && upload.value().state() == UploadState.OPEN && upload.value().ns().equals(ns);
    }

    private static long size(Manifest manifest) {
        return manifest == null ? 0 : manifest.size();
    }

    private void tell(String ns, long seq) {
        try {
            ports.notifier().publish(ns, new NamespaceChanged(ns, seq));
        } catch (PortException lost) {
            // whoever misses it asks sooner or later
        }
    }

    private Set<String> untouched(List<String> hashes) {
        Set<String> missing = new LinkedHashSet<>();
        for (String hash : new LinkedHashSet<>(hashes)) {
            if (!ports.chunks().touch(Schema.chunkKey(hash))) {
                missing.add(hash);
            }
        }
        return missing;
    }

    private static <R> R patiently(Supplier<R> call) {
        for (int tried = 1; ; tried++) {
            try {
                return call.get();
            } catch (PortException unknown) {
                if (tried == TRIES) {
                    throw unknown;
                }
            }
        }
    }
    // END SOLUTION

    /** Whether the manifest's size, which the quota relies on, matches its chunks. */
    private static boolean isWhole(Manifest manifest) {
        return manifest.chunks().stream().allMatch(chunk -> chunk.length() > 0)
                && manifest.chunks().stream().mapToLong(FileChunk::length).sum() == manifest.size();
    }

    private static void require(Object first, Object second, Object third) {
        if (first == null || second == null || third == null) {
            throw new IllegalArgumentException("a required argument is null");
        }
    }
}
