package dev.assay.labs.ratelimiter.testbed;

import dev.assay.labs.ratelimiter.Verdict;

/** A check of a shared limit, with the caller that it counts for and the permits that it asks for. */
public record Asked(String caller, long cost, dev.assay.simulator.service.Request<Verdict> check) {
    private static final long NANOS_PER_MILLI = 1_000_000;

    long began() {
        return check.beganNanos() / NANOS_PER_MILLI;
    }

    long ended() {
        return check.isAnswered() ? (check.endedNanos() + NANOS_PER_MILLI - 1) / NANOS_PER_MILLI : Long.MAX_VALUE / 2;
    }

    boolean isRunning() {
        return check.state() == dev.assay.simulator.service.Request.State.RUNNING;
    }

    boolean hasEnded() {
        return check.isAnswered() || check.failure() != null;
    }

    boolean passed() {
        return check.isAnswered() && check.result().allowed() && !check.result().degraded();
    }

    boolean rejected() {
        return check.isAnswered() && !check.result().allowed();
    }

    /** It has consumed permits, or may have. */
    boolean mayCount() {
        return !rejected();
    }
}
