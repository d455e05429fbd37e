package dev.assay.labs.capacity.model;

import dev.assay.labs.capacity.Catalog;
import dev.assay.labs.capacity.Route;
import java.util.List;

/**
 * A queue and its workers, whose state is the backlog.
 *
 * <p>For example, 3,000 requests a second arrive during the peak, and the workers take 2,000. After 600 s, the backlog
 * is 600,000 requests, or a delay of 300 s. If 600 a second arrive afterwards, it is gone 429 s later.
 */
final class QueueStage implements Stage {
    /** A backlog of less than one request is rounding. */
    private static final double EMPTY = 1;

    private final Operation operation;
    private final Route route;
    private final Route.Queued queue;
    private double backlog;

    /** @param route the queue itself, or the {@link Route.Merged} that has it */
    QueueStage(Operation operation, Route route, Route.Queued queue) {
        this.operation = operation;
        this.route = route;
        this.queue = queue;
    }

    @Override
    public Outflow pass(double offered, Moment now, Run run) {
        int salts = route instanceof Route.Merged merged ? merged.salts() : 1;
        Share busiest = new Share(operation.hotShare(queue.key(), now), salts, queue.partitions());
        run.load(
                now,
                Gauge.QUEUE,
                List.of(new Term(operation.name(), offered, busiest, Catalog.PARTITION_REQUESTS_PER_SECOND, "/s")));

        double drain = drainRate(now);
        double taken = Math.min(drain, offered + backlog / Moment.STEP_SECONDS);
        backlog = Math.max(0, backlog + (offered - taken) * Moment.STEP_SECONDS);
        double delay = ServiceRules.ageSeconds(route) + (backlog < EMPTY ? 0 : backlog / drain);
        run.record(now, Gauge.DELAY, delay);
        if (ServiceRules.isTooOld(delay, operation, route)) {
            run.report(() -> new Breach(
                    "delay",
                    "Requests waited in the queue for longer than the workload allows.",
                    arithmetic(offered, now)));
        }
        if (now.isLast() && backlog >= EMPTY) {
            run.report(() -> new Breach("backlog", "The queue was not empty by minute 30.", arithmetic(offered, now)));
        }
        if (route instanceof Route.Merged merged && operation.kind() instanceof Operation.Count count) {
            return new Outflow(Math.min(taken, count.activeValues() * salts / merged.windowSeconds()), 0, false);
        }
        return new Outflow(taken, 0, true);
    }

    private double ratePerWorker(Moment now) {
        // Little's law. Without a provider, the quotient is infinite.
        return Math.min(
                Catalog.SERVER_REQUESTS_PER_SECOND, Catalog.SERVER_CALLS_IN_FLIGHT / operation.providerSeconds(now));
    }

    private double drainRate(Moment now) {
        return Math.min(queue.drainLimit(), now.running(queue.workers()) * ratePerWorker(now));
    }

    private String arithmetic(double offered, Moment now) {
        double base = ServiceRules.ageSeconds(route);
        return """
                In minute %d, with a backlog of %,.0f:
                  arriving: %,.0f/s
                  drain rate: min(%d workers x %,.0f/s, limit %,.0f/s) = %,.0f/s
                  delay: %,.1f s + backlog / drain rate = %,.1f s, of at most %,.1f s\
                """.formatted(
                        now.minute(),
                        backlog,
                        offered,
                        now.running(queue.workers()),
                        ratePerWorker(now),
                        queue.drainLimit(),
                        drainRate(now),
                        base,
                        base + backlog / drainRate(now),
                        operation.maxAgeSeconds());
    }
}
