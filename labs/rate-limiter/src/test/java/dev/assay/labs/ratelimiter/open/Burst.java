package dev.assay.labs.ratelimiter.open;

import dev.assay.exam.Plot;
import dev.assay.labs.ratelimiter.Allowed;
import dev.assay.labs.ratelimiter.LeakingBucket;
import dev.assay.labs.ratelimiter.Limiter;
import dev.assay.labs.ratelimiter.Scheduled;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.Supplier;

/** Sends each algorithm the same burst across a window's boundary, for the plot in check.html. It fails no test. */
final class Burst {
    private static final Plot PASSED = Plot.curves(
                    "Requests passed of a burst of 24, at a limit of 10 a second", "time in ms; a window ends at 1,000")
            .against("the requests that have arrived", points -> count(points, OptionalLong::of));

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
        int passed = 0;
        points.add(500, 0);
        for (long now = 760; now < 1_240; now += 20) {
            OptionalLong time = passesAtMs.apply(now);
            if (time.isPresent()) {
                points.add((double) time.getAsLong(), passed);
                points.add((double) time.getAsLong(), ++passed);
            }
        }
        points.add(2_500, passed);
    }
}
