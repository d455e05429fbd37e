package dev.assay.bench.workload;

import java.io.ByteArrayInputStream;
import java.io.StringReader;
import java.io.StringWriter;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Scanner;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.regex.Pattern;

/** Arguments of everyday programs: short values, long data of which a call touches little, and small nested values. */
public final class OrdinaryValues implements IntFunction<Object> {
    private static final int LONG = 10_000;
    private static final String TEXT = "12 ab, cd\n".repeat(LONG / 10);

    private static final List<Supplier<Object>> ALL = List.of(
            () -> "ab",
            () -> "12",
            () -> ",",
            () -> "3.25",
            () -> "UTF-8",
            () -> "%s of %d",
            () -> "[a-z]+",
            () -> "2026-12-21",
            () -> "2026-12-21T10:15:30Z",
            () -> TEXT,
            () -> TEXT + "end",
            () -> "x" + TEXT.substring(1),
            () -> new StringBuilder(TEXT),
            () -> new StringBuffer(TEXT),
            () -> 7,
            () -> 2.5,
            () -> new BigDecimal("1234.56"),
            () -> BigInteger.valueOf(123_456_789),
            () -> new IllegalStateException("failed"),
            () -> new IllegalStateException(TEXT),
            () -> new int[LONG],
            () -> new long[LONG],
            () -> new double[LONG],
            () -> new float[LONG],
            () -> new short[LONG],
            () -> new boolean[LONG],
            () -> TEXT.toCharArray(),
            () -> TEXT.getBytes(StandardCharsets.UTF_8),
            () -> new int[] {1, 2, 3},
            () -> new byte[16],
            () -> new char[] {'a', 'b'},
            () -> new Object[] {"ab", 7},
            () -> new String[] {"a", "b"},
            () -> ByteBuffer.allocate(LONG),
            () -> new ByteArrayInputStream(new byte[LONG]),
            () -> new StringReader(TEXT),
            () -> new StringWriter(),
            () -> new Scanner("12 34\n".repeat(LONG)),
            () -> Pattern.compile("[a-z]+").matcher(TEXT),
            () -> Optional.of(Optional.of(7)),
            () -> Optional.of(TEXT),
            () -> List.of(List.of(1, 2), List.of(3)),
            () -> new ArrayList<>(List.of("ab", "cd")),
            () -> new HashMap<>(Map.of(TEXT, 1, "ab", 2)),
            () -> StandardCharsets.UTF_8,
            () -> Locale.US,
            () -> System.out,
            () -> String.class);

    /** Makes one of them, or returns null where there is no such value. The functions of {@link SlowValues} follow. */
    @Override
    public Object apply(int index) {
        return index < ALL.size() ? ALL.get(index).get() : SlowValues.function(index - ALL.size());
    }
}
