package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Database;
import dev.assay.labs.capacity.Route;
import java.util.ArrayList;
import java.util.List;

/**
 * Moves the requests of a {@link Service} through its servers, its routes and its database.
 *
 * <p>Above 100 % load, a machine's own queue is longer than the clients' timeout, so it answers nobody in time. Clients
 * try a request that timed out twice more, which triples the load. A machine that is 40 % used on average therefore
 * stays at 120 % once a peak has overloaded it. Retries begin only above the limit of 80 %, so they change the picture
 * of a failure, but never the verdict.
 */
final class ServiceSimulation {
    private static final int RETRIES = 2;

    private final Service service;
    private final Database database;
    private final List<Lane> lanes;

    /** One operation's requests, as rates in the current step. */
    private static final class Lane {
        final Operation operation;
        final Route route;
        final Stage stage;
        double timedOutShare;
        double offered;
        Stage.Outflow outflow;

        Lane(Service.Flow flow) {
            operation = flow.operation();
            route = flow.route();
            stage = switch (route) {
                case Route.Primary _, Route.AnyCopy _ -> (rate, _, _) -> new Stage.Outflow(rate, 0, true);
                case Route.Cached cache -> new CacheStage(operation, (Operation.PopularRead) operation.kind(), cache);
                case Route.Queued queue -> new QueueStage(operation, route, queue);
                case Route.Merged merged -> new QueueStage(operation, route, merged.queue());
            };
        }

        boolean isQueued() {
            return stage instanceof QueueStage;
        }
    }

    ServiceSimulation(Service service) {
        this.service = service;
        this.database = service.database();
        this.lanes = service.flows().stream().map(Lane::new).toList();
    }

    void step(Moment now, Run run) {
        if (now.isStartOf(Scenario.ZONE) && database.copies() == 1) {
            run.report(() -> new Breach("durability", "A shard lost its only copy.", "Each shard had 1 copy."));
        }
        Term stored = new Term(
                "data",
                now.grown(service.dataset().gigabytes()),
                Share.even(database.shards()),
                database.engine().gigabytes(),
                " GB");
        run.load(now, Gauge.DISK, List.of(stored));
        for (Lane lane : lanes) {
            lane.offered = now.perSecond(lane.operation.perDay()) * (1 + RETRIES * lane.timedOutShare);
        }
        double serverLoad = loadServers(now, run);
        List<Term> work = new ArrayList<>();
        for (Lane lane : lanes) {
            lane.outflow = lane.stage.pass(lane.offered, now, run);
            work.add(databaseWork(lane, now));
        }
        double databaseLoad = run.load(now, Gauge.DATABASE, work);
        run.record(now, Gauge.FAILED, answer(serverLoad > 1, databaseLoad > 1));
    }

    private double loadServers(Moment now, Run run) {
        Share share = Share.even(now.running(service.servers()));
        List<Term> requests = new ArrayList<>();
        List<Term> calls = new ArrayList<>();
        for (Lane lane : lanes) {
            String name = lane.operation.name();
            requests.add(new Term(name, lane.offered, share, Catalog.SERVER_REQUESTS_PER_SECOND, "/s"));
            double seconds = lane.operation.providerSeconds(now);
            if (seconds > 0 && !lane.isQueued()) {
                calls.add(new Term(name, lane.offered * seconds, share, Catalog.SERVER_CALLS_IN_FLIGHT, " calls"));
            }
        }
        double load = run.load(now, Gauge.SERVERS, requests);
        return calls.isEmpty() ? load : Math.max(load, run.load(now, Gauge.CALLS, calls));
    }

    private Term databaseWork(Lane lane, Moment now) {
        Operation operation = lane.operation;
        Share share = Share.EVERY_SHARD;
        if (operation.hotShares().containsKey(database.key())) {
            double hot = lane.outflow.keepsHotKey() ? operation.hotShare(database.key(), now) : 0;
            share = Share.withHotKey(hot, database.shards());
        }
        double rows = lane.outflow.passed() * operation.rowsPerRequest();
        if (operation.isRead()) {
            int copies = lane.route instanceof Route.Primary ? 1 : now.running(database.copies());
            return new Term(
                    operation.name(), rows, share, copies, database.engine().readsPerSecond(), "/s");
        }
        double cost = database.synchronous() ? Catalog.SYNCHRONOUS_WRITE_COST : 1;
        return new Term(operation.name(), rows, share, database.engine().writesPerSecond() / cost, "/s");
    }

    /** Decides what the clients retry in the next step, and returns the share of all requests that failed. */
    private double answer(boolean areServersSwamped, boolean isDatabaseSwamped) {
        double offered = 0;
        double failed = 0;
        for (Lane lane : lanes) {
            if (areServersSwamped) {
                lane.timedOutShare = 1;
            } else if (isDatabaseSwamped) {
                lane.timedOutShare = lane.isQueued() ? 0 : lane.outflow.passed() / lane.offered;
            } else {
                lane.timedOutShare = 0;
                lane.stage.answered(lane.outflow);
            }
            offered += lane.offered;
            failed += Math.min(lane.offered, lane.timedOutShare * lane.offered + lane.outflow.refused());
        }
        return failed / offered;
    }
}
