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
import java.util.List;
import java.util.Set;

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
        // TODO If the caller may write to the namespace, insert an OPEN row into Schema.UPLOADS. If the row
        // exists, return whether it is open for this namespace. Retry failed port calls.
        throw new UnsupportedOperationException("Metadata.openUpload");
    }

    @Override
    public Set<String> missing(Caller who, String uploadId, List<String> hashes) {
        require(who, uploadId, hashes);
        // TODO Touch each chunk, and return the hashes of those that are not stored. Retry failed port calls.
        throw new UnsupportedOperationException("Metadata.missing");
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
        // TODO Read the rows that decide the result, in the way that FileService.commit describes. Write all
        // changes in one transaction that checks those rows, and then publish the change. Start again after a
        // lost race or a failed port call.
        throw new UnsupportedOperationException("Metadata.commit");
    }

    @Override
    public List<Change> changes(Caller who, String ns, long afterSeq, int limit) {
        require(who, ns, ns);
        if (afterSeq < 0 || limit < 1 || limit > LARGEST_PAGE) {
            throw new IllegalArgumentException("invalid limit " + limit + " or afterSeq " + afterSeq);
        }
        // TODO Check that the caller may read the namespace, and return the entries after afterSeq with one
        // scan of Schema.JOURNAL. Retry failed port calls.
        throw new UnsupportedOperationException("Metadata.changes");
    }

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
