package filestorage;

import dev.assay.labs.filestorage.CopyPart;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.PartLimits;
import dev.assay.labs.filestorage.PartOp;
import dev.assay.labs.filestorage.PartPlanner;
import dev.assay.labs.filestorage.UploadPart;
import java.util.List;

/** Plans multipart uploads: it repeatedly takes the longest possible copy, and uploads what is in between. */
final class Parts implements PartPlanner {
    @Override
    public List<PartOp> plan(List<FileChunk> oldFile, List<FileChunk> newFile, PartLimits limits) {
        if (oldFile == null || newFile == null || limits == null) {
            throw new IllegalArgumentException("a file or the limits are null");
        }
        // TODO Return a CopyPart for each run of chunks that the old file has, and an UploadPart for each
        // other run. Then make the plan fit the limits.
        throw new UnsupportedOperationException("Parts.plan");
    }
}
