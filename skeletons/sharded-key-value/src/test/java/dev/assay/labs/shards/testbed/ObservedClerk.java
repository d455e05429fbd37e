package dev.assay.labs.shards.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PlainData;
import java.util.Arrays;

/** A solution's clerk, whose answers are compared with what the groups have done and added to the history. */
final class ObservedClerk implements KeyValues {
    /** Caching has its own graded test, so the others only rule out a flood. */
    private static final int TOLERATED_CALLS = 4;

    private final ShardedSystem system;
    private final String name;
    private final GroupConnection groups;
    private final KeyValues clerk;
    private final Caller caller;
    /** For each shard, the configuration in which an operation has found its owner since the last failed attempt. */
    private final int[] knownIn = new int[Configuration.SHARDS];

    ObservedClerk(ShardedSystem system, Instance process, ShardsSolution solution) {
        this.system = system;
        name = process.name();
        caller = new Caller(system, process, true);
        groups = new GroupConnection(system, caller);
        clerk = solution.clerk(new StoreConnection(system, caller, process.clock()), groups, caller.pauses());
        Require.that("API", clerk != null, "The solution's clerk() returned null.");
    }

    @Override
    public Versioned<String> get(String key) {
        var recorded = system.history().beginGet(name, key);
        int number = begin();
        Versioned<String> read = PlainData.copy(new Found(clerk.get(key))).value();
        Require.that("API", read != null, "The clerk's get returned null.");
        recorded.accept(read);
        requireOneCall(key, number);
        return read;
    }

    @Override
    public PutResult put(String key, String value, long version) {
        var recorded = system.history().beginPut(name, key, value, version);
        PutTries tries = groups.beginWrite();
        int number = begin();
        PutResult told = clerk.put(key, value, version);
        tries.requireTrue(told);
        recorded.accept(told);
        requireOneCall(key, number);
        return told;
    }

    /** Returns the number of the configuration in which the operation begins. */
    private int begin() {
        caller.begin();
        return system.configurations().number();
    }

    private void requireOneCall(String key, int number) {
        if (caller.pauses().hasFailed() || number == 0 || number != system.configurations().number()) {
            Arrays.fill(knownIn, 0);
            return;
        }
        int shard = Configuration.shardOf(key);
        if (knownIn[shard] == number && Conventions.exceeds(caller.calls(), 1, TOLERATED_CALLS)) {
            system.reject(() -> Violation.of(
                            "calls",
                            "A clerk made several calls for one get() or put(), although it knew the owner and no attempt failed.",
                            "The clerk " + name + " made " + caller.calls() + " calls for one operation on " + key
                                    + ", although it knew the owner and no attempt failed.")
                    .withHint("Cache the configuration until an attempt fails, and send every operation to the owner once.")
                    .about(name, key, ConfigurationStore.NAME));
        }
        knownIn[shard] = number;
    }
}
