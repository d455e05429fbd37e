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
        // TODO Load the SyncState from ports.disk(), and call finishCommit, pullChanges and pushChanges.
        // The helpers below are a suggestion: you may change or delete them.
        throw new UnsupportedOperationException("ThreeWaySync.syncOnce");
    }

    /** Commits all local changes. */
    private void pushChanges() {
        // TODO Call pushFile for each file whose revision differs from its base's, and for each deleted file.
        throw new UnsupportedOperationException("ThreeWaySync.pushChanges");
    }

    /** Commits one file, or its deletion. */
    private void pushFile(String path) {
        // TODO If the content differs from the base's, take a new id and save the counter. Unless the file is
        // deleted, open an upload and send the content. Save the CommitRequest as pending, and call finishCommit.
        throw new UnsupportedOperationException("ThreeWaySync.pushFile");
    }

    /** Sends the pending commit, if there is one. It may have been sent before a crash. */
    private void finishCommit() {
        // TODO Send the saved request unchanged. In one save, clear it and, if it was committed, update the base.
        throw new UnsupportedOperationException("ThreeWaySync.finishCommit");
    }

    /** Applies the journal's new entries in order. */
    private void pullChanges() {
        // TODO Read the changes after the cursor page by page, and call applyChange for each. Stop if it
        // returns false. Save the cursor, but never beyond a change that is still to be applied.
        throw new UnsupportedOperationException("ThreeWaySync.pullChanges");
    }

    /** Applies a remote change. Returns false if a later sync must try again. */
    private boolean applyChange(Change change) {
        // TODO Ignore a version that is not newer than the base. Otherwise compare the three hashes, follow
        // the handout's table, and save the new base. Start again if the user saves the file meanwhile.
        // Leave commits to pushChanges.
        throw new UnsupportedOperationException("ThreeWaySync.applyChange");
    }

    /** The bytes of a version. They are null if a chunk stayed damaged or, with isGone, no longer exists. */
    private record Download(byte[] bytes, boolean isGone) {}

    /** Downloads one version of a file. */
    private Download download(Manifest manifest) {
        // TODO Fetch each chunk until it matches its hash, up to MOST_FETCHES times, and join the chunks.
        throw new UnsupportedOperationException("ThreeWaySync.download");
    }

    /** Keeps local content that is about to be overwritten. Repeating this makes no second copy. */
    private void saveConflictCopy(String path, byte[] content) {
        // TODO Create the file that ConflictNames.of names. If it exists with other content, derive another name.
        throw new UnsupportedOperationException("ThreeWaySync.saveConflictCopy");
    }
}
