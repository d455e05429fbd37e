package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Conventions;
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
import dev.assay.simulator.Violation;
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
    private final long maxDelayMs;
    private final long[][] sent;
    private final List<Admission> admissions = new ArrayList<>();
    private long freshFrom;
    private long reportWithinMs;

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
        this.maxDelayMs = mostDelayMs;
        this.reportWithinMs = toleratedSyncMs(syncMs);
        regions.world().watch(new Monitor<EdgeMessage>() {
            @Override
            public void sent(int from, int to, EdgeMessage message) {
                sent[from][to]++;
            }
        });
    }

    /** How long a region may take to report. The exact interval is a convention. */
    static long toleratedSyncMs(long syncMs) {
        return Conventions.areEnforced() ? syncMs : 2 * syncMs;
    }

    /** Holds regions to the exact sync interval, even in a graded run. */
    public void enforceSyncInterval() {
        reportWithinMs = syncMs;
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
        long toldWithinMs = reportWithinMs + maxDelayMs + 1;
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
        String call = "At " + now + " ms, tryAcquire(" + Describe.text(key) + ") in region " + region;
        if (admitted) {
            if (own >= limit) {
                throw Violation.of(
                                "limit",
                                "tryAcquire() admitted more requests for one key in one region and window than the limit.",
                                call
                                        + " must return false, but returned true. This region alone had already reached the limit of "
                                        + limit + " in the window from " + begin + " ms.")
                        .withHint(
                                "Admit only while the sum of the counts is below the limit. Clear the counts only when"
                                        + " the clock enters a new window, and never let receive() lower the region's own count.");
            }
            Require.that(
                    "fresh",
                    known < limit,
                    "tryAcquire() admitted a request although the regions together had reached the limit, and had had"
                            + " time to report their counts.",
                    call + " must return false, but returned true. The limit is " + limit
                            + ". This region had admitted "
                            + own + " in this window, and the others " + (known - own)
                            + " so long ago that their reports were due.");
            admissions.add(new Admission(now, region, key));
        } else if (all < limit) {
            throw Violation.of(
                            "justified",
                            "tryAcquire() rejected a request although all regions together had admitted fewer than the"
                                    + " limit for its key in this window.",
                            call + " must return true, but returned false. All regions together had admitted only "
                                    + all + " of " + limit + " for this key in the window from " + begin + " ms.")
                    .withHint("Compare the sum of all regions' counts with the whole limit. Each admission counts once,"
                            + " and only for its own key and window.");
        }
        return admitted;
    }

    /** Requires at most three messages per interval and peer so far, with a few to spare. */
    public void requireFewMessages() {
        requireMessagesPerInterval(3);
    }

    /** Like {@link #requireFewMessages}, for tests of something else: a graded run fails only at ten times as many. */
    public void requireNoFlood() {
        requireMessagesPerInterval(Conventions.areEnforced() ? 3 : 30);
    }

    private void requireMessagesPerInterval(int max) {
        long most = Arrays.stream(sent).flatMapToLong(Arrays::stream).max().orElse(0);
        Require.that(
                "messages",
                most <= max * (now() / syncMs) + 10,
                "A region sent a peer more than three messages per sync interval.",
                "In " + now() / syncMs + " sync intervals a region sent " + most
                        + " messages to one peer. It may send at most three per interval.");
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
                "A region may keep the counts of four windows, but after many windows it used more than four times as much memory as in the first.");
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
