package dev.assay.grader.questions.recording;

import java.io.ByteArrayOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.UUID;

/**
 * Takes snapshots of values for {@link CallProbe}, in the test process. A snapshot is a tag, a text, and named parts.
 * The grader reads it as a {@link Value}.
 */
final class ValueWriter {
    static final char NUMBER = 'n';
    static final char STRING = 's';
    static final char CONSTANT = 'c';
    static final char LITERAL = 'l';
    static final char LIST = 'L';
    static final char SET = 'S';
    static final char MAP = 'M';
    static final char OPTIONAL = 'O';
    static final char RECORD = 'R';
    static final char EXCEPTION = 'x';
    static final char ERROR = 'X';
    static final char OBJECT = 'o';
    static final char UNKNOWN = '?';

    private static final int MAX_ELEMENTS = 8;
    private static final int MAX_DEPTH = 6;
    private static final int MAX_BYTES = 2_000;
    private static final int MAX_CHARS = 80;
    private static final String METERED_LIBRARY = "dev.assay.lib.";

    private final ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private final DataOutputStream out = new DataOutputStream(bytes);
    private final Map<Class<?>, List<Object>> instances = new HashMap<>();
    private final Map<Class<?>, List<Field>> components = new HashMap<>();
    private final List<byte[]> snapshots = new ArrayList<>();
    private boolean isBusy;

    /** Whether a snapshot is being taken. Iterating over a collection can run the student's comparator. */
    boolean isBusy() {
        return isBusy;
    }

    /** Takes a snapshot. Without contents, a collection keeps only its class name, and only if its order matters. */
    void add(Object value, boolean withContents) {
        isBusy = true;
        try {
            bytes.reset();
            try {
                if (!withContents && value instanceof Record) {
                    head(RECORD, value.getClass().getName(), 0);
                } else if (!withContents && (value instanceof Collection || value instanceof Map) && isLibrary(value)) {
                    int size = value instanceof Map<?, ?> map ? map.size() : ((Collection<?>) value).size();
                    head(UNKNOWN, size > 1 ? value.getClass().getName() : "", 0);
                } else {
                    write(value, 0);
                }
            } catch (RuntimeException unreadable) {
                // For example, a view whose list has changed. The program itself may never look at it again.
                bytes.reset();
                head(UNKNOWN, "", 0);
            }
            snapshots.add(bytes.toByteArray());
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } finally {
            isBusy = false;
        }
    }

    /** Writes the number of snapshots since the last call, and then the snapshots. */
    void moveTo(DataOutputStream event) throws IOException {
        event.writeShort(snapshots.size());
        for (byte[] snapshot : snapshots) {
            event.write(snapshot);
        }
        snapshots.clear();
    }

    private void write(Object value, int depth) throws IOException {
        if (value == null || value instanceof Boolean) {
            head(LITERAL, String.valueOf(value), 0);
        } else if (value instanceof Enum<?> constant) {
            head(CONSTANT, constant.name(), 0);
        } else if (value instanceof Throwable) {
            head(value instanceof Error ? ERROR : EXCEPTION, value.getClass().getName(), 0);
        } else if (depth > MAX_DEPTH || bytes.size() > MAX_BYTES) {
            head(UNKNOWN, "", 0);
        } else if (value instanceof Record) {
            record(value, depth);
        } else if (value.getClass().isArray()) {
            List<Object> elements = new ArrayList<>();
            for (int i = 0; i < Math.min(Array.getLength(value), MAX_ELEMENTS + 1); i++) {
                elements.add(Array.get(value, i));
            }
            elements(LIST, elements, MAX_ELEMENTS, depth);
        } else if (!isLibrary(value) || !libraryValue(value, depth)) {
            String name = value.getClass().getName();
            int lambda = name.indexOf("$$Lambda"); // The rest of such a name differs from run to run.
            head(OBJECT, lambda < 0 ? name : name.substring(0, lambda + 2), 0);
            out.writeInt(lambda < 0 && !isLibrary(value) ? number(value) : 0);
        }
    }

    /** Returns false if the value is not of a type whose contents can be shown. */
    private boolean libraryValue(Object value, int depth) throws IOException {
        if (value instanceof Number) {
            text(NUMBER, value);
        } else if (value instanceof CharSequence || value instanceof Character) {
            text(STRING, value);
        } else if (value instanceof UUID || value.getClass().getName().startsWith("java.time.")) {
            text(LITERAL, value);
        } else if (value instanceof Optional<?> optional) {
            elements(OPTIONAL, optional.isEmpty() ? List.of() : List.of(optional.get()), 1, depth);
        } else if (value instanceof OptionalInt optional) {
            elements(OPTIONAL, optional.isEmpty() ? List.of() : List.of(optional.getAsInt()), 1, depth);
        } else if (value instanceof OptionalLong optional) {
            elements(OPTIONAL, optional.isEmpty() ? List.of() : List.of(optional.getAsLong()), 1, depth);
        } else if (value instanceof Map.Entry<?, ?> entry) {
            elements(MAP, pairs(List.of(entry)), 2, depth);
        } else if (value instanceof Map<?, ?> map) {
            elements(MAP, pairs(first(map.entrySet())), 2 * MAX_ELEMENTS, depth);
        } else if (value instanceof Collection<?> collection) {
            elements(value instanceof Set ? SET : LIST, first(collection), MAX_ELEMENTS, depth);
        } else {
            return false;
        }
        return true;
    }

    /** At most one element more than can be shown. */
    private static List<Object> first(Collection<?> collection) {
        List<Object> elements = new ArrayList<>();
        for (Object element : collection) {
            elements.add(element);
            if (elements.size() > MAX_ELEMENTS) {
                break;
            }
        }
        return elements;
    }

    private static List<Object> pairs(List<?> entries) {
        List<Object> pairs = new ArrayList<>();
        for (Object entry : entries) {
            pairs.add(((Map.Entry<?, ?>) entry).getKey());
            pairs.add(((Map.Entry<?, ?>) entry).getValue());
        }
        return pairs;
    }

    private void elements(char tag, List<?> elements, int max, int depth) throws IOException {
        if (elements.size() > max) {
            head(UNKNOWN, "", 0);
            return;
        }
        head(tag, "", elements.size());
        for (Object element : elements) {
            out.writeUTF("");
            write(element, depth + 1);
        }
    }

    private void record(Object value, int depth) throws IOException {
        List<Field> fields = components.get(value.getClass());
        if (fields == null) {
            fields = new ArrayList<>();
            for (Field field : value.getClass().getDeclaredFields()) {
                if (!Modifier.isStatic(field.getModifiers())
                        && field.getName().indexOf('$') < 0
                        && field.trySetAccessible()) {
                    fields.add(field);
                }
            }
            components.put(value.getClass(), fields);
        }
        head(RECORD, value.getClass().getName(), fields.size());
        for (Field field : fields) {
            out.writeUTF(field.getName());
            try {
                write(field.get(value), depth + 1);
            } catch (IllegalAccessException e) {
                throw new IllegalStateException("cannot read " + field, e);
            }
        }
    }

    private void text(char tag, Object value) throws IOException {
        String text = value.toString();
        head(text.length() > MAX_CHARS ? UNKNOWN : tag, text.length() > MAX_CHARS ? "" : text, 0);
    }

    private void head(char tag, String text, int parts) throws IOException {
        out.writeByte(tag);
        out.writeUTF(text);
        out.writeByte(parts);
    }

    /** A linear search is as fast as a hash table here, because all identity hash codes of a test process are equal. */
    @SuppressWarnings("ReferenceEquality")
    private int number(Object object) {
        instances.putIfAbsent(object.getClass(), new ArrayList<>());
        List<Object> known = instances.get(object.getClass());
        for (int i = known.size() - 1; i >= 0; i--) {
            if (known.get(i) == object) {
                return i;
            }
        }
        known.add(object);
        return known.size() - 1;
    }

    private static boolean isLibrary(Object value) {
        String name = value.getClass().getName();
        return name.startsWith("java.") || name.startsWith(METERED_LIBRARY);
    }
}
