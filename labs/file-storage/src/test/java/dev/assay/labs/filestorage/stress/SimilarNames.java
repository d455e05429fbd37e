package dev.assay.labs.filestorage.stress;

import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.CommitRequest;
import dev.assay.labs.filestorage.CommitResult;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.RemoteFiles;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.SyncEngine;
import dev.assay.labs.filestorage.SyncPorts;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Device;
import dev.assay.labs.filestorage.testbed.Disk;
import dev.assay.labs.filestorage.testbed.Folder;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Engines whose namespaces and devices differ only by a digit. Their ids must differ, whatever their format is. */
final class SimilarNames {
    /** Enough for a counter to reach two digits. */
    private static final int EDITS = 13;

    private static final List<Engine> ENGINES = List.of(
            new Engine("team", "pc"),
            new Engine("team1", "pc"),
            new Engine("1team", "pc"),
            new Engine("team", "pc1"),
            new Engine("team", "1pc"));

    private final Map<String, Engine> users = new HashMap<>();
    private final List<Violation> collisions = new ArrayList<>();

    private record Engine(String ns, String deviceId) {
        @Override
        public String toString() {
            return "device " + deviceId + " in namespace " + ns;
        }
    }

    /** Lets one engine after the other commit its edits, through the connection of the household's first device. */
    void run(FileStorageSolution solution, Household household) {
        Device device = household.device(0);
        ENGINES.stream()
                .map(Engine::ns)
                .distinct()
                .forEach(ns -> household.cloud().store().seed(Schema.NAMESPACES, ns, new NamespaceRow(Cloud.OWNER, 0)));
        for (Engine names : ENGINES) {
            Folder folder = new Folder(household.world());
            SyncEngine engine = solution.syncEngine(new SyncPorts(
                    names.ns(),
                    names.deviceId(),
                    folder,
                    new Watched(device.ports().remote(), names),
                    new Disk(household.world()),
                    device.ports().uploader(),
                    Cloud.DIGEST));
            for (int edit = 0; edit < EDITS; edit++) {
                folder.save("notes of " + names.deviceId(), Cloud.bytes("edit " + edit));
                household
                        .world()
                        .await(
                                device.instance().begin("sync " + names.ns(), () -> {
                                    engine.syncOnce();
                                    return null;
                                }),
                                600_000);
                if (!collisions.isEmpty()) {
                    throw collisions.getFirst();
                }
            }
        }
    }

    /** Records the ids that an engine sends. It throws nothing itself, because the engine may catch exceptions. */
    private final class Watched implements RemoteFiles {
        private final RemoteFiles remote;
        private final Engine engine;

        Watched(RemoteFiles remote, Engine engine) {
            this.remote = remote;
            this.engine = engine;
        }

        private void use(String kind, String id) {
            Engine first = users.computeIfAbsent(kind + " " + id, _ -> engine);
            if (!first.equals(engine)) {
                collisions.add(Violation.of(
                                "J3",
                                "Engines with different namespaces or devices used the same id.",
                                "The " + kind + " \"" + id + "\" was used both by " + first + " and by " + engine + ".")
                        .withHint(
                                "The service takes a second request with the same id for a repetition, and ignores it."
                                        + " Names can begin and end with digits, so separate the parts of an id."));
            }
        }

        @Override
        public boolean openUpload(String ns, String uploadId) {
            use("uploadId", uploadId);
            return remote.openUpload(ns, uploadId);
        }

        @Override
        public CommitResult commit(CommitRequest request) {
            use("opId", request.opId());
            return remote.commit(request);
        }

        @Override
        public List<Change> changes(String ns, long afterSeq, int limit) {
            return remote.changes(ns, afterSeq, limit);
        }

        @Override
        public Set<String> missing(String uploadId, List<String> hashes) {
            return remote.missing(uploadId, hashes);
        }

        @Override
        public void putChunk(String uploadId, String hash, byte[] data) {
            remote.putChunk(uploadId, hash, data);
        }

        @Override
        public Optional<byte[]> getChunk(String hash) {
            return remote.getChunk(hash);
        }
    }
}
