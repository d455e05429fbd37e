package dev.assay.labs.shards.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PlainData;

/** A solution's clerk, whose answers are compared with what the groups have done and added to the history. */
final class ObservedClerk implements KeyValues {
    private final ShardedSystem system;
    private final String name;
    private final GroupConnection groups;
    private final KeyValues clerk;

    ObservedClerk(ShardedSystem system, Instance process, ShardsSolution solution) {
        this.system = system;
        name = process.name();
        groups = new GroupConnection(system);
        clerk = solution.clerk(new StoreConnection(system, process.clock()), groups, process.clock());
        Require.that("API", clerk != null, "The solution's clerk() returned null.");
    }

    @Override
    public Versioned<String> get(String key) {
        long began = system.world().nowNanos();
        Versioned<String> read = PlainData.copy(new Found(clerk.get(key))).value();
        Require.that("API", read != null, "The clerk's get returned null.");
        system.history().get(name, key, began, system.world().nowNanos(), read);
        return read;
    }

    @Override
    public PutResult put(String key, String value, long version) {
        long began = system.world().nowNanos();
        PutTries tries = groups.beginWrite();
        PutResult told = clerk.put(key, value, version);
        tries.requireTrue(told);
        system.history().put(name, key, value, version, began, system.world().nowNanos(), told);
        return told;
    }
}
