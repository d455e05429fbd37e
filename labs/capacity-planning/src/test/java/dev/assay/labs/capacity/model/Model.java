package dev.assay.labs.capacity.model;

import java.util.Optional;
import java.util.function.BiConsumer;

/** A plan under a workload. */
public interface Model {
    /** The first rule that the plan breaks without any load. A plan that has one cannot be run. */
    Optional<Breach> refusal();

    /** Starts with empty queues and full caches. The result simulates one step with each call. */
    BiConsumer<Moment, Run> start();
}
