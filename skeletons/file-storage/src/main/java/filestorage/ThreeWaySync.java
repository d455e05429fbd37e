package filestorage;

import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.Committed;
import dev.assay.labs.filestorage.ConflictNames;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.LocalFile;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.SyncEngine;
import dev.assay.labs.filestorage.SyncPorts;

/** Compares the base, the local file and the remote version of each path. */
final class ThreeWaySync implements SyncEngine {
    private static final int PAGE = 100;
    private static final int MOST_FETCHES = 5;

    private final SyncPorts ports;
    private SyncState state = SyncState.NEW;

    ThreeWaySync(SyncPorts ports) {
        this.ports = ports;
    }

    @Override
    public void syncOnce() {
        // TODO Load the SyncState from the disk, and repeat the pending commit if there is one. Then apply the
        // remote changes, and then commit the local ones. Save the state as you go.
        throw new UnsupportedOperationException("ThreeWaySync.syncOnce");
    }
}
