package dev.assay.labs.filestorage.hidden;

import dev.assay.exam.Require;
import dev.assay.exam.Submission;
import dev.assay.labs.filestorage.ConflictNames;
import dev.assay.labs.filestorage.FileStorageSolution;
import dev.assay.labs.filestorage.testbed.Cloud;
import dev.assay.labs.filestorage.testbed.Household;
import dev.assay.labs.filestorage.testbed.Office;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;

/** Single rules of synchronisation, each in a fixed script for two devices that begin with the same file. */
final class SyncScripts {
    private static final String PATH = "f";
    private static final int DAMAGED_READS = 20;

    private final Household household;
    private Faults faults = Faults.none();

    SyncScripts(FileStorageSolution solution) {
        Schedule schedule = Schedule.of(1);
        World world = new World(Office.setup(solution, schedule).withFaults(call -> faults.at(call)));
        household = new Household(
                solution, Submission.reference(FileStorageSolution.class), world, schedule, 2, Latency.millis(1, 2));
        household.save(0, PATH, "first", "edit that both devices begin with");
        household.syncAll(2);
    }

    void deletionStays() {
        household.remove(0, PATH);
        household.syncAll(3);
        Require.that("deletion", household.cloud().tree().isEmpty(),
                "A file that one user deleted, and nobody edited, is still at the service or has come back.");
        household.requireConverged();
    }

    void equalContentIsNoChange() {
        household.save(1, PATH, "first", "edit that both devices begin with");
        household.sync(1);
        household.save(0, PATH);
        household.syncAll(3);
        Require.that("J4", household.copies() == 0,
                "One user saved a file without changing it, and another user's edit became a conflict copy.");
        household.requireConverged();
    }

    void equalEditsAreNoConflict() {
        household.save(0, PATH, "second", "edit that both users make");
        household.save(1, PATH, "second", "edit that both users make");
        household.syncAll(3);
        Require.that("J4", household.copies() == 0, "Two users saved the same content, and there is a conflict copy.");
        household.requireConverged();
    }

    void editBeatsDeletion() {
        household.remove(0, PATH);
        household.sync(0);
        household.save(1, PATH);
        household.sync(1);
        household.sync(1);
        Require.that("order", household.cloud().tree().containsKey(PATH),
                "A file was deleted on one device and edited on another. Two syncs without faults must commit the"
                        + " edit, but did not.");
    }

    /** Meanwhile the device has something to commit, and so a reason to save its state. */
    void survivesLastingDamage() {
        household.save(0, PATH);
        household.sync(0);
        household.save(1, "g");
        int[] reads = new int[1];
        faults = call -> call.operation().startsWith("getChunk") && reads[0]++ < DAMAGED_READS
                ? new Fault.Damaged(13)
                : Faults.NONE;
        household.sync(1);
        faults = Faults.none();
        household.syncAll(3);
        household.requireConverged();
    }

    /** The name of a conflict copy is taken, and the user deletes that file just before the engine reads it. */
    void survivesVanishingCopy() {
        household.save(0, PATH);
        household.sync(0);
        household.save(1, PATH, "second", "edit that loses a conflict");
        String copy = ConflictNames.of(PATH, "device1", Cloud.DIGEST.sha256(Cloud.bytes("second")));
        household.save(1, copy);
        faults = call -> {
            if (call.operation().equals("read " + copy)) {
                household.remove(1, copy);
                faults = Faults.none();
            }
            return Faults.NONE;
        };
        household.sync(1);
        faults = Faults.none();
        household.syncAll(3);
        household.requireConverged();
    }
}
