package dev.assay.labs.filestorage.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Row;
import dev.assay.labs.filestorage.Change;
import dev.assay.labs.filestorage.FileEntry;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.Manifest;
import dev.assay.labs.filestorage.NamespaceRow;
import dev.assay.labs.filestorage.Schema;
import dev.assay.labs.filestorage.ServiceConfig;
import dev.assay.labs.filestorage.ServicePorts;
import dev.assay.labs.filestorage.SyncEngine;
import dev.assay.labs.filestorage.SyncPorts;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Device;
import dev.assay.labs.filestorage.testbed.Disk;
import dev.assay.labs.filestorage.testbed.Folder;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.SimulatedStore;
import dev.assay.simulator.service.World;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Syncs without faults, in situations that random histories do not produce. */
@Part(id = Part.STRESS, title = "Stress")
final class SyncScenarios {
    private static final int SYNCS = 6;

    @Test
    @Check(
            id = "X19",
            title = "One device makes the same changes in two namespaces",
            hint = "The engines of one device have the same deviceId, and each has its own counter. Put ports.ns() into"
                    + " every opId and uploadId.",
            hintFor = "J3")
    void twoNamespaces(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Household household = household(solution, schedule, 1);
            World world = household.world();
            SimulatedStore store = household.cloud().store();
            store.seed(Schema.NAMESPACES, "work", new NamespaceRow(Cloud.OWNER, 0));
            Device device = household.device(0);
            SyncPorts ports = device.ports();
            Folder folder = new Folder(world);
            SyncEngine engine = solution.syncEngine(new SyncPorts(
                    "work", ports.deviceId(), folder, ports.remote(), new Disk(world), ports.uploader(), Cloud.DIGEST));
            for (String content : new String[] {"first", null, "second", "third", null}) {
                for (Folder files : List.of(device.folder(), folder)) {
                    if (content == null) {
                        files.remove("f");
                    } else {
                        files.save("f", Cloud.bytes(content));
                    }
                }
                for (int i = 0; i < SYNCS; i++) {
                    household.sync(0);
                    world.await(
                            device.instance().begin("sync work", () -> {
                                engine.syncOnce();
                                return null;
                            }),
                            600_000);
                }
                for (String ns : List.of(Cloud.NS, "work")) {
                    Row<FileEntry> row = store.committed(Schema.FILES, Schema.fileId(ns, "f"));
                    Manifest manifest = row == null ? null : row.value().manifest();
                    Require.matches(
                            "J3",
                            "A device synced two namespaces, and an edit or a deletion in one of them never reached the service.",
                            "After the user " + (content == null ? "deleted" : "saved")
                                    + " f in two namespaces, its hash in " + ns,
                            content == null ? null : Cloud.DIGEST.sha256(Cloud.bytes(content)),
                            manifest == null ? null : manifest.hash());
                }
            }
            new SimilarNames().run(solution, household);
        });
    }

    @Test
    @Check(
            id = "X20",
            title = "Some files exceed the quota, and others fit",
            hint = "QuotaExceeded refuses only that commit. Keep the file for a later sync, and continue with the next"
                    + " one.",
            hintFor = "J3")
    void overQuota(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Household household = household(solution, schedule, 1);
            Cloud cloud = household.cloud();
            Device device = household.device(0);
            ServicePorts ports = new ServicePorts(
                    cloud.store(),
                    cloud.blobs(),
                    cloud.notifier(),
                    device.instance().clock());
            device.line().connectTo(solution.fileService(ports, new ServiceConfig(60_000, 100)));
            household.save(0, "d", "d".repeat(60), "edit that takes most of the quota");
            household.syncAll(2);
            // The files that do not fit come first and last, both by name and by time.
            List<String> tooLarge = List.of("a", "c", "e", "g");
            for (String version : List.of("1", "2")) {
                for (String path : List.of("a", "b", "c", "d", "e", "f", "g")) {
                    int length = path.equals("d") ? 60 : tooLarge.contains(path) ? 50 : 5;
                    household.save(0, path, path.repeat(length - 1) + version, "edit of " + path);
                }
                household.syncAll(SYNCS);
                for (String path : List.of("b", "d", "f")) {
                    Require.about(path)
                            .that(
                                    "J3",
                                    device.folder()
                                            .tree()
                                            .get(path)
                                            .equals(cloud.tree().get(path)),
                                    "While some files exceeded the quota, syncOnce() did not commit another file that fits.");
                }
            }
        });
    }

    @Test
    @Check(
            id = "X21",
            title = "A device joins when the journal is longer than the largest page",
            hint = "One call of syncOnce() applies all remote changes. Call changes() until a page is not full.",
            hintFor = "J3")
    void longJournal(FileStorageSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Household household = household(solution, schedule, 2);
            household.save(0, "f");
            household.sync(0);
            household.sync(0);
            Require.that("J3", household.cloud().entry("f") != null, "syncOnce() did not commit a new file.");
            Manifest manifest = household.cloud().entry("f").manifest();
            SimulatedStore store = household.cloud().store();
            for (int seq = 2; seq <= 501; seq++) {
                String path = seq == 501 ? "g" : "f";
                FileEntry entry = new FileEntry(seq == 501 ? 1 : seq, manifest);
                store.seed(Schema.FILES, Schema.fileId(Cloud.NS, path), entry);
                store.seed(Schema.JOURNAL, Schema.journalId(Cloud.NS, seq), new Change(seq, path, entry));
            }
            store.seed(Schema.NAMESPACES, Cloud.NS, new NamespaceRow(Cloud.OWNER, 501));
            household.sync(1);
            Require.that(
                    "J3",
                    household.device(1).folder().shown("g") != null,
                    "Without faults, syncOnce() returned before it had applied the last change of a long journal.");
            household.syncAll(2);
            household.requireConverged();
        });
    }

    private static Household household(FileStorageSolution solution, Schedule schedule, int devices) {
        World world = new World(Office.setup(solution, schedule));
        return new Household(solution, solution, world, schedule, devices, Latency.NONE);
    }
}
