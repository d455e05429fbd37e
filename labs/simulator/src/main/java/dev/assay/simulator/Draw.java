package dev.assay.simulator;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/** Generators for the inputs of randomized tests. */
public final class Draw {
    private Draw() {}

    /** One of the options, all equally likely. An option may be null; there must be at least one. */
    @SafeVarargs
    public static <T> T oneOf(RandomStream random, T... options) {
        return options[random.nextInt(options.length)];
    }

    /** One element of a list that is not empty, all equally likely. */
    public static <T> T from(RandomStream random, List<T> options) {
        return options.get(random.nextInt(options.size()));
    }

    /**
     * A number from {@code min} to {@code max}, both included. Each end of the range comes up once in eight draws.
     * Otherwise every order of magnitude of the distance from {@code min} is equally likely.
     *
     * @throws IllegalArgumentException if the range is empty, or {@code max - min} overflows
     */
    public static long scaled(RandomStream random, long min, long max) {
        long span = max - min;
        if (max < min || span < 0) {
            throw new IllegalArgumentException("cannot draw from " + min + " to " + max);
        }
        int kind = random.nextInt(8);
        if (kind == 0 || span == 0) {
            return min;
        }
        if (kind == 1) {
            return max;
        }
        long bound = span >> random.nextInt(Long.SIZE - Long.numberOfLeadingZeros(span));
        return min + 1 + random.nextLong(0, bound);
    }

    /** {@link #scaled(RandomStream, long, long)} for an {@code int}. */
    public static int scaled(RandomStream random, int min, int max) {
        return (int) scaled(random, (long) min, (long) max);
    }

    /** A text of {@code length} characters of an alphabet that is not empty. */
    public static String text(RandomStream random, String alphabet, int length) {
        StringBuilder text = new StringBuilder(length);
        for (int i = 0; i < length; i++) {
            text.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return text.toString();
    }

    /** A new, modifiable list of the same elements in a random order. */
    public static <T> List<T> shuffled(RandomStream random, List<T> elements) {
        List<T> shuffled = new ArrayList<>(elements);
        for (int i = shuffled.size() - 1; i > 0; i--) {
            Collections.swap(shuffled, i, random.nextInt(i + 1));
        }
        return shuffled;
    }
}
