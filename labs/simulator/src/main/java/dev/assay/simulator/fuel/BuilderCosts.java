package dev.assay.simulator.fuel;

/**
 * What the methods of {@code StringBuilder} and {@code StringBuffer} cost, besides those in {@link TextCosts}. Each added
 * character pays for its share of the room that the builder outgrows, and an edit also pays for moving what follows it.
 */
public final class BuilderCosts {
    /** No primitive value has more characters. */
    private static final int PRIMITIVE = 24;

    private BuilderCosts() {}

    public static void create(int capacity) {
        Fuel.array(capacity, Bulk.CHARACTER_BYTES);
    }

    public static void create(CharSequence text) {
        grow(Bulk.length(text));
    }

    public static void capacity(CharSequence text) {}

    public static void setCharAt(CharSequence text) {}

    public static void ensureCapacity(CharSequence text, int wanted) {
        if (wanted > capacityOf(text)) {
            create(wanted);
        }
    }

    public static void trimToSize(CharSequence text) {
        if (Bulk.length(text) < capacityOf(text)) {
            create(text.length());
        }
    }

    private static int capacityOf(CharSequence text) {
        return text instanceof StringBuilder builder
                ? builder.capacity()
                : text instanceof StringBuffer buffer ? buffer.capacity() : 0;
    }

    public static void setLength(CharSequence text, int length) {
        Fuel.allocate(Bulk.CHARACTER_BYTES * Math.max((long) length - Bulk.length(text), 0));
    }

    public static void append(CharSequence text) {
        grow(PRIMITIVE);
    }

    /** Its flat price covers the character, because a call of this method would double the time that it takes. */
    public static void append(CharSequence text, char more) {}

    public static void append(CharSequence text, int number) {
        append(text, (long) number);
    }

    public static void append(CharSequence text, long number) {
        grow(1 + (Long.SIZE - Long.numberOfLeadingZeros(Math.abs(number))) / 3);
    }

    public static void append(CharSequence text, CharSequence more) {
        grow(more == null ? "null".length() : more.length());
    }

    public static void append(CharSequence text, CharSequence more, int start, int end) {
        grow(Math.min(end - start, Bulk.length(more) + "null".length()));
    }

    public static void append(CharSequence text, Object array) {
        append(text, array, 0, Integer.MAX_VALUE);
    }

    public static void append(CharSequence text, Object array, int start, int length) {
        grow(Bulk.within(array, length));
    }

    public static void appendCodePoint(CharSequence text) {
        grow(2);
    }

    public static void repeat(CharSequence text, int codePoint, int count) {
        grow(count);
    }

    public static void repeat(CharSequence text, CharSequence part, int count) {
        grow((long) (part == null ? "null" : part).length() * count);
    }

    public static void insert(CharSequence text, int at) {
        append(text);
        move(text, at);
    }

    public static void insert(CharSequence text, int at, char more) {
        grow(1);
        move(text, at);
    }

    public static void insert(CharSequence text, int at, CharSequence more) {
        append(text, more);
        move(text, at);
    }

    public static void insert(CharSequence text, int at, CharSequence more, int start, int end) {
        append(text, more, start, end);
        move(text, at);
    }

    public static void insert(CharSequence text, int at, Object array) {
        insert(text, at, array, 0, Integer.MAX_VALUE);
    }

    public static void insert(CharSequence text, int at, Object array, int start, int length) {
        append(text, array, start, length);
        move(text, at);
    }

    public static void replace(CharSequence text, int start, int end, CharSequence more) {
        insert(text, end - start == Bulk.length(more) ? Integer.MAX_VALUE : end, more);
    }

    public static void delete(CharSequence text, int start, int end) {
        move(text, start == end ? Integer.MAX_VALUE : end);
    }

    public static void deleteCharAt(CharSequence text, int at) {
        move(text, at);
    }

    private static void grow(long characters) {
        Fuel.allocate(Bulk.GROWTH * Math.clamp(characters, 0L, 1L << 40));
    }

    private static void move(CharSequence text, int from) {
        Bulk.of(Bulk.length(text) - Math.max(from, 0));
    }
}
