package dev.assay.labs.capacity.model;

import dev.assay.exam.Conventions;
import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Database;
import dev.assay.labs.capacity.Engine;
import dev.assay.labs.capacity.Key;
import dev.assay.labs.capacity.Route;
import java.util.Optional;

/** The rules that a {@link Service} can break without any load. The comparisons are written so that NaN fails. */
final class ServiceRules {
    private final Refusals refusals = new Refusals();
    private final Service service;
    private final Database database;

    private ServiceRules(Service service) {
        this.service = service;
        this.database = service.database();
    }

    static Optional<Breach> check(Service service) {
        ServiceRules rules = new ServiceRules(service);
        rules.refusals.requireSome(service.servers(), "servers");
        rules.checkDatabase();
        service.flows().forEach(flow -> rules.checkFlow(flow.operation(), flow.route()));
        return rules.refusals.first();
    }

    private void checkDatabase() {
        refusals.requireSome(database.shards(), "shards");
        refusals.require(
                database.copies() >= 1 && database.copies() <= Catalog.MAX_COPIES,
                "range",
                "The number of copies was not between 1 and 12.",
                "It was %d.",
                database.copies());
        checkKey(database.key());
        requireDurable(database.engine() != Engine.MEMORY, "A restart would lose all data.", "It is only in memory.");
        requireDurable(
                database.copies() > 1, "A lost zone would take a shard's data with it.", "Each shard has 1 copy.");
        requireDurable(
                database.synchronous(),
                "A lost zone would take the latest writes with it.",
                "The copies are asynchronous.");
    }

    /** A plan that can lose data fails in every scenario, so that this costs more than an overload. */
    private void requireDurable(boolean holds, String statement, String details) {
        refusals.require(holds || service.dataset().canBeRebuilt(), "durability", statement, "%s", details);
    }

    private void checkKey(Key key) {
        refusals.require(
                service.dataset().keys().contains(key),
                "route",
                "The plan used a key that this case does not have.",
                "It used %s, and the case has %s.",
                key,
                service.dataset().keys());
    }

    private void checkFlow(Operation operation, Route route) {
        boolean fits = switch (route) {
            case Route.Primary _ -> true;
            case Route.AnyCopy _ -> operation.isRead();
            case Route.Cached _ -> operation.kind() instanceof Operation.PopularRead;
            case Route.Queued _ -> !operation.isRead();
            case Route.Merged _ -> operation.kind() instanceof Operation.Count;
        };
        refusals.require(
                fits,
                "route",
                "An operation had a route that cannot carry it.",
                "The operation %s cannot use Route.%s.",
                operation.name(),
                route.getClass().getSimpleName());
        refusals.require(
                !(operation.kind() instanceof Operation.Transaction) || database.engine() == Engine.SQL,
                "route",
                "A transaction did not have an SQL database.",
                "The operation %s is a transaction, but the engine is %s.",
                operation.name(),
                database.engine());
        switch (route) {
            case Route.Primary _, Route.AnyCopy _ -> {}
            case Route.Cached cache -> {
                refusals.requireSome(cache.nodes(), "cache nodes");
                refusals.require(
                        cache.missLimit() > 0,
                        "range",
                        "A miss limit was not above 0.",
                        "It was %s.",
                        cache.missLimit());
            }
            case Route.Queued queue -> checkQueue(queue);
            case Route.Merged merged -> checkMerging(operation, merged);
        }
        double age = ageSeconds(route) + (operation.kind() instanceof Operation.Read read ? read.ageSeconds() : 0);
        refusals.require(
                !isTooOld(age, operation, route),
                "freshness",
                "The plan made data older than the workload allows.",
                "The operation %s may lag by %,.1f s, but lags by %,.1f s even without any load.",
                operation.name(),
                operation.maxAgeSeconds(),
                age);
    }

    private void checkQueue(Route.Queued queue) {
        checkKey(queue.key());
        requireDurable(
                queue.durable(), "A lost zone would take the queued writes with it.", "The queue is not durable.");
        refusals.requireSome(queue.partitions(), "partitions");
        refusals.requireSome(queue.workers(), "workers");
        refusals.require(
                queue.drainLimit() > 0, "range", "A drain limit was not above 0.", "It was %s.", queue.drainLimit());
    }

    private void checkMerging(Operation operation, Route.Merged merged) {
        checkQueue(merged.queue());
        refusals.require(
                merged.windowSeconds() >= Catalog.MIN_WINDOW_SECONDS,
                "range",
                "A window was not at least 10 s long.",
                "It was %s s.",
                merged.windowSeconds());
        refusals.require(
                merged.salts() >= 1 && merged.salts() <= merged.queue().partitions(),
                "range",
                "The number of salts was not between 1 and the number of partitions.",
                "There were %d salts and %d partitions.",
                merged.salts(),
                merged.queue().partitions());
        if (operation.kind() instanceof Operation.Count count) {
            refusals.require(
                    merged.queue().key() == count.key() && database.key() == count.key(),
                    "route",
                    "Merged counts were divided by a key that a sum does not have.",
                    "The sums are by %s, but the queue is divided by %s and the database by %s.",
                    count.key(),
                    merged.queue().key(),
                    database.key());
        }
    }

    /** Graded tests forgive a plan that has only forgotten the queue's own delay, unless no delay is allowed. */
    static boolean isTooOld(double seconds, Operation operation, Route route) {
        double max = operation.maxAgeSeconds();
        boolean hasQueue = route instanceof Route.Queued || route instanceof Route.Merged;
        double tolerance = hasQueue && max > 0 ? Catalog.QUEUE_DELAY_SECONDS : 0;
        return Run.exceeds(seconds, max) && (Run.exceeds(seconds, max + tolerance) || Conventions.areEnforced());
    }

    /** The age that a route adds without any backlog. */
    static double ageSeconds(Route route) {
        return switch (route) {
            case Route.Primary _ -> 0;
            case Route.AnyCopy _ -> Catalog.COPY_AGE_SECONDS;
            case Route.Cached _ -> Catalog.CACHE_AGE_SECONDS;
            case Route.Queued _ -> Catalog.QUEUE_DELAY_SECONDS;
            case Route.Merged merged -> Catalog.QUEUE_DELAY_SECONDS + merged.windowSeconds();
        };
    }
}
