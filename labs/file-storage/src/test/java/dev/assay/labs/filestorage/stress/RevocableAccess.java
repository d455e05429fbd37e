package dev.assay.labs.filestorage.stress;

import dev.assay.labs.filestorage.Caller;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.FileService;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.testbed.Cloud;
import java.util.List;
import java.util.Set;
import java.util.function.BooleanSupplier;

/** A service whose callers can lose their write access for a while. */
record RevocableAccess(FileService service, Cloud cloud, BooleanSupplier isReadOnly) implements FileService {
    @Override
    public boolean openUpload(Caller who, String ns, String uploadId) {
        return !isReadOnly.getAsBoolean() && service.openUpload(who, ns, uploadId);
    }

    @Override
    public Set<String> missing(Caller who, String uploadId, List<String> hashes) {
        return service.missing(who, uploadId, hashes);
    }

    /** Never denies the repetition of a successful commit, because the device could then not learn its outcome. */
    @Override
    public CommitResult commit(Caller who, CommitRequest request) {
        return isReadOnly.getAsBoolean() && cloud.store().committed(Schema.OPERATIONS, request.opId()) == null
                ? new CommitResult.Denied()
                : service.commit(who, request);
    }

    @Override
    public List<Change> changes(Caller who, String ns, long afterSeq, int limit) {
        return service.changes(who, ns, afterSeq, limit);
    }
}
