package dev.assay.labs.ratelimiter.testbed;

import dev.assay.kit.port.Counters;
import dev.assay.labs.ratelimiter.Algorithm;
import dev.assay.labs.ratelimiter.Rule;
import dev.assay.runner.Environment;
import dev.assay.runner.Workload;
import dev.assay.runner.http.HttpCaller;
import dev.assay.simulator.Violation;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Users who each send more than their limit to both instances. A decision is made at an unknown moment between request
 * and response, so the checks report only what is wrong for every such moment.
 */
final class RealLoad implements Workload {
    private static final int REQUESTS_PER_USER = 23;
    /** Covers the rounding of clocks and of times to live. */
    private static final long MARGIN_MILLIS = 5;

    private enum Outcome {
        ALLOWED,
        REJECTED,
        /** It may have been counted, even after its response. */
        UNKNOWN
    }

    /** The earliest and the latest time of the decision, on the store's clock. */
    private record Attempt(long earliest, long latest, Outcome outcome) {}

    private record Caller(String user, Rule rule) {}

    private final Environment environment;
    private final HttpCaller http;
    private final Map<Caller, Queue<Attempt>> attempts = new ConcurrentHashMap<>();
    /** Bounds on how far the store's clock is ahead of {@link #localMillis}. */
    private final long minOffset;

    private final long maxOffset;

    RealLoad(Environment environment) {
        this.environment = environment;
        this.http = new HttpCaller(environment);
        environment.counters().atomically(Counters.Script::nowMs); // connecting would widen the bounds
        long before = localMillis();
        long store = environment.counters().atomically(Counters.Script::nowMs);
        minOffset = store - localMillis() - MARGIN_MILLIS;
        maxOffset = store - before + MARGIN_MILLIS;
    }

    private static long localMillis() {
        return System.nanoTime() / 1_000_000;
    }

    @Override
    public void send(int number) throws IOException, InterruptedException {
        int user = number / REQUESTS_PER_USER;
        Caller caller = new Caller("load-" + user, RealRun.RULES.get(user % RealRun.RULES.size()));
        long earliest = localMillis() + minOffset;
        Outcome outcome = Outcome.UNKNOWN;
        try {
            outcome = ask(number % environment.processes().size(), caller);
        } finally {
            long latest = outcome == Outcome.UNKNOWN ? Long.MAX_VALUE : localMillis() + maxOffset;
            attempts.computeIfAbsent(caller, _ -> new ConcurrentLinkedQueue<>())
                    .add(new Attempt(earliest, latest, outcome));
        }
        if (outcome == Outcome.UNKNOWN) {
            throw new IOException("the request passed as degraded");
        }
    }

    private Outcome ask(int process, Caller caller) throws IOException, InterruptedException {
        HttpResponse<String> response = http.get(process, RealRun.path(caller.rule()) + "?user=" + caller.user());
        String verdict = response.body().strip();
        boolean isRejected = verdict.equals("rejected");
        List<String> headers = isRejected ? List.of("X-RateLimit-Limit", "Retry-After") : List.of("X-RateLimit-Limit");
        int status = isRejected ? 429 : 200;
        if (response.statusCode() != status
                || !headers.stream().allMatch(response.headers().map()::containsKey)) {
            throw Violation.of(
                    "http",
                    "A response had the wrong status, or lacked a header.",
                    "A request that was %s got status %d and the headers %s. It must have status %d and %s."
                            .formatted(
                                    verdict,
                                    response.statusCode(),
                                    response.headers().map().keySet(),
                                    status,
                                    headers));
        }
        return isRejected ? Outcome.REJECTED : verdict.equals("allowed") ? Outcome.ALLOWED : Outcome.UNKNOWN;
    }

    @Override
    public void checkSettled() throws IOException, InterruptedException {
        for (int process = 0; process < environment.processes().size(); process++) {
            if (ask(process, new Caller(environment.ids().next(), RealRun.RULES.getFirst())) != Outcome.ALLOWED) {
                throw Violation.of("limit", "The first request of a new user was rejected, or passed as degraded.");
            }
        }
    }

    @Override
    public String checkHistory() {
        attempts.forEach((caller, queue) -> {
            List<Attempt> all = List.copyOf(queue);
            all.forEach(attempt -> check(caller, attempt, all));
        });
        return "None of " + attempts.size() + " users exceeded a limit, and none was rejected below it.";
    }

    private static void check(Caller caller, Attempt attempt, List<Attempt> all) {
        Rule rule = caller.rule();
        String limit = "%d requests to %s in %d s".formatted(rule.limit(), RealRun.path(rule), rule.windowMs() / 1_000);
        long start = rule.algorithm() == Algorithm.FIXED_WINDOW
                ? attempt.earliest() - Math.floorMod(attempt.earliest(), rule.windowMs())
                : attempt.earliest();
        long certain = all.stream()
                .filter(other -> other.outcome() == Outcome.ALLOWED)
                .filter(other -> other.earliest() >= start && other.latest() < start + rule.windowMs())
                .count();
        if (certain > rule.limit()) {
            throw Violation.of(
                    "limit",
                    "More requests passed in one window than the limit allows.",
                    "The limit is %s, but %d requests of %s passed in one window."
                            .formatted(limit, certain, caller.user()));
        }
        long possible = all.stream()
                .filter(other -> other.outcome() != Outcome.REJECTED)
                .filter(other ->
                        other.earliest() <= attempt.latest() && other.latest() >= attempt.earliest() - rule.windowMs())
                .count();
        if (attempt.outcome() == Outcome.REJECTED && possible < rule.limit()) {
            throw Violation.of(
                    "limit",
                    "A request was rejected below the limit.",
                    "The limit is %s, but %s was rejected after at most %d.".formatted(limit, caller.user(), possible));
        }
    }
}
