package dev.assay.bench;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.IntFunction;

/**
 * What operations are tried with. Beside the slow values there are those that operations have given, so that classes
 * which nobody has thought of get their receivers too. Values are kept as recipes, for many change when they are used.
 */
final class Arguments {
    private static final int MOST_OF_A_CLASS = 6;
    private static final int DEEPEST = 4;

    static final Map<Class<?>, Object[]> SLOW_NUMBERS = Map.of(
            boolean.class, new Object[] {true, false},
            byte.class, new Object[] {(byte) 0, (byte) 1, Byte.MIN_VALUE},
            char.class, new Object[] {'a', '0', '\uffff', '\u0130'},
            short.class, new Object[] {(short) 0, (short) 1, Short.MIN_VALUE},
            int.class, new Object[] {
                0, 1, 2, 3, 7, 16, 31, 100, 999, 2026, 19_999, 1_000_000, -1, 0x1F600, Integer.MAX_VALUE,
                Integer.MIN_VALUE},
            long.class, new Object[] {
                0L, 1L, 3L, 1_000L, 86_400L, 999_999_999L, 1_766_312_130_123L, 999_999_999_999_999_999L, -1L,
                Long.MAX_VALUE, Long.MIN_VALUE},
            float.class, new Object[] {
                0f, 1f, 0.1f, Float.MIN_VALUE, 3 * Float.MIN_VALUE, 1e22f, Float.MAX_VALUE, -Float.MAX_VALUE, Float.NaN},
            double.class, new Object[] {
                0.0, 1.0, -1.0, 0.1, Double.MIN_VALUE, 3 * Double.MIN_VALUE, Double.MIN_NORMAL, 2.2250738585072011e-308,
                1e-300, 1e22, 1e300, 9007199254740993.0, Math.PI / 2, 0.9999999999999999, 709.7, 2e-3,
                Double.MAX_VALUE, -Double.MAX_VALUE, Double.POSITIVE_INFINITY, Double.NaN});

    /** 9,995 is near the end of the long ordinary values. */
    static final Map<Class<?>, Object[]> ORDINARY_NUMBERS = Map.of(
            boolean.class, new Object[] {true, false},
            byte.class, new Object[] {(byte) 7},
            char.class, new Object[] {'a', ' ', '7'},
            short.class, new Object[] {(short) 7},
            int.class, new Object[] {0, 0, 1, 1, 2, 5, 5, 10, 10, 9_995},
            long.class, new Object[] {0L, 1L, 7L, 86_400L},
            float.class, new Object[] {0.5f, 2f},
            double.class, new Object[] {0.5, 2.0, 1234.56});

    /** How to make a value. */
    interface Recipe {
        Object make() throws Throwable;
    }

    /**
     * A kind of value.
     *
     * @param depth how many operations it takes
     * @param plain makes the same value without metering
     */
    record Known(String name, Class<?> type, int depth, Recipe recipe, Recipe plain) {
        Known unmetered() {
            return new Known(name, type, depth, plain, plain);
        }
    }

    private final List<Known> known = new ArrayList<>();
    private final Map<Class<?>, Integer> countOf = new HashMap<>();

    private final Map<Class<?>, Object[]> numbersOf;

    /**
     * @param slow makes one value a number, and null at the end
     * @param plain does the same without metering
     */
    Arguments(IntFunction<?> slow, IntFunction<?> plain, Map<Class<?>, Object[]> numbersOf) {
        this.numbersOf = numbersOf;
        for (int i = 0; slow.apply(i) != null; i++) {
            int index = i;
            Object sample = slow.apply(i);
            known.add(new Known(named(sample), sample.getClass(), 0, () -> slow.apply(index), () -> plain.apply(index)));
        }
    }

    private static String named(Object value) {
        String type = value.getClass().getSimpleName();
        return switch (value) {
            case String text when text.length() < 50 -> '"' + text + '"';
            case String text -> "\"%s...\" (%d)".formatted(text.substring(0, 12).strip().replace('\n', ' '), text.length());
            case Number number when number.getClass().getName().startsWith("java.lang.") -> number.toString();
            default -> type.contains("$Lambda") || type.isEmpty() ? "a function" : type;
        };
    }

    /** Keeps what an operation has given, unless there is enough of it. */
    void learn(Known value) {
        if (value.depth() <= DEEPEST && countOf.merge(value.type(), 1, Integer::sum) <= MOST_OF_A_CLASS) {
            known.add(value);
        }
    }

    /** A value for a parameter of this type, every other time a slow one; null if nobody knows any. */
    Known any(Class<?> type, Random random) {
        Object[] numbers = numbersOf.get(type);
        if (numbers != null) {
            Object number = numbers[random.nextInt(numbers.length)];
            return new Known(String.valueOf(number), type, 0, () -> number, () -> number);
        }
        List<Known> fitting = known.stream().filter(value -> type.isAssignableFrom(value.type())).toList();
        List<Known> slow = fitting.stream().filter(value -> value.depth() == 0).toList();
        List<Known> from = !slow.isEmpty() && random.nextBoolean() ? slow : fitting;
        return from.isEmpty() ? null : from.get(random.nextInt(from.size()));
    }
}
