package dev.assay.labs.keyvalue.testbed;

import java.util.List;
import java.util.stream.Stream;

/** Legal inputs that are easy to mishandle. */
public final class Inputs {
    /** Texts that are empty, have equal hash codes, or differ only in case, blanks or a suffix. */
    public static final List<String> TEXTS = List.of("a", "A", "a ", "a1", "a:1", "", "Aa", "BB", "null", "\u00e4\n");

    /** Numbers that look like "no command yet", or lie at the limits of a type. Each leaves room for 2^40 more. */
    public static final List<Long> FIRST_NUMBERS =
            List.of(1L, 0L, -1L, 127L, (long) Integer.MAX_VALUE, 1L << 62, Long.MIN_VALUE);

    /** {@link #TEXTS}, and texts that are long, look like markers, or change when they are encoded or normalized. */
    public static final List<String> MORE_TEXTS = Stream.concat(
                    TEXTS.stream(),
                    Stream.of(
                            " ",
                            "a/1",
                            "a_1",
                            "a|1,;=#",
                            "\0",
                            "?",
                            "\u00e4",
                            "a\u0308",
                            "\u4e16",
                            "\ud83d\ude00",
                            "1",
                            "01",
                            "ERROR",
                            "x".repeat(1_100) + "1",
                            "x".repeat(1_100) + "2"))
            .toList();

    private Inputs() {}
}
