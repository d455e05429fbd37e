package gateway.stress;

import static gateway.stress.Scenario.TOLERANCE_NANOS;

import gateway.stress.Scenario.Completed;
import gateway.stress.Scenario.Operation;
import gateway.stress.Scenario.Span;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.ExecutionException;
import java.util.function.Supplier;

/** Part B with random calls. Every get brings the load that the loader runs if that call misses. */
record CacheCalls(
        SplittableRandom random,
        List<String> keys,
        ThreadLocal<Supplier<String>> ownLoad,
        CheckedCache<String> cache,
        Scenario scenario,
        History<CacheModel> history,
        boolean isWide) {
    static CacheCalls wide(SplittableRandom random, StartingState start) throws Exception {
        int capacity = random.nextInt(1, 4);
        // These keys have the same hash code.
        List<String> keys = List.of("AaAa", "BBBB", "AaBB", "BBAa")
                .subList(0, random.nextBoolean() ? capacity + 1 : random.nextInt(1, 3));
        @SuppressWarnings("ThreadLocalUsage") // Each scenario has its own threads.
        ThreadLocal<Supplier<String>> ownLoad = new ThreadLocal<>();
        CheckedCache<String> cache =
                new CheckedCache<>(capacity, _ -> ownLoad.get().get());
        start.preparation().apply(new CachePast(cache, capacity, keys.getFirst(), ownLoad));
        Scenario scenario = new Scenario(random, () -> "a capacity of " + capacity + ", " + start.description());
        History<CacheModel> history = new History<>(scenario, new CacheModel(capacity, List.of(), List.of()));
        return new CacheCalls(random, keys, ownLoad, cache, scenario, history, /* isWide= */ true);
    }

    void run() throws Exception {
        for (String key : keys.subList(1, keys.size())) {
            scenario.call(get(key, newLoad(key, 0, false)));
        }
        for (int thread = 0; thread < (isWide ? 4 : 3); thread++) {
            scenario.addThread(3, thread == 0 ? 1 : 2, this::operation);
        }
        if (random.nextInt(3) == 0) {
            Work load = newLoad(keys.getFirst(), 1, false);
            scenario.runAndInterrupt(get(keys.getFirst(), load), () -> !load.hasBegun());
        } else {
            scenario.run();
        }
        scenario.call(size());
        for (String key : keys) {
            scenario.call(get(key, newLoad(key, 0, false)));
        }
        cache.assertNoViolation();
        scenario.checkCalls();
        history.check();
    }

    private Operation operation() {
        String key = keys.get(random.nextInt(keys.size()));
        return switch (random.nextInt(10)) {
            case 0 -> size();
            case 1, 2, 3 -> invalidate(key);
            default -> get(key, newLoad(key, random.nextInt(3), random.nextInt(5) < 2));
        };
    }

    private Work newLoad(String key, int slots, boolean fails) {
        return scenario.work("load", key + scenario.works().size(), slots, fails);
    }

    private String name(String key) {
        return isWide ? Scenario.copyOf(key) : key;
    }

    private Operation size() {
        return new Operation(
                () -> "size()", cache::size, call -> history.addImmediate(call, model -> model.size(call.result())));
    }

    private Operation invalidate(String key) {
        return new Operation(
                () -> "invalidate(" + key + ")",
                () -> {
                    cache.invalidate(name(key));
                    return null;
                },
                call -> history.addImmediate(call, model -> model.invalidate(key)));
    }

    private Operation get(String key, Work own) {
        return new Operation(
                () -> "get(" + key + ")",
                () -> {
                    ownLoad.set(own::load);
                    return cache.get(name(key));
                },
                call -> checkGet(call, key, own));
    }

    private void checkGet(Completed call, String key, Work own) {
        if (call.result() instanceof InterruptedException && !own.hasBegun()) {
            history.add(() -> call + " after waiting", call.start(), call.soon(), model -> model.shareAnyLoad(key));
            return;
        }
        Work source = sourceOf(call, key);
        Span load = source.span().orElseThrow();
        scenario.require(
                call.end() - Math.max(call.start(), load.end()) <= TOLERANCE_NANOS,
                call,
                "[shown] get kept waiting after its load had ended.");
        if (own.hasBegun()) {
            scenario.require(
                    source.equals(own), call, "[shown] get ran the loader, but reported the result of another load.");
            scenario.require(load.start() <= call.soon(), call, "[shown] get waited before it ran the loader.");
            history.add(
                    () -> call.name() + " in " + load.thread() + " runs the loader",
                    call.start(),
                    load.start(),
                    model -> model.beginLoad(key, own.name()));
            history.add(call::toString, load.end(), call.end(), model -> model.endLoad(own.name(), own.fails()));
            return;
        }
        history.add(call::toString, call.start(), call.soon(), model -> model.reuse(source.name()));
        if (source.fails()) {
            // The load is forgotten before any caller learns of its failure. Ending it again changes nothing.
            history.add(call::toString, load.end(), call.end(), model -> model.endLoad(source.name(), true));
        } else if (call.start() < load.end() + TOLERANCE_NANOS) {
            history.add(
                    call::toString,
                    Math.max(call.start(), load.end()),
                    call.end(),
                    model -> model.maybeUse(source.name()));
        }
    }

    /** The load whose value or failure a get reports. */
    private Work sourceOf(Completed call, String key) {
        boolean fails = call.result() instanceof ExecutionException;
        Object name = call.result() instanceof ExecutionException e && e.getCause() instanceof Work.Failure cause
                ? cause.getMessage()
                : call.result();
        for (Work load : scenario.works()) {
            if (load.name().equals(name) && load.name().startsWith(key) && load.fails() == fails) {
                return load;
            }
        }
        if (call.result() instanceof ExecutionException e && e.getCause() != null) {
            // Wrapping the loader's exception again breaks only a convention.
            ExecutionException unwrapped = new ExecutionException(e.getCause().getCause());
            if (unwrapped.getCause() instanceof Work.Failure) {
                return sourceOf(new Completed(call.operation(), call.span(), unwrapped), key);
            }
        }
        throw scenario.failure(
                "[shown] get neither returned a value that was loaded for its key, nor reported the loader's exception.\n"
                        + call + ".",
                call.end());
    }
}
