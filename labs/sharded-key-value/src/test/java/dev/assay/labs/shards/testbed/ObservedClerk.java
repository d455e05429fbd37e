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
        var recorded = system.history().beginGet(name, key);
        Versioned<String> read = PlainData.copy(new Found(clerk.get(key))).value();
        Require.that("API", read != null, "The clerk's get returned null.");
        recorded.accept(read);
        return read;
    }

    @Override
    public PutResult put(String key, String value, long version) {
        var recorded = system.history().beginPut(name, key, value, version);
        PutTries tries = groups.beginWrite();
        PutResult told = clerk.put(key, value, version);
        tries.requireTrue(told);
        recorded.accept(told);
        return told;
    }
}
