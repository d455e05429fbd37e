package dev.assay.simulator.service;

import dev.assay.simulator.ServiceRecording.Words;
import java.lang.reflect.Field;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Values in words, for recordings. No method of a student's is called: of a record the fields are read, and any other
 * class is named. So a recording is the same whatever a student's {@code toString} does.
 *
 * <p>In brief, only Assay's own records are looked into. That is what runs are compared by, those of traces that were
 * written long ago too; people read the full text.
 */
final class ValueText {
    private static final int MOST_ELEMENTS = 4;
    private static final int MOST_CHARS = 200;
    private static final int MOST_CHARS_OF_CHANGE = 120;
    private static final int DEEPEST = 4;
    private static final Pattern DIGEST = Pattern.compile("([0-9a-f]{12})[0-9a-f]{20,}");

    /** The fields of a record's components, in order; not its accessors, which can be a student's own. */
    private static final ClassValue<List<Field>> FIELDS = new ClassValue<>() {
        @Override
        protected List<Field> computeValue(Class<?> type) {
            List<Field> fields = new ArrayList<>();
            for (RecordComponent component : type.getRecordComponents()) {
                try {
                    Field field = type.getDeclaredField(component.getName());
                    field.setAccessible(true);
                    fields.add(field);
                } catch (NoSuchFieldException e) {
                    throw new IllegalStateException("a record without a field for its component", e);
                }
            }
            return List.copyOf(fields);
        }
    };

    private final boolean isFull;

    private ValueText(boolean isFull) {
        this.isFull = isFull;
    }

    static Words words(Object value) {
        return new Words(new ValueText(false).cut(value, MOST_CHARS), full(value, MOST_CHARS));
    }

    private static String full(Object value, int mostChars) {
        return new ValueText(true).cut(value, mostChars);
    }

    /**
     * What is different in a row: each field that has changed, with what it was; or that the row is new or gone. Of new
     * bytes nothing is said: their number tells nobody what they are.
     *
     * @param name the row's name
     * @param before null if it was not there
     * @param after null if it is not there any more
     */
    static Map<String, String> changes(String name, Object before, Object after) {
        if (after instanceof byte[]) {
            return Map.of();
        }
        if (before == null || after == null) {
            return Map.of(name, after == null ? "deleted" : full(after, MOST_CHARS_OF_CHANGE));
        }
        if (before.getClass() != after.getClass() || !(after instanceof Record)) {
            return Map.of(name, changed(before, after));
        }
        Map<String, String> changes = new LinkedHashMap<>();
        for (Field field : FIELDS.get(after.getClass())) {
            Object was = read(field, before);
            Object is = read(field, after);
            if (!full(was, Integer.MAX_VALUE).equals(full(is, Integer.MAX_VALUE))) {
                changes.put(name + "." + field.getName(), changed(was, is));
            }
        }
        return changes;
    }

    private static String changed(Object was, Object is) {
        return full(is, MOST_CHARS_OF_CHANGE) + " (was " + full(was, MOST_CHARS_OF_CHANGE / 2) + ")";
    }

    /** Whether what an object of this class says about itself is no student's word. */
    static boolean isLegible(Class<?> type) {
        return isOurs(type) || isOfTheJdk(type);
    }

    private String cut(Object value, int mostChars) {
        String words = of(value, 0);
        return words.length() <= mostChars ? words : words.substring(0, mostChars) + "...";
    }

    private String of(Object value, int depth) {
        if (value == null) {
            return "nothing";
        }
        if (depth > DEEPEST) {
            return "...";
        }
        return switch (value) {
            case String text -> isFull ? legible(text) : text;
            case Enum<?> constant -> constant.name();
            case byte[] bytes -> bytes.length + " bytes";
            case Optional<?> some -> some.map(inner -> of(inner, depth + 1)).orElse("nothing");
            case Record row when isOurs(row.getClass()) || isFull && !isOfTheJdk(row.getClass()) -> record(row, depth);
            case Record row -> row.getClass().getSimpleName();
            case Collection<?> all when isOfTheJdk(all.getClass()) ->
                list(all.stream().map(element -> of(element, depth + 1)), all.size(), isShuffled(all));
            case Map<?, ?> map when isOfTheJdk(map.getClass()) ->
                list(map.entrySet().stream().map(entry -> entry(entry, depth)), map.size(), isShuffled(map));
            default -> isOfTheJdk(value.getClass()) ? String.valueOf(value) : value.getClass().getSimpleName();
        };
    }

    /** An empty text would read like none, and of a long digest the beginning is enough. */
    private static String legible(String text) {
        return text.isEmpty() ? "\"\"" : DIGEST.matcher(text).replaceAll("$1...");
    }

    private static boolean isOurs(Class<?> type) {
        return type.getName().startsWith("dev.assay.");
    }

    private static boolean isOfTheJdk(Class<?> type) {
        return type.getName().startsWith("java.");
    }

    /** Every start of Java draws another order for {@code Set.of} and {@code Map.of}. */
    private static boolean isShuffled(Object collection) {
        return !(collection instanceof List)
                && collection.getClass().getName().startsWith("java.util.ImmutableCollections");
    }

    private String entry(Map.Entry<?, ?> entry, int depth) {
        return of(entry.getKey(), depth + 1) + (isFull ? "=" + of(entry.getValue(), depth + 1) : "");
    }

    private static String list(Stream<String> elements, int size, boolean isShuffled) {
        StringJoiner words = new StringJoiner(", ", "[", "]");
        (isShuffled ? elements.sorted() : elements).limit(MOST_ELEMENTS).forEach(words::add);
        if (size > MOST_ELEMENTS) {
            words.add(size - MOST_ELEMENTS + " more");
        }
        return words.toString();
    }

    private String record(Record row, int depth) {
        StringJoiner words = new StringJoiner(", ", row.getClass().getSimpleName() + "(", ")");
        for (Field field : FIELDS.get(row.getClass())) {
            words.add(field.getName() + "=" + of(read(field, row), depth + 1));
        }
        return words.toString();
    }

    /** The values of a record's fields, in order. They may be null. */
    static List<Object> components(Record row) {
        return FIELDS.get(row.getClass()).stream().map(field -> read(field, row)).toList();
    }

    private static Object read(Field field, Object row) {
        try {
            return field.get(row);
        } catch (IllegalAccessException e) {
            throw new IllegalStateException("a record cannot be read", e);
        }
    }
}
