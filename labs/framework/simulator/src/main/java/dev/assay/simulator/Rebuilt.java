package dev.assay.simulator;

import dev.assay.simulator.fuel.Fuel;
import dev.assay.simulator.fuel.Statics;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Plain data as another process receives it: equal to what was sent, but made of new records and strings. Code that
 * compares them with {@code ==} then fails, as it would behind a real network. {@link PlainValues} does not find that
 * mistake, because it shares whatever cannot change.
 *
 * <p>Only its constructor can create a record, so rebuilding a student's record runs student code. Its instructions and
 * memory are refunded. The refund has a limit far above what checking and copying the components costs, so that a
 * constructor cannot do other work for free.
 */
public final class Rebuilt {
    private static final long REFUNDED_STEPS_PER_VALUE = 1_000;
    private static final long REFUNDED_BYTES_PER_VALUE = 1_000;

    private static final ClassValue<Shape> SHAPES = new ClassValue<>() {
        @Override
        protected Shape computeValue(Class<?> type) {
            try {
                return new Shape(type);
            } catch (ReflectiveOperationException e) {
                throw new IllegalStateException(type.getName() + " cannot be rebuilt", e);
            }
        }
    };

    private long values;

    private Rebuilt() {}

    /**
     * An equal value that shares no record, string or collection with the given one. Collections keep their order, and
     * are unmodifiable. Whatever a record's constructor throws is passed on.
     *
     * @param value plain data, or null; this method does not check that, so use {@link PlainValues} first on a value
     *     whose type students declare
     */
    @SuppressWarnings("unchecked")
    public static <T> T of(T value) {
        long[] mark = Fuel.mark();
        Rebuilt rebuilt = new Rebuilt();
        // In a real process, a constructor could pass data to another one through a static field.
        Statics caller = Statics.enter(Statics.temporary());
        try {
            return (T) rebuilt.copy(value);
        } finally {
            Statics.enter(caller);
            Fuel.refund(mark, rebuilt.values * REFUNDED_STEPS_PER_VALUE, rebuilt.values * REFUNDED_BYTES_PER_VALUE);
        }
    }

    private Object copy(Object value) {
        values++;
        // Most values are of these three kinds, and the switch is slower.
        if (value instanceof Number) {
            return value;
        }
        if (value instanceof Record record) {
            return copyOf(record);
        }
        if (value instanceof String text) {
            return new String(text);
        }
        return switch (value) {
            case Optional<?> optional -> optional.map(this::copy);
            case List<?> list -> {
                List<Object> copy = new ArrayList<>();
                list.forEach(element -> copy.add(copy(element)));
                yield Collections.unmodifiableList(copy);
            }
            case Set<?> set -> {
                Set<Object> copy = new LinkedHashSet<>();
                set.forEach(element -> copy.add(copy(element)));
                yield Collections.unmodifiableSet(copy);
            }
            case Map<?, ?> map -> {
                Map<Object, Object> copy = new LinkedHashMap<>();
                map.forEach((key, element) -> copy.put(copy(key), copy(element)));
                yield Collections.unmodifiableMap(copy);
            }
            case byte[] bytes -> bytes.clone();
            case null, default -> value;
        };
    }

    private Object copyOf(Record record) {
        Shape shape = SHAPES.get(record.getClass());
        Object[] components = new Object[shape.fields.length];
        try {
            for (int at = 0; at < components.length; at++) {
                components[at] = copy(shape.fields[at].get(record));
            }
            return shape.constructor.newInstance(components);
        } catch (InvocationTargetException thrown) {
            switch (thrown.getCause()) {
                case RuntimeException exception -> throw exception;
                case Error error -> throw error;
                default -> throw new IllegalStateException(thrown.getCause());
            }
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(record.getClass().getName() + " cannot be rebuilt", e);
        }
    }

    /** A record's fields and canonical constructor. Its accessors are not used, because a student can replace them. */
    private static final class Shape {
        private final Field[] fields;
        private final Constructor<?> constructor;

        Shape(Class<?> type) throws ReflectiveOperationException {
            RecordComponent[] components = type.getRecordComponents();
            fields = new Field[components.length];
            Class<?>[] types = new Class<?>[components.length];
            for (int at = 0; at < components.length; at++) {
                fields[at] = type.getDeclaredField(components[at].getName());
                fields[at].setAccessible(true);
                types[at] = fields[at].getType();
            }
            constructor = type.getDeclaredConstructor(types);
            constructor.setAccessible(true);
        }
    }
}
