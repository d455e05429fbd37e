package dev.assay.grader;

import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Outcome;
import java.util.List;
import java.util.Optional;
import java.util.SplittableRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;

/**
 * A randomized search for bugs: runs a lab's stress tests again and again, each run under a root seed of its own. The
 * result is the failing run with the lowest number, so it does not depend on how many run at once.
 *
 * @param seed what the root seeds of all runs are derived from
 * @param runs how many runs are made if none fails, at least 1
 * @param atOnce how many runs are in progress at the same time, at least 1
 */
public record StressSearch(long seed, int runs, int atOnce) {
    /** The seed of a search for which none is given. */
    public static final long DEFAULT_SEED = 1;

    /** Up to about 30 seconds on two cores in the labs that come with Assay. */
    public static final int DEFAULT_RUNS = 100;

    /**
     * The run at which a search stopped.
     *
     * @param run its number, from 1
     * @param request what was examined in it
     * @param result its outcomes, of which at least one has not passed; or why there are none
     */
    public record Stop(int run, ExaminationRequest request, ExaminationResult result) {}

    /** The root seed of each run, in order. A search with more runs starts with the same seeds. */
    public List<Long> rootSeeds() {
        return new SplittableRandom(seed).longs(runs).boxed().toList();
    }

    /**
     * Searches until a run fails.
     *
     * @param request a request for the stress tests; its seed is replaced
     * @param progress is told how many runs have passed so far, from any thread
     * @return empty if all runs pass
     */
    public Optional<Stop> search(
            ExaminationRequest request, Function<ExaminationRequest, ExaminationResult> examine, IntConsumer progress) {
        List<Long> seeds = rootSeeds();
        AtomicInteger firstStop = new AtomicInteger(runs);
        AtomicInteger passed = new AtomicInteger();
        List<Optional<Stop>> results =
                Parallel.map(IntStream.range(0, runs).boxed().toList(), atOnce, index -> {
                    if (index > firstStop.get()) {
                        return Optional.empty();
                    }
                    ExaminationRequest seeded = request.withSeed(seeds.get(index), 1);
                    ExaminationResult result = examine.apply(seeded);
                    if (result instanceof ExaminationResult.Outcomes all
                            && all.outcomes().stream().allMatch(Outcome::hasPassed)) {
                        progress.accept(passed.incrementAndGet());
                        return Optional.empty();
                    }
                    firstStop.accumulateAndGet(index, Math::min);
                    return Optional.of(new Stop(index + 1, seeded, result));
                });
        return results.stream().flatMap(Optional::stream).findFirst();
    }
}
