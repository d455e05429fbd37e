package dev.assay.bench.workload;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.MathContext;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.function.*;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Arguments that make what they are given to slow: long, deep, full, or hard to compute with. Each is made anew when it
 * is asked for, as student code would make it. What is not here, the benchmark makes itself by calling what is admitted.
 */
public final class SlowValues implements IntFunction<Object> {
    private static final int LONG = 10_000;
    private static final int DEEP = 1_000;

    private static final List<Supplier<Object>> ALL = List.of(
            // Texts: short ones, long ones, and those that parsers and printers find hard.
            () -> "", () -> "a", () -> "-1", () -> "7fffffff",
            () -> "a".repeat(LONG), () -> "a".repeat(LONG) + "b", () -> "\u0130\u00df".repeat(LONG),
            () -> "\ud83d\ude00".repeat(LONG), () -> "0".repeat(LONG), () -> "0".repeat(LONG) + "1",
            () -> " ".repeat(LONG), () -> "\n".repeat(LONG), () -> "\\n".repeat(LONG),
            () -> "2.2250738585072012e-308", () -> "4.9406564584124654e-324", () -> "1.7976931348623157e308",
            () -> "0." + "0".repeat(300) + "24703282292062327208" + "3".repeat(700) + "5", () -> "9".repeat(1_100) + "e-800",
            () -> "0x1.fffffffffffff8p1023", () -> "0x" + "f".repeat(LONG) + "p-1000",
            () -> "9223372036854775807", () -> "%1$s %1$,.3f %1$e", () -> "(a+)+b",
            () -> "2026-12-21T10:15:30.123456789Z", () -> "2026-12-21T10:15:30.123456789", () -> "2026-12-21",
            () -> "+999999999-12-31", () -> "2026-12-21T10:15:30.123456789+01:00", () -> "10:15:30.123456789",
            () -> "2026-12", () -> "P999Y11M30D", () -> "PT999999H59M59.999999999S", () -> "P" + "0".repeat(LONG) + "1D",
            () -> "123e4567-e89b-12d3-a456-426614174000", () -> "+18:00",
            () -> new StringBuilder("a".repeat(LONG)), () -> new StringBuilder("\u00df".repeat(LONG)),
            () -> new StringBuilder(),
            // Numbers of any size.
            () -> 7, () -> Long.MIN_VALUE, () -> Double.MIN_VALUE, () -> 1.5f, () -> 'a', () -> true,
            () -> BigInteger.ONE.shiftLeft(LONG).subtract(BigInteger.ONE), () -> BigInteger.TEN.pow(500),
            () -> new BigDecimal(BigInteger.TEN.pow(LONG / 10), 99_999), () -> new BigDecimal("1e-2147483647"),
            () -> BigDecimal.TEN, () -> MathContext.DECIMAL128,
            // Exceptions: with many causes, many suppressed ones, a long message, a deep stack.
            () -> causes(), () -> suppressed(), () -> new IllegalStateException("a".repeat(LONG)),
            () -> deep(DEEP), () -> new RuntimeException(),
            // Arrays.
            () -> new int[LONG], () -> new long[LONG], () -> new double[LONG], () -> "a".repeat(LONG).toCharArray(),
            () -> "a".repeat(LONG).getBytes(StandardCharsets.UTF_8), () -> new Object[LONG], () -> words(),
            () -> new int[] {1, 2, 3}, () -> new byte[16], () -> new char[] {'a', 'b'}, () -> new String[] {"a", "b"},
            () -> new float[LONG], () -> new short[LONG], () -> new boolean[LONG], () -> nested(),
            // Collections: long, and deep.
            () -> numbers(), () -> new ArrayDeque<>(numbers()), () -> new TreeMap<>(map()), () -> map(),
            () -> List.copyOf(numbers()), () -> deepList(), () -> List.of(), () -> Map.of("a", 1), () -> Optional.of(deepList()),
            () -> new ArrayList<>(Arrays.asList(words())), () -> BitSet.valueOf(new long[LONG]),
            () -> numbers().stream(), () -> numbers().iterator(), () -> Collectors.toList(),
            () -> Pattern.compile("(a+)+b"), () -> Pattern.compile("a").matcher("a".repeat(LONG)),
            () -> StandardCharsets.UTF_8, () -> StandardCharsets.UTF_16, () -> Locale.ROOT, () -> System.out, () -> Object.class,
            () -> String.class);

    private static final List<Supplier<Object>> FUNCTIONS = List.of(
            () -> (Runnable) () -> {}, () -> (Callable<Object>) () -> "a", () -> (Supplier<Object>) () -> "a",
            () -> (Function<Object, Object>) x -> x, () -> (BiFunction<Object, Object, Object>) (x, y) -> x,
            () -> (UnaryOperator<Object>) x -> x, () -> (BinaryOperator<Object>) (x, y) -> x,
            () -> (Predicate<Object>) x -> false, () -> (BiPredicate<Object, Object>) (x, y) -> true,
            () -> (Consumer<Object>) x -> {}, () -> (BiConsumer<Object, Object>) (x, y) -> {},
            () -> (Comparator<Object>) (x, y) -> Integer.compare(x.hashCode(), y.hashCode()),
            () -> (IntFunction<Object>) x -> x, () -> (IntUnaryOperator) x -> x, () -> (IntBinaryOperator) (x, y) -> x,
            () -> (IntPredicate) x -> false, () -> (IntConsumer) x -> {}, () -> (IntSupplier) () -> 1,
            () -> (ToIntFunction<Object>) x -> 1, () -> (ToLongFunction<Object>) x -> 1, () -> (ToDoubleFunction<Object>) x -> 1,
            () -> (LongFunction<Object>) x -> x, () -> (LongUnaryOperator) x -> x, () -> (LongBinaryOperator) (x, y) -> x,
            () -> (LongPredicate) x -> false, () -> (DoubleFunction<Object>) x -> x, () -> (DoubleUnaryOperator) x -> x,
            () -> (DoubleBinaryOperator) (x, y) -> x, () -> (DoublePredicate) x -> false);

    /**
     * Makes one of them.
     *
     * @return null where there is no such value
     */
    @Override
    public Object apply(int index) {
        return index < ALL.size() ? ALL.get(index).get() : function(index - ALL.size());
    }

    static Object function(int index) {
        return index < FUNCTIONS.size() ? FUNCTIONS.get(index).get() : null;
    }

    private static Throwable causes() {
        Throwable outermost = new RuntimeException("a");
        for (int i = 0; i < DEEP; i++) {
            outermost = new RuntimeException(outermost);
        }
        return outermost;
    }

    private static Throwable suppressed() {
        RuntimeException full = new RuntimeException("a");
        RuntimeException one = new RuntimeException("b");
        for (int i = 0; i < LONG; i++) {
            full.addSuppressed(one);
        }
        return full;
    }

    private static Throwable deep(int calls) {
        return calls == 0 ? new RuntimeException("a") : deep(calls - 1);
    }

    private static String[] words() {
        String[] words = new String[LONG];
        Arrays.fill(words, "word");
        return words;
    }

    private static Object[] nested() {
        Object[] outermost = {"a"};
        for (int i = 0; i < DEEP; i++) {
            outermost = new Object[] {outermost};
        }
        return outermost;
    }

    private static List<Object> numbers() {
        List<Object> numbers = new ArrayList<>();
        for (int i = 0; i < LONG; i++) {
            numbers.add(i);
        }
        return numbers;
    }

    private static Map<Object, Object> map() {
        Map<Object, Object> map = new HashMap<>();
        for (int i = 0; i < LONG; i++) {
            map.put("key" + i, i);
        }
        return map;
    }

    private static List<Object> deepList() {
        List<Object> outermost = List.of("a");
        for (int i = 0; i < DEEP; i++) {
            outermost = List.of(outermost);
        }
        return outermost;
    }
}
