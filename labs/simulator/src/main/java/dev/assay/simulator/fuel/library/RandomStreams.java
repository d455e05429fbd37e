package dev.assay.simulator.fuel.library;

import java.util.Random;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Streams of random numbers, which the JDK would run uncounted. */
@InPlaceOf("java/util/Random")
public final class RandomStreams {
    private RandomStreams() {}

    public static IntStream ints(Random random) {
        return IntStream.generate(random::nextInt);
    }

    public static IntStream ints(Random random, long count) {
        return ints(random).limit(count);
    }

    public static IntStream ints(Random random, int origin, int bound) {
        requireRange(origin < bound);
        return IntStream.generate(() -> random.nextInt(origin, bound));
    }

    public static IntStream ints(Random random, long count, int origin, int bound) {
        return ints(random, origin, bound).limit(count);
    }

    public static LongStream longs(Random random) {
        return LongStream.generate(random::nextLong);
    }

    public static LongStream longs(Random random, long count) {
        return longs(random).limit(count);
    }

    public static LongStream longs(Random random, long origin, long bound) {
        requireRange(origin < bound);
        return LongStream.generate(() -> random.nextLong(origin, bound));
    }

    public static LongStream longs(Random random, long count, long origin, long bound) {
        return longs(random, origin, bound).limit(count);
    }

    public static DoubleStream doubles(Random random) {
        return DoubleStream.generate(random::nextDouble);
    }

    public static DoubleStream doubles(Random random, long count) {
        return doubles(random).limit(count);
    }

    public static DoubleStream doubles(Random random, double origin, double bound) {
        requireRange(origin < bound && Double.isFinite(origin) && Double.isFinite(bound));
        return DoubleStream.generate(() -> random.nextDouble(origin, bound));
    }

    public static DoubleStream doubles(Random random, long count, double origin, double bound) {
        return doubles(random, origin, bound).limit(count);
    }

    private static void requireRange(boolean isOne) {
        if (!isOne) {
            throw new IllegalArgumentException("bound must be greater than origin");
        }
    }
}
