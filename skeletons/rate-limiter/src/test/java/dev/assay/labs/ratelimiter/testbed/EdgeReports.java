package dev.assay.labs.ratelimiter.testbed;

import dev.assay.labs.ratelimiter.Counts;
import dev.assay.labs.ratelimiter.EdgeMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;

/** Reads the messages of edge regions. A region must report in time, and must use every report that has reached it. */
public final class EdgeReports implements Monitor<EdgeMessage> {
    private final EdgeMonitor edge;
    private final int regions;
    private final long limit;
    private final long windowMs;
    private final long syncMs;

    /** The highest count that has arrived; a region's own count is under the link to itself. */
    private final Map<Link, Long> known = new HashMap<>();

    private final Map<Link, List<Due>> unreported = new LinkedHashMap<>();

    private record Link(int from, int to, long window, String key) {}

    private record Due(long count, long byMs) {}

    /** Watches regions with these settings. All their requests must then go through {@link #request}. */
    public EdgeReports(EdgeMonitor edge, long limit, long windowMs, long syncMs) {
        this.edge = edge;
        this.regions = edge.world().size();
        this.limit = limit;
        this.windowMs = windowMs;
        this.syncMs = syncMs;
        edge.world().watch(this);
    }

    /** Sends a request to a region, and checks the decision. */
    public void request(int region, String key) {
        long window = edge.now() / windowMs;
        Link own = new Link(region, region, window, key);
        long sum = IntStream.range(0, regions)
                .mapToLong(from -> known.getOrDefault(new Link(from, region, window, key), 0L))
                .sum();
        // Noted before the call, because a region may report an admission from within it.
        Due due = new Due(known.getOrDefault(own, 0L) + 1, edge.now() + EdgeMonitor.toleratedSyncMs(syncMs) + 1);
        List<List<Due>> peers = IntStream.range(0, regions)
                .filter(to -> to != region && due.byMs() / windowMs == window)
                .mapToObj(to -> unreported.computeIfAbsent(new Link(region, to, window, key), _ -> new ArrayList<>()))
                .toList();
        peers.forEach(peer -> peer.add(due));
        if (!edge.request(region, key)) {
            Situation.ONLY_REMOTE_COUNTS.reachedIf(!known.containsKey(own));
            peers.forEach(peer -> peer.remove(due));
            return;
        }
        known.put(own, due.count());
        if (sum >= limit) {
            throw Violation.of(
                    "fresh",
                    "tryAcquire() admitted a request although the region's own and received counts had reached the limit.",
                    "At " + edge.now() + " ms, region " + region + " admitted " + Describe.text(key)
                            + ". Its own count and those that it had received added up to " + sum + " of " + limit
                            + ".");
        }
    }

    @Override
    public void sent(int from, int to, EdgeMessage message) {
        Situation.LARGE_REPORT.reachedIf(((Counts) message).admitted().size() > 1_000);
        forEachCount(from, to, message, (link, count) -> {
            List<Due> open = unreported.get(link);
            if (open != null) {
                open.removeIf(due -> due.count() <= count && edge.now() <= due.byMs());
            }
        });
    }

    @Override
    public void delivered(int from, int to, EdgeMessage message) {
        long age = edge.now() / windowMs - ((Counts) message).window();
        Situation.PREVIOUS_WINDOW.reachedIf(age == 1);
        Situation.ANCIENT_WINDOW.reachedIf(age >= 4);
        if (age == 0 && from != to) {
            forEachCount(
                    from,
                    to,
                    message,
                    (link, count) -> Situation.OVERTAKEN_COUNT.reachedIf(known.merge(link, count, Math::max) > count));
        }
    }

    /** Visits only the sender's own counts, because relaying is optional. */
    private static void forEachCount(int from, int to, EdgeMessage message, BiConsumer<Link, Long> action) {
        Counts counts = (Counts) message;
        counts.admitted().forEach((key, numbers) -> {
            if (from < numbers.size() && numbers.get(from) > 0) {
                action.accept(new Link(from, to, counts.window(), key), numbers.get(from));
            }
        });
    }

    /** Requires that no report was late or is overdue. */
    public void requireReported() {
        unreported.forEach((link, open) -> {
            if (!open.isEmpty() && open.getFirst().byMs() < edge.now()) {
                throw Violation.of(
                        "fresh",
                        "A region did not report an admission to every other region within the sync interval.",
                        "Region " + link.from() + " had to send region " + link.to() + " a count of at least "
                                + open.getFirst().count() + " for " + Describe.text(link.key()) + " in window "
                                + link.window() + " by " + open.getFirst().byMs() + " ms, but did not.");
            }
        });
    }
}
