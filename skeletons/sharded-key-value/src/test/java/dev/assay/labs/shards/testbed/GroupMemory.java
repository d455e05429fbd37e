package dev.assay.labs.shards.testbed;

import dev.assay.exam.Footprint;
import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.PlainData;
import dev.assay.simulator.service.Replicas;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Measures what a group keeps of a shard that it has deleted, and of its operations. */
public final class GroupMemory {
    /** The keys of the test of memory take 10,000 slots, and so do the values; empty tables take a few hundred. */
    private static final long MAX_SLOTS_LEFT = 2_000;

    private GroupMemory() {}

    /** Installs, writes, freezes and deletes a large shard, and requires that its memory is free afterwards. */
    public static void requireFreedByDelete(ShardsSolution solution) {
        requireFreedByDelete(solution, false);
    }

    /** The same, optionally with a restore from a snapshot while the shard is frozen. */
    public static void requireFreedByDelete(ShardsSolution solution, boolean restores) {
        StateMachine<GroupOperation, GroupAnswer> machine = solution.group();
        machine.apply(new Install(0, 1, Map.of()));
        long empty = Footprint.slots(machine).orElse(0);
        String padding = "-".repeat(400);
        Map<String, Versioned<String>> data = new TreeMap<>();
        for (int key = 0; key < 100; key++) {
            data.put(ShardKeys.in(1, key + padding), new Versioned<>(1, padding + key));
        }
        machine.apply(new Install(1, 1, data));
        data.keySet().forEach(key -> machine.apply(new Put(key, key + "!", 1)));
        data.replaceAll((key, old) -> new Versioned<>(2, key + "!"));
        Require.that(
                "group",
                new Frozen(data).equals(PlainData.copy(machine.apply(new Freeze(1, 2)))),
                "A Freeze did not return the keys, values and versions that were written to the shard.");
        if (restores) {
            Replicas.restore(machine, machine);
        }
        machine.apply(new Delete(1, 2));
        long left = Footprint.slots(machine).orElse(0) - empty;
        if (left > MAX_SLOTS_LEFT) {
            throw Violation.of(
                    "memory",
                    "A group still kept keys, values or answers of a shard after it had deleted the shard.",
                    "After a shard was deleted the group keeps " + left + " words of memory"
                            + " more than before it was installed.");
        }
    }

    /** Requires that reads, refused operations and replaced copies of a shard leave nothing behind. */
    public static void requireNoLeftovers(ShardsSolution solution) {
        StateMachine<GroupOperation, GroupAnswer> machine = solution.group();
        machine.apply(new Install(0, 1, Map.of()));
        long before = Footprint.slots(machine).orElse(0);
        String padding = "-".repeat(400);
        Map<String, Versioned<String>> data = new TreeMap<>();
        for (int key = 0; key < 100; key++) {
            data.put(ShardKeys.in(1, key + padding), new Versioned<>(1, padding + key));
            machine.apply(new Put(ShardKeys.in(0, key + padding), "refused", 1));
            machine.apply(new Put(ShardKeys.in(2, key + padding), "not here", 0));
        }
        for (int key = 0; key < 2_000; key++) {
            machine.apply(new GroupOperation.Get(ShardKeys.in(0, "never written " + key)));
        }
        for (int number : List.of(1, 3)) {
            machine.apply(new Install(1, number, data));
            data.keySet().forEach(key -> machine.apply(new GroupOperation.Get(key)));
            machine.apply(new Freeze(1, number + 1L));
            machine.apply(new Freeze(1, number + 1L));
        }
        machine.apply(new Delete(1, 4));
        machine.apply(new Install(1, 3, data));
        machine.apply(new Delete(1, 4));
        long left = Footprint.slots(machine).orElse(0) - before;
        if (left > MAX_SLOTS_LEFT) {
            throw Violation.of(
                            "memory",
                            "A group without keys still kept something of earlier reads, refused operations or deleted shards.",
                            "After reads, refused operations and the deletion of a shard that was installed twice, a group"
                                    + " without keys keeps " + left + " words of memory more than before.")
                    .withHint(
                            "A Get or a refused operation must store nothing. A Delete must free every copy of the shard's"
                                    + " keys and values, including cached ones.");
        }
    }

    /** Uses one key and moves another shard 3,000 times, and requires that the group's memory does not grow. */
    public static void requireNoHistory(ShardsSolution solution) {
        StateMachine<GroupOperation, GroupAnswer> machine = solution.group();
        machine.apply(new Install(0, 1, Map.of()));
        String key = ShardKeys.in(0, "k");
        machine.apply(new Put(key, "v0", 0));
        long before = Footprint.slots(machine).orElse(0);
        for (int version = 1; version <= 3_000; version++) {
            machine.apply(new GroupOperation.Get(key));
            machine.apply(new Put(key, "v" + version, version));
            machine.apply(new Put(key, "refused", version));
        }
        long afterWrites = Footprint.slots(machine).orElse(0);
        for (int version = 1; version <= 3_000; version++) {
            machine.apply(new Install(1, 2L * version, Map.of()));
            machine.apply(new Freeze(1, 2L * version + 1));
            machine.apply(new Delete(1, 2L * version + 1));
        }
        long growth = Math.max(afterWrites, Footprint.slots(machine).orElse(0)) - before;
        if (growth > MAX_SLOTS_LEFT) {
            throw Violation.of(
                            "memory",
                            "A group's memory grew with the number of operations.",
                            "A group's memory grew by " + growth
                                    + " words while one key was used and an empty shard was moved 3,000 times.")
                    .withHint("Keep only the latest value and version of each key, and no operations or answers.");
        }
    }
}
