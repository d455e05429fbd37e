package dev.assay.labs.filestorage.testbed;

import dev.assay.kit.port.Row;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.FileChunk;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.QuotaRow;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.UploadRow;
import dev.assay.labs.filestorage.UploadState;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.SimulatedBlobs;
import dev.assay.simulator.service.SimulatedStore;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Watches every commit and every deletion. Chunks of current versions are there; versions and journals have no gaps;
 * what belongs together changes together; a quota is the sum of what it counts.
 */
final class Witness {
    private static final int SHOWN = 12;

    private final SimulatedStore store;
    private final SimulatedBlobs blobs;
    private final long quotaBytes;
    /** Which current file has a chunk, by the chunk's key; several may. */
    private final Map<String, Map<String, Integer>> holders = new HashMap<>();
    /** How many entries a namespace's journal has. */
    private final Map<String, Integer> entries = new HashMap<>();
    /** What an owner's files take. */
    private final Map<String, Long> used = new HashMap<>();

    Witness(SimulatedStore store, SimulatedBlobs blobs, long quotaBytes) {
        this.store = store;
        this.blobs = blobs;
        this.quotaBytes = quotaBytes;
        store.onCommit(this::committed);
        blobs.onDelete(this::deleted);
    }

    private void deleted(String key) {
        Map<String, Integer> files = holders.getOrDefault(key, Map.of());
        if (!files.isEmpty()) {
            throw Violation.of(
                    "J1",
                    "A chunk was deleted although the current version of a file uses it.",
                    "The chunk " + shown(key) + " was deleted although the file "
                            + files.keySet().iterator().next() + " uses it.")
                    .about(key, files.keySet().iterator().next());
        }
    }

    private static String shown(String key) {
        String hash = key.startsWith(Schema.CHUNKS) ? key.substring(Schema.CHUNKS.length()) : key;
        return hash.substring(0, Math.min(SHOWN, hash.length()));
    }

    private void committed(List<SimulatedStore.Change> changes) {
        for (SimulatedStore.Change change : changes) {
            if (change.table().equals(Schema.JOURNAL.name())) {
                journal(change);
            }
        }
        for (SimulatedStore.Change change : changes) {
            if (change.table().equals(Schema.FILES.name())) {
                file(change, changes);
            }
        }
        changes.stream()
                .filter(change -> change.table().equals(Schema.QUOTAS.name()))
                .forEach(change -> quota(change.id()));
    }

    private void journal(SimulatedStore.Change change) {
        if (change.before() != null) {
            throw Violation.of("J5",
                    "Two commits got the same journal entry, and the second overwrote the first.",
                    "commit() overwrote journal entry " + ((Change) change.before().value()).seq() + ", which another"
                            + " commit had written.")
                    .about(change.id())
                    .withHint("Take the next seq from the namespace's row, and check that row in the transaction.");
        }
        entries.merge(change.id().substring(0, change.id().indexOf('/')), 1, Integer::sum);
    }

    private void file(SimulatedStore.Change change, List<SimulatedStore.Change> all) {
        String id = change.id();
        FileEntry before = change.before() == null ? new FileEntry(0, null) : (FileEntry) change.before().value();
        if (change.after() == null) {
            throw Violation.of(
                    "J5",
                    "The row of a file was removed. A deleted file must keep its row and version as a tombstone.",
                    "commit() removed the row of " + id + ". A deleted file must keep its row as a tombstone.")
                    .about(id);
        }
        FileEntry after = (FileEntry) change.after().value();
        if (after.version() != before.version() + 1) {
            throw Violation.of(
                    "J5",
                    "The version of a file did not grow by exactly one.",
                    "commit() must raise a file's version by one, but " + id + " went from version "
                            + before.version() + " to " + after.version() + ".").about(id);
        }
        hold(id, before.manifest(), -1);
        hold(id, after.manifest(), 1);
        if (after.manifest() != null) {
            for (FileChunk chunk : after.manifest().chunks()) {
                if (!blobs.has(Schema.chunkKey(chunk.hash()))) {
                    throw Violation.of(
                            "J1",
                            "A file was committed although one of its chunks was not stored.",
                            "commit() wrote version " + after.version() + " of " + id + " although its chunk "
                                    + shown(chunk.hash()) + " is not stored.").about(id, chunk.hash());
                }
            }
        }
        String ns = id.substring(0, id.indexOf('/'));
        NamespaceRow namespace = value(all, Schema.NAMESPACES.name(), ns, NamespaceRow.class)
                .orElseThrow(() -> together(id, "its row in Schema.NAMESPACES"));
        Change entry = value(all, Schema.JOURNAL.name(), Schema.journalId(ns, namespace.lastSeq()), Change.class)
                .orElseThrow(() -> together(id, "entry " + namespace.lastSeq() + " of Schema.JOURNAL"));
        if (entry.seq() != namespace.lastSeq()
                || !Schema.fileId(ns, entry.path()).equals(id)
                || !after.equals(entry.entry())) {
            throw Violation.of(
                    "J5",
                    "A journal entry did not match the change of its file.",
                    "Journal entry " + namespace.lastSeq() + " must have that seq and the path and FileEntry of " + id
                            + ", but commit() wrote " + entry + ".")
                    .about(id, Schema.journalId(ns, namespace.lastSeq()));
        }
        long dense = entries.getOrDefault(ns, 0);
        if (dense != namespace.lastSeq()) {
            throw Violation.of(
                    "J5",
                    "The journal's entries were not numbered 1, 2, 3 and so on without gaps.",
                    "commit() set lastSeq to " + namespace.lastSeq() + ", but the journal has " + dense + " entries."
                            + " They must be numbered without gaps.");
        }
        used.merge(namespace.owner(), size(after.manifest()) - size(before.manifest()), Long::sum);
        quota(namespace.owner());
        if (all.stream().noneMatch(other -> other.table().equals(Schema.OPERATIONS.name()))) {
            throw together(id, "the opId's row in Schema.OPERATIONS");
        }
        if (after.manifest() != null && all.stream().noneMatch(other -> other.table().equals(Schema.UPLOADS.name())
                && ((UploadRow) other.after().value()).state() == UploadState.DONE)) {
            throw together(id, "the state DONE in Schema.UPLOADS");
        }
    }

    private static Violation together(String id, String what) {
        return Violation.of(
                "J5",
                "A file changed, but its namespace, journal entry, operation or upload did not change in the same"
                        + " transaction.",
                "commit() changed the file " + id + ", but did not write " + what + " in the same transaction.");
    }

    private static <V extends Record> Optional<V> value(
            List<SimulatedStore.Change> all, String table, String id, Class<V> type) {
        return all.stream()
                .filter(change -> change.table().equals(table) && change.id().equals(id) && change.after() != null)
                .map(change -> type.cast(change.after().value()))
                .findFirst();
    }

    private void hold(String id, Manifest manifest, int count) {
        if (manifest != null) {
            for (FileChunk chunk : manifest.chunks()) {
                Map<String, Integer> files =
                        holders.computeIfAbsent(Schema.chunkKey(chunk.hash()), any -> new HashMap<>());
                files.merge(id, count, Integer::sum);
                files.remove(id, 0);
            }
        }
    }

    private static long size(Manifest manifest) {
        return manifest == null ? 0 : manifest.size();
    }

    private void quota(String owner) {
        Row<QuotaRow> row = store.committed(Schema.QUOTAS, owner);
        long says = row == null ? 0 : row.value().usedBytes();
        long sum = used.getOrDefault(owner, 0L);
        if (says != sum) {
            throw Violation.of(
                    "J5",
                    "A quota row was not the sum of the sizes of its owner's current files.",
                    "After commit(), usedBytes of " + owner + " must be " + sum + ", the size of the current files,"
                            + " but is " + says + ".")
                    .withHint("Update the row of the namespace's owner in the commit's transaction: add the new size,"
                            + " subtract the old size, and check that the row is unchanged.");
        }
        if (sum > quotaBytes) {
            throw Violation.of(
                    "J5",
                    "The files of a user took more than the quota.",
                    "commit() let the files of " + owner + " grow to " + sum + " bytes, but the quota is "
                            + quotaBytes + ".");
        }
    }
}
