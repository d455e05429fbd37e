package dev.assay.labs.ratelimiter.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.ratelimiter.Admission;
import dev.assay.labs.ratelimiter.Dropped;
import dev.assay.labs.ratelimiter.LeakingBucket;
import dev.assay.labs.ratelimiter.Scheduled;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;

/** What a leaking bucket promises, as a list of all departures. */
public final class Departures {
    private final int capacity;
    private final long every;
    private final List<Long> departures = new ArrayList<>();
    private long seen;

    /** A bucket of this capacity that is drained every so many milliseconds. */
    public Departures(int capacity, long every) {
        this.capacity = capacity;
        this.every = every;
    }

    private int after(long time) {
        return (int) departures.stream().filter(departure -> departure > time).count();
    }

    /** Offers a request to the student's bucket, and compares all that it says. */
    public void compare(LeakingBucket bucket, long time) {
        seen = Math.max(seen, time);
        String what = "A leaking bucket of " + capacity + " that is drained every " + every + " ms, with " + after(seen)
                + " waiting at " + seen + " ms" + (time < seen ? ", called with " + time + " ms," : ",");
        Admission admission = bucket.offer(time);
        if (admission == null) {
            throw Violation.of("API", "A leaking bucket returned null.", what + " returned null from offer().");
        }
        switch (admission) {
            case Scheduled scheduled -> {
                Require.that(
                        "decision",
                        after(seen) < capacity,
                        "A leaking bucket took a request although its queue was full.",
                        what + " accepted another request, but its queue was full, so offer() must return Dropped.");
                long departure = departures.isEmpty() ? seen : Math.max(seen, departures.getLast() + every);
                departures.add(departure);
                Require.equal(
                        "departure",
                        "The departure time of a request that a leaking bucket took",
                        what + " accepted a request. Its departsAtMs",
                        departure,
                        scheduled.departsAtMs());
                Require.equal(
                        "waiting",
                        "The number of waiting requests that a leaking bucket reported",
                        what + " accepted a request. The number of waiting requests in the result",
                        after(seen),
                        scheduled.waiting());
            }
            case Dropped dropped -> {
                Require.that(
                        "decision",
                        after(seen) >= capacity,
                        "A leaking bucket dropped a request although its queue had room.",
                        what + " dropped a request, but its queue had room, so offer() must return Scheduled.");
                long retry = dropped.retryAfterMs();
                Require.that(
                        "retry-after",
                        retry >= 1
                                && after(seen + retry) < capacity
                                && (retry == 1 || after(seen + retry - 1) >= capacity),
                        "The retry time of a dropped request was not the earliest at which it would be taken.",
                        what + " dropped a request with a retry time of " + retry
                                + " ms. That must be the shortest wait after which the queue has room.");
            }
        }
    }
}
