package gateway.stress;

import static gateway.stress.History.onlyIf;
import static gateway.stress.Scenario.TOLERANCE_NANOS;

import gateway.Gateway;
import gateway.Gateway.Response;
import gateway.LoadingCache;
import gateway.RateLimiter;
import gateway.WorkerPool;
import gateway.open.Workers;
import gateway.stress.Scenario.Completed;
import gateway.stress.Scenario.Operation;
import gateway.stress.Scenario.Span;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Part D with random calls. The tokens, the pool and the counts each have their own history. Every request has its own
 * key, so its load shows when a worker served it.
 */
record RequestCalls(
        SplittableRandom random,
        List<Integer> statuses,
        Workers workers,
        AtomicLong clock,
        Map<String, Supplier<String>> loads,
        CheckedGateway gateway,
        Scenario scenario,
        History<LimiterModel> limiter,
        History<PoolModel> pool,
        History<Counts> counts,
        boolean isWide) {
    record Counts(List<Integer> statuses) {
        @Override
        public String toString() {
            return "the responses so far, by status, are "
                    + new TreeMap<>(
                            statuses.stream().collect(Collectors.groupingBy(status -> status, Collectors.counting())));
        }
    }

    static RequestCalls wide(SplittableRandom random, List<Integer> statuses, StartingState start) throws Exception {
        int tokens = random.nextInt(2, 6);
        PoolModel idle = new PoolModel(random.nextInt(1, 4), random.nextInt(1, 3));
        Workers workers = new Workers();
        MarkedThreads factory = new MarkedThreads(workers);
        AtomicLong clock = new AtomicLong();
        Map<String, Supplier<String>> loads = Collections.synchronizedMap(new HashMap<>());
        RateLimiter limiter = new RateLimiter(tokens, LimiterModel.REFILL_MILLIS, clock::get);
        LoadingCache<String, String> cache =
                new LoadingCache<>(8, factory.inWorker(key -> loads.get(key).get()));
        WorkerPool pool = new WorkerPool(idle.workers(), idle.capacity(), factory);
        CheckedGateway gateway =
                new CheckedGateway(new Gateway(limiter, cache, pool), new CallRules(workers.callbacks()));
        RequestPast past = new RequestPast(gateway, pool, idle, tokens, clock, loads);
        start.preparation().apply(past);
        Scenario scenario = new Scenario(
                random,
                () -> tokens + " tokens per client, workers = " + idle.workers() + " and queueCapacity = "
                        + idle.capacity() + ", " + start.description());
        return new RequestCalls(
                random,
                statuses,
                workers,
                clock,
                loads,
                gateway,
                scenario,
                new History<>(scenario, new LimiterModel(tokens, clock.get(), tokens, tokens)),
                new History<>(scenario, idle),
                new History<>(scenario, new Counts(past.statuses())),
                /* isWide= */ true);
    }

    void run() throws Exception {
        // A pool may create its threads only when it gets a task.
        scenario.call(handle("w", 0, 10));
        for (int thread = 0; thread < (isWide ? 4 : 3); thread++) {
            scenario.addThread(2, thread == 0 ? 2 : 1, this::operation);
        }
        if (random.nextInt(3) == 0) {
            scenario.runAndInterrupt(handle("u", 2, 10), () -> true);
        } else {
            scenario.run();
        }
        scenario.call(PoolHistory.close(pool, gateway::close, workers));
        PoolHistory.addProgress(pool, scenario.now());
        for (int status : statuses) {
            scenario.call(count(status));
        }
        scenario.checkCalls();
        limiter.check();
        pool.check();
        counts.check();
        workers.callbacks().assertNoViolation();
    }

    private Operation operation() {
        return switch (random.nextInt(isWide ? 16 : 14)) {
            case 0 -> PoolHistory.close(pool, gateway::close, workers);
            case 1, 2 -> count(statuses.get(random.nextInt(statuses.size())));
            case 14, 15 -> LimiterCalls.advance(limiter, clock, LimiterModel.REFILL_MILLIS);
            default -> handle(random.nextInt(4) == 0 ? "w" : "u", random.nextInt(3), random.nextInt(1, 4));
        };
    }

    private Operation count(int status) {
        return new Operation(
                () -> "count(" + status + ")",
                () -> gateway.count(status),
                call -> counts.addImmediate(
                        call,
                        model -> onlyIf(
                                call.result().equals((long) Collections.frequency(model.statuses(), status)), model)));
    }

    private Operation handle(String client, int loadSlots, int timeoutSlots) {
        Work load = scenario.work("load", "k" + scenario.works().size(), loadSlots, random.nextInt(4) == 0);
        loads.put(load.name(), load::load);
        long timeoutMillis = timeoutSlots * Scenario.SLOT_MILLIS;
        return new Operation(
                () -> "handle(" + client + ", " + load.name() + ", " + timeoutMillis + ")",
                () -> gateway.handle(client, load.name(), timeoutMillis),
                call -> checkRequest(call, client, load, call.start() + timeoutMillis * 1_000_000));
    }

    private void checkRequest(Completed call, String client, Work load, long deadline) {
        if (call.result() instanceof Response response) {
            checkResponse(call, response, load, deadline);
            counts.add(
                    call::toString,
                    call.start(),
                    call.end(),
                    model -> List.of(new Counts(Lists.with(model.statuses(), response.status()))));
        } else {
            scenario.require(
                    call.result() instanceof InterruptedException,
                    call,
                    "[shown] handle neither returned a response nor threw InterruptedException.");
        }
        boolean hasToken = !hasStatus(call, 429);
        boolean isAccepted = hasToken && !hasStatus(call, 503);
        limiter.add(call::toString, call.start(), call.soon(), model -> model.tryAcquire(client, 1, hasToken));
        if (hasToken) {
            pool.add(call::toString, call.start(), call.soon(), model -> model.offer(load.name(), isAccepted));
        }
        Optional<Span> run = load.span();
        if (run.isPresent()) {
            scenario.require(isAccepted, call, "[shown] The key of a request with status 429 or 503 was loaded.");
            scenario.require(
                    run.get().start() <= call.end() + TOLERANCE_NANOS,
                    call,
                    "[shown] The load of a request began after its call of handle had ended.");
            PoolHistory.addRun(pool, load, run.get(), Math.min(run.get().start(), call.end()));
        } else if (isAccepted) {
            pool.add(call::toString, call.start(), call.end(), model -> model.cancel(load.name(), true));
        }
    }

    private void checkResponse(Completed call, Response response, Work load, long deadline) {
        int status = response.status();
        scenario.require(
                statuses.contains(status),
                call,
                "[shown] handle returned a status that the specification does not list.");
        scenario.require(
                (status == 200 ? load.name() : "").equals(response.body()),
                call,
                "[shown] handle returned status 200 with a body that is not the key's value.");
        long loaded = load.span().map(Span::end).orElse(Long.MAX_VALUE);
        if (status == 429 || status == 503) {
            scenario.require(
                    call.end() == call.soon(), call, "[shown] handle waited before it returned status 429 or 503.");
            return;
        }
        scenario.require(
                call.end() - Math.min(loaded, deadline) <= TOLERANCE_NANOS,
                call,
                "[shown] handle kept waiting after its load had ended or its timeout had passed.");
        if (status == 504) {
            scenario.require(
                    call.end() >= deadline - TOLERANCE_NANOS,
                    call,
                    "[shown] handle returned status 504 before its timeout had passed.");
        } else {
            scenario.require(
                    loaded <= call.end(), call, "[shown] handle returned status 200 or 502 before its load had ended.");
            scenario.require(
                    load.fails() == (status == 502),
                    call,
                    load.fails()
                            ? "[shown] handle returned status 200 although the load had failed."
                            : "[shown] handle returned status 502 although the load had succeeded.");
        }
    }

    private static boolean hasStatus(Completed call, int status) {
        return call.result() instanceof Response response && response.status() == status;
    }
}
