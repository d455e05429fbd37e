package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Footprint;
import dev.assay.exam.Require;
import dev.assay.kit.Context;
import dev.assay.labs.ratelimiter.EdgeLimiter;
import dev.assay.labs.ratelimiter.EdgeMessage;
import dev.assay.labs.ratelimiter.RateLimiterSolution;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Requests to edge regions, each checked against what all regions have really admitted. Times are milliseconds. */
public final class EdgeMonitor {
    private record Admission(long time, int region, String key) {}

    private final EdgeRegions regions;
    private final long limit;
    private final long windowMs;
    private final long syncMs;
    private final long toldWithinMs;
    private final long[][] sent;
    private final List<Admission> admissions = new ArrayList<>();
    private long freshFrom;

    /** So many regions, whose links deliver a message within {@code mostDelayMs}. */
    public EdgeMonitor(
            RateLimiterSolution solution,
            int count,
            long limit,
            long windowMs,
            long syncMs,
            long mostDelayMs,
            LinkOptions links,
            Schedule schedule) {
        this.regions = new EdgeRegions(solution, count, limit, windowMs, syncMs, links, schedule);
        this.syncMs = syncMs;
        this.sent = new long[count][count];
        this.limit = limit;
        this.windowMs = windowMs;
        this.toldWithinMs = syncMs + mostDelayMs + 1;
        regions.world().watch(new Monitor<EdgeMessage>() {
            @Override
            public void sent(int from, int to, EdgeMessage message) {
                sent[from][to]++;
            }
        });
    }

    /** What happens before this is not held against a region that does not know of it. */
    public void freshFrom(long time) {
        freshFrom = time;
    }

    /** A request comes to a region now; returns whether it is admitted. */
    public boolean request(int region, String key) {
        long now = regions.world().nowMillis();
        long begin = now / windowMs * windowMs;
        long all = 0;
        long own = 0;
        long known = 0;
        for (int i = admissions.size() - 1; i >= 0 && admissions.get(i).time() >= begin; i--) {
            Admission admission = admissions.get(i);
            if (admission.key().equals(key)) {
                all++;
                own += admission.region() == region ? 1 : 0;
                boolean isTold = admission.time() < now - toldWithinMs && admission.time() >= freshFrom;
                known += admission.region() == region || isTold ? 1 : 0;
            }
        }
        boolean admitted = regions.admits(region, key);
        if (admitted) {
            Require.that(
                    "limit",
                    own < limit,
                    "A region by itself admitted more requests in one window than the limit.",
                    "A region admits " + (own + 1) + " requests by itself in one window; the limit is " + limit + ".");
            Require.that(
                    "fresh",
                    known < limit,
                    "A region admitted a request although the limit had been reached so long before that it had "
                            + "to know.",
                    "A region admits a request, although " + known + " of " + limit
                            + " were admitted in this window so long ago that it must have been told.");
            admissions.add(new Admission(now, region, key));
        } else {
            Require.that(
                    "justified",
                    all >= limit,
                    "A region rejected a request although all regions together had admitted fewer than the limit "
                            + "in this window.",
                    "A region rejects a request, although only " + all + " of " + limit
                            + " were admitted in this window, in all regions together.");
        }
        return admitted;
    }

    /** Requires at most three messages per interval and peer so far, with a few to spare. */
    public void requireFewMessages() {
        long most = Arrays.stream(sent).flatMapToLong(Arrays::stream).max().orElse(0);
        Require.that(
                "messages",
                most <= 3 * (now() / syncMs) + 10,
                "A region sent a peer more than three messages per sync interval.",
                "In " + now() / syncMs + " sync intervals a region sent " + most
                        + " messages to one peer; at most three an interval are allowed.");
    }

    /** How many values region 0 keeps; 0 in an IDE, where they cannot be counted. */
    public long slots() {
        return Footprint.slots(regions.limiter(0)).orElse(0);
    }

    /** Requires that region 0 keeps at most four windows, given its {@link #slots} at the end of the first. */
    public void requireMemoryWithin(long slotsOfOneWindow) {
        Require.that(
                "memory",
                slots() <= 4 * slotsOfOneWindow + 100,
                "After many windows a region kept more than four times as much as in the first.");
    }

    /** The cluster of the regions. */
    public Cluster<EdgeMessage, EdgeLimiter, Context<EdgeMessage>> world() {
        return regions.world();
    }

    /** Lets time pass. */
    public void runFor(long millis) {
        regions.world().runFor(millis);
    }

    /** The time that all regions share. */
    public long now() {
        return regions.world().nowMillis();
    }
}
