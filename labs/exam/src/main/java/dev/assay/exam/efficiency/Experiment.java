package dev.assay.exam.efficiency;

import dev.assay.exam.Footprint;
import dev.assay.exam.Verdict;
import dev.assay.exam.Work;
import dev.assay.exam.protocol.Measurement;
import dev.assay.exam.protocol.Measurement.Bound;
import dev.assay.exam.protocol.Measurement.Point;
import dev.assay.exam.protocol.Measurement.Quantity;
import dev.assay.simulator.fuel.Exhausted;
import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.junit.LineCosts;
import dev.assay.simulator.fuel.junit.MeasuredCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** One efficiency assertion. It runs the test's code for doubling sizes, and explains a failure. */
final class Experiment {
    private static final int SMALLEST_SIZE = 8;
    private static final int MIN_MAX_SIZE = 128;

    /** A size beyond one of these is expensive: if its cost is quadratic, the next size still fits into any budget. */
    private static final long MAX_STEPS = 25_000_000;

    private static final long MAX_BYTES = 32 << 20;
    private static final long MAX_SLOTS = 400_000;

    /** From this size on, a slow set-up may end the experiment. */
    private static final int SUFFICIENT_SIZE = 2_048;

    private final Quantity quantity;
    private final Bound bound;
    private final BiFunction<Integer, Consumer<Runnable>, Object> code;
    private final boolean isOfReference;
    private final List<Point> points = new ArrayList<>();

    Experiment(
            Quantity quantity,
            Bound bound,
            BiFunction<Integer, Consumer<Runnable>, Object> code,
            boolean isOfReference) {
        this.quantity = quantity;
        this.bound = bound;
        this.code = code;
        this.isOfReference = isOfReference;
    }

    List<Integer> sizesUpTo(int maxSize) {
        int limit = quantity == Quantity.MEMORY ? 1 << 16 : 1 << 20;
        if (maxSize < MIN_MAX_SIZE || maxSize > limit) {
            throw new IllegalArgumentException(
                    "maxSize must be between %,d and %,d, but is %,d".formatted(MIN_MAX_SIZE, limit, maxSize));
        }
        return Stream.iterate(maxSize, size -> size >= SMALLEST_SIZE, size -> size / 2)
                .toList()
                .reversed();
    }

    /** Returns only if the bound holds. */
    void run(List<Integer> sizes) {
        // Static initializers run on first use, which must not count as the cost of the smallest size.
        execute(sizes.getFirst(), new Operations());
        Operations operations = null;
        Work earlierSetUp = new Work(0, 0);
        for (int size : sizes) {
            Operations counted = new Operations();
            operations = counted;
            Work whole = Work.of(() -> measure(size, counted));
            Work setUp = new Work(whole.steps() - counted.steps, whole.bytes() - counted.bytes);
            boolean isLarge = quantity == Quantity.MEMORY && points.getLast().count() > MAX_SLOTS;
            boolean isHopeless = (isExpensive(whole) || isLarge) && curve().hasPolynomialExcess();
            // A slow method that only the set-up calls must not use up the budget of a test about another method.
            boolean hasSlowSetUp = size >= SUFFICIENT_SIZE && isExpensive(setUp) && setUp.exceeds(3, earlierSetUp);
            if (isHopeless || hasSlowSetUp) {
                break;
            }
            earlierSetUp = setUp;
        }
        if (curve().exceedsBound()) {
            throw failWithCostliestLine(operations);
        }
    }

    private static boolean isExpensive(Work work) {
        return work.steps() > MAX_STEPS || work.bytes() > MAX_BYTES;
    }

    private GrowthCurve curve() {
        return new GrowthCurve(bound, points);
    }

    private Object execute(int size, Operations operations) {
        Object structure = code.apply(size, operations);
        Fuel.check();
        return structure;
    }

    private void measure(int size, Operations operations) {
        long linesBefore = MeasuredCode.linesRun();
        Object structure;
        try {
            structure = execute(size, operations);
        } catch (RuntimeException | Error thrown) {
            explainExhaustion(size, operations);
            throw thrown;
        }
        if (quantity == Quantity.MEMORY ? structure == null : operations.count == 0) {
            throw Measurements.failUnmeasured(
                    quantity == Quantity.MEMORY
                            ? "The object whose memory the test measures is null."
                            : "The test measured no operation. Check the values that your code returns.");
        }
        if (MeasuredCode.linesRun() == linesBefore
                || (isOfReference && quantity != Quantity.MEMORY && !operations.haveRunSubmission)) {
            throw Measurements.failUnmeasured(
                    "Your code did not run in what the test measures, so nothing was counted.");
        }
        long count = quantity == Quantity.MEMORY
                ? Footprint.retained(structure, MeasuredCode.initializedClasses())
                : cost(size, operations);
        points.add(new Point(size, count));
    }

    private long cost(int size, Operations operations) {
        return Math.max(1, quantity == Quantity.WORK ? operations.highestSteps : operations.amortizedSteps(size));
    }

    /** A test that has used up its budget fails anyway. If the counts show why, they are the better explanation. */
    private void explainExhaustion(int size, Operations operations) {
        if (Fuel.cause() == Exhausted.Kind.DEPTH && !points.isEmpty() && curve().hasPolynomialExcess()) {
            throw failWhereStopped(false, "\nAt n = %,d, your code recursed too deeply".formatted(size) + "%s.");
        }
        if (!Fuel.isOverdrawn() || points.isEmpty() || operations.count == 0) {
            return;
        }
        points.add(new Point(size, cost(size, operations)));
        if (curve().hasJumped() || curve().hasPolynomialExcess()) {
            throw failWhereStopped(
                    true,
                    "\nAt the last size, your code used up the test's budget%s. It may also be in an infinite loop.");
        }
    }

    private AssertionError failWhereStopped(boolean isLastCountPartial, String format) {
        String place = Fuel.place();
        int colon = place.lastIndexOf(':');
        String text = format.formatted(colon < 0 ? "" : " and was stopped at " + place);
        return colon < 0
                ? fail(isLastCountPartial, text, "", 0)
                : fail(
                        isLastCountPartial,
                        text,
                        place.substring(0, colon),
                        Integer.parseInt(place.substring(colon + 1)));
    }

    /** Repeats the last size, this time with the cost of each line, which would slow down the tests that pass. */
    private AssertionError failWithCostliestLine(Operations counted) {
        boolean isMemory = quantity == Quantity.MEMORY;
        LineCosts costs = new LineCosts(isMemory ? Fuel::allocated : Fuel::spent);
        String ending = "";
        try {
            MeasuredCode.record(isMemory ? costs : null);
            execute(
                    points.getLast().size(),
                    new Operations(index -> quantity != Quantity.WORK || index == counted.highestIndex ? costs : null));
        } catch (Throwable thrown) {
            ending = thrown instanceof Exhausted
                    ? " until the test's budget ran out"
                    : " until a repetition of that size failed";
        }
        MeasuredCode.record(null);
        Optional<LineCosts.Line> line = costs.costliest();
        if (line.isEmpty()) {
            return fail(false, "", "", 0);
        }
        LineCosts.Line found = line.get();
        String text = isMemory
                ? "\nThe line that allocates the most is %s:%d, with %d%% of the bytes at the last size%s."
                : "\nThe most expensive line is %s:%d, with %d%% of the instructions at the last size%s.";
        return fail(
                false, text.formatted(found.file(), found.line(), found.percent(), ending), found.file(), found.line());
    }

    private AssertionError fail(boolean isStopped, String aboutLine, String file, int line) {
        int last = points.size() - 1;
        String counts = IntStream.rangeClosed(0, last)
                .filter(i -> last < 6 || (last - i) % 2 == 0)
                .mapToObj(i -> "%,d for n = %,d"
                        .formatted(points.get(i).count(), points.get(i).size()))
                .collect(Collectors.joining("; "));
        String message = "The %s must be %s, but it grows faster.\nCounted %s: %s.%s"
                .formatted(quantity.description, bound.notation, quantity.unit, counts, aboutLine);
        String statement = "The %s grows faster than this test allows.".formatted(quantity.description);
        return Measurements.fail(new Measurements.Failure(
                new Verdict(Verdict.Kind.FAILED, Measurement.RULE, message, file, line, statement, ""),
                Optional.of(new Measurement(quantity, bound, points, isStopped))));
    }
}
