package dev.assay.labs.ratelimiter.open;

import dev.assay.exam.Plot;
import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.LeakingBucket;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Scheduled;
import java.util.Arrays;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Sends each algorithm the same burst across a window's boundary, for the plot in check.html. It fails no test. */
final class Burst {
    private static final int START_MS = 500;
    private static final int END_MS = 2_500;
    private static final Plot PASSED = Plot.curves(
                    "Requests passed within the last second, of 24 sent from 760 to 1,220 ms",
                    "time in ms; a window ends at 1,000")
            .against("the limit of 10 a second", points -> {
                points.add(START_MS, 10);
                points.add(END_MS, 10);
            })
            .summarizedBy(
                    "at the peak", (_, passed) -> Arrays.stream(passed).max().orElseThrow());

    private Burst() {}

    static void measure(String name, Supplier<Limiter> algorithm) {
        PASSED.measure(name, points -> {
            Limiter limiter = algorithm.get();
            count(
                    points,
                    now -> limiter.tryAcquire(now, 1) instanceof Allowed ? OptionalLong.of(now) : OptionalLong.empty());
        });
    }

    /** A queued request passes when it departs. */
    static void measureQueue(Supplier<LeakingBucket> algorithm) {
        PASSED.measure("leaking bucket", points -> {
            LeakingBucket bucket = algorithm.get();
            count(
                    points,
                    now -> bucket.offer(now) instanceof Scheduled scheduled
                            ? OptionalLong.of(scheduled.departsAtMs())
                            : OptionalLong.empty());
        });
    }

    private static void count(Plot.Points points, LongFunction<OptionalLong> passesAtMs) {
        SortedMap<Long, Integer> changes = new TreeMap<>();
        for (long now = 760; now < 1_240; now += 20) {
            passesAtMs.apply(now).ifPresent(time -> {
                changes.merge(time, 1, Integer::sum);
                changes.merge(time + 1_000, -1, Integer::sum);
            });
        }
        int passed = 0;
        points.add(START_MS, 0);
        for (long time : changes.headMap((long) END_MS).keySet()) {
            points.add((double) time, passed);
            passed += changes.get(time);
            points.add((double) time, passed);
        }
        points.add(END_MS, passed);
    }
}
