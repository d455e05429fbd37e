package dev.assay.simulator.fuel;

/**
 * What unmetered JDK methods cost inside an efficiency assertion, where the worst case that {@link Bulk} charges would
 * make linear code look quadratic. Rewritten code calls these methods after the JDK method of the same name has returned.
 *
 * <p>A method takes the call's result if that is an {@code int} or a {@code String}, then the receiver and as many of the
 * arguments as it needs. Texts are declared as {@code CharSequence}, and other references as {@code Object}.
 */
@SuppressWarnings("ReferenceEquality")
public final class ActualCosts {
    /** Whether these costs apply. */
    public static boolean isOn;

    private static final int NUMBER_CHARACTERS = 24;

    private ActualCosts() {}

    /** Methods that are charged before the call, because one call can cost far more than the size of its arguments. */
    public static final class Before {
        private Before() {}

        public static void indexOf(CharSequence text, CharSequence part) {
            indexOf(text, part, 0);
        }

        public static void indexOf(CharSequence text, CharSequence part, int from) {
            indexOf(text, part, from, Integer.MAX_VALUE);
        }

        public static void indexOf(CharSequence text, CharSequence part, int from, int end) {
            if (text != null && part != null) {
                int last = Math.clamp(end, 0, text.length()) - part.length();
                int at = Math.max(from, 0);
                while (at <= last && !chargeMatch(text, at, part)) {
                    at++;
                }
            }
        }

        public static void lastIndexOf(CharSequence text, CharSequence part) {
            lastIndexOf(text, part, Integer.MAX_VALUE);
        }

        public static void lastIndexOf(CharSequence text, CharSequence part, int from) {
            if (text != null && part != null) {
                int at = Math.min(from, text.length() - part.length());
                while (at >= 0 && !chargeMatch(text, at, part)) {
                    at--;
                }
            }
        }

        public static void ensureCapacity(CharSequence text, int wanted) {
            if (text instanceof StringBuilder builder
                    ? wanted > builder.capacity()
                    : text instanceof StringBuffer buffer && wanted > buffer.capacity()) {
                Bulk.room(wanted);
            }
        }
    }

    // Searches for a character

    public static void indexOf(int found, CharSequence text, int character) {
        indexOf(found, text, character, 0);
    }

    public static void indexOf(int found, CharSequence text, int character, int from) {
        indexOf(found, text, character, from, text.length());
    }

    public static void indexOf(int found, CharSequence text, int character, int from, int end) {
        Bulk.of((found < 0 ? end : found) - Math.max(from, 0));
    }

    public static void lastIndexOf(int found, CharSequence text, int character) {
        lastIndexOf(found, text, character, text.length());
    }

    public static void lastIndexOf(int found, CharSequence text, int character, int from) {
        Bulk.of(Math.min(from, text.length()) - found);
    }

    // Comparisons, which end at the first difference

    public static void equals(CharSequence text, Object other) {
        if (text instanceof String && other instanceof String string) {
            contentEquals(text, string);
        }
    }

    public static void contentEquals(CharSequence text, CharSequence other) {
        if (text != other && text.length() == other.length()) {
            chargeMatch(text, 0, other);
        }
    }

    public static void equalsIgnoreCase(CharSequence text, CharSequence other) {
        if (text != other && other != null && text.length() == other.length()) {
            regionMatches(text, true, 0, other, 0, other.length());
        }
    }

    public static void compareTo(int order, CharSequence text, CharSequence other) {
        chargeMatch(text, 0, other);
    }

    public static void compareToIgnoreCase(int order, CharSequence text, CharSequence other) {
        regionMatches(text, true, 0, other, 0, other.length());
    }

    public static void startsWith(CharSequence text, CharSequence part) {
        chargeMatch(text, 0, part);
    }

    public static void startsWith(CharSequence text, CharSequence part, int at) {
        chargeMatch(text, at, part);
    }

    public static void endsWith(CharSequence text, CharSequence part) {
        chargeMatch(text, text.length() - part.length(), part);
    }

    public static void regionMatches(CharSequence text, int at, CharSequence other, int from, int length) {
        chargePrefix(text, false, at, other, from, length);
    }

    public static void regionMatches(
            CharSequence text, boolean ignoresCase, int at, CharSequence other, int from, int length) {
        chargePrefix(text, ignoresCase, at, other, from, length);
    }

    public static void isBlank(CharSequence text) {
        for (int at = 0; at < text.length() && Character.isWhitespace(text.charAt(at)); at++) {
            Fuel.tick();
        }
    }

    private static boolean chargeMatch(CharSequence text, int at, CharSequence part) {
        return chargePrefix(text, false, at, part, 0, part == null ? 0 : part.length());
    }

    /** Charges for the common prefix of two regions, and returns whether it has the whole length. */
    private static boolean chargePrefix(
            CharSequence text, boolean ignoresCase, int at, CharSequence other, int from, int length) {
        int limit = (at < 0 || from < 0 || other == null)
                ? 0
                : Math.min(length, Math.min(text.length() - at, other.length() - from));
        int same = 0;
        while (same < limit && areAlike(text.charAt(at + same), other.charAt(from + same), ignoresCase)) {
            same++;
        }
        Fuel.charge(same + 1);
        return same == length;
    }

    /** The case of a supplementary letter does not show in one of its halves, so these count as alike. */
    private static boolean areAlike(char one, char other, boolean ignoresCase) {
        return one == other
                || (ignoresCase
                        && (Character.isSurrogate(one)
                                || Character.toLowerCase(Character.toUpperCase(one))
                                        == Character.toLowerCase(Character.toUpperCase(other))));
    }

    // Methods that return a string itself if there is nothing to remove

    public static void toString(String result, CharSequence text) {
        substring(result, text);
    }

    public static void substring(String result, CharSequence text) {
        if (result != text) {
            Bulk.made(result);
        }
    }

    public static void trim(String result, CharSequence text) {
        Bulk.of(text.length() - result.length());
        substring(result, text);
    }

    public static void strip(String result, CharSequence text) {
        trim(result, text);
    }

    public static void stripLeading(String result, CharSequence text) {
        trim(result, text);
    }

    public static void stripTrailing(String result, CharSequence text) {
        trim(result, text);
    }

    // Changes to a builder, which move what follows them

    public static void append(CharSequence text, CharSequence more, int start, int end) {
        chargeGrowth(end - start);
    }

    public static void append(CharSequence text, Object more, int start, int length) {
        chargeGrowth(length);
    }

    public static void insert(CharSequence text, int at) {
        chargeInsertion(text, at, NUMBER_CHARACTERS);
    }

    public static void insert(CharSequence text, int at, char more) {
        chargeInsertion(text, at, 1);
    }

    public static void insert(CharSequence text, int at, CharSequence more) {
        chargeInsertion(text, at, (more == null ? "null" : more).length());
    }

    public static void insert(CharSequence text, int at, Object more) {
        chargeInsertion(text, at, more instanceof char[] array ? array.length : text.length());
    }

    public static void insert(CharSequence text, int at, CharSequence more, int start, int end) {
        chargeInsertion(text, at, end - start);
    }

    public static void insert(CharSequence text, int at, Object more, int start, int length) {
        chargeInsertion(text, at, length);
    }

    public static void replace(CharSequence text, int start, int end, CharSequence more) {
        chargeInsertion(text, end - start == more.length() ? text.length() : start, more.length());
    }

    public static void delete(CharSequence text, int start, int end) {
        Bulk.of(start == end ? 0 : text.length() - start);
    }

    public static void deleteCharAt(CharSequence text, int at) {
        Bulk.of(text.length() - at);
    }

    /** The substitute that makes this call has charged for any growth. */
    public static void setLength(CharSequence text) {}

    /** The substitute that makes this call has charged for the new characters. */
    public static void repeat(CharSequence text) {}

    private static void chargeInsertion(CharSequence text, int at, int length) {
        chargeGrowth(length);
        Bulk.of(text.length() - at);
    }

    private static void chargeGrowth(int length) {
        Fuel.allocate(Bulk.GROWTH * (long) length);
    }

    // Ranges of texts and arrays

    public static void valueOf(String result, Object array, int start, int length) {
        Bulk.made(result);
    }

    public static void copyValueOf(String result, Object array, int start, int length) {
        Bulk.made(result);
    }

    public static void codePointAt(int result, CharSequence text) {}

    public static void codePointAt(int result, Object array) {}

    public static void codePointBefore(int result, CharSequence text) {}

    public static void codePointBefore(int result, Object array) {}

    public static void toChars(int result, int codePoint, Object array) {}

    public static void codePointCount(int count, CharSequence text) {
        Fuel.charge(count);
    }

    public static void codePointCount(int count, Object array) {
        Fuel.charge(count);
    }

    public static void offsetByCodePoints(int result, CharSequence text, int from) {
        Fuel.charge(Math.abs(result - from));
    }

    public static void parseInt(int result, CharSequence text, int start, int end) {
        Fuel.charge(end - start);
    }

    public static void parseLong(CharSequence text, int start, int end) {
        Fuel.charge(end - start);
    }

    public static void mismatch(int found, Object one, Object other, int length) {
        Bulk.of(found < 0 ? length : found);
    }

    public static void mismatch(int found, Object one, int start, Object other, int from, int length) {
        Bulk.of(found < 0 ? length : found);
    }

    public static void read(int count, Object stream, Object array) {
        Bulk.of(count);
    }

    public static void write(Object stream, Object array, int start, int length) {
        Bulk.of(length);
    }

    public static void update(Object digest, Object array, int start, int length) {
        Bulk.of(length);
    }

    public static void get(Object buffer, Object array, int start, int length) {
        Bulk.of(length);
    }

    public static void put(Object buffer, Object array, int start, int length) {
        Bulk.of(length);
    }

    public static void wrap(Object array) {}
}
