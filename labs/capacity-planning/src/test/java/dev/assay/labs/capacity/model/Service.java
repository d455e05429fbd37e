package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Database;
import dev.assay.labs.capacity.Key;
import dev.assay.labs.capacity.Route;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;

/** Servers in front of a database, with a route for each operation. */
public record Service(int servers, Database database, Dataset dataset, List<Flow> flows) implements Model {
    /**
     * What the database stores.
     *
     * @param gigabytes today's size
     * @param keys the keys that it can be sharded by
     * @param canBeRebuilt whether it may lose writes
     */
    public record Dataset(double gigabytes, List<Key> keys, boolean canBeRebuilt) {}

    /** An operation and its route. */
    public record Flow(Operation operation, Route route) {}

    @Override
    public Optional<Breach> refusal() {
        return ServiceRules.check(this);
    }

    @Override
    public BiConsumer<Moment, Run> start() {
        return new ServiceSimulation(this)::step;
    }
}
