package dev.assay.kit.port;

/** Builds row ids that sort in the same order as the values that they encode. */
public final class Keys {
    private static final int DIGITS = 19;
    /** U+10FFFF, the last code point: it is no character and never will be one. */
    private static final String LAST = "\udbff\udfff";

    private Keys() {}

    /**
     * A number as 19 digits, so that the strings sort as numbers do.
     *
     * @throws IllegalArgumentException if it is negative
     */
    public static String number(long number) {
        if (number < 0) {
            throw new IllegalArgumentException("the number in a key must not be negative, but is " + number);
        }
        String digits = Long.toString(number);
        return "0".repeat(DIGITS - digits.length()) + digits;
    }

    /** The first id after this one. */
    public static String after(String id) {
        return id + "\u0001";
    }

    /**
     * The exclusive end of the range of all ids that begin with a prefix, for use in {@code scan(t, p, prefixEnd(p),
     * n)}. The prefix consists of ASCII letters, digits and punctuation. The empty prefix covers all ids:
     * {@code scan(t, "", prefixEnd(""), n)}.
     */
    public static String prefixEnd(String prefix) {
        if (prefix.isEmpty()) {
            return LAST;
        }
        int last = prefix.length() - 1;
        return prefix.substring(0, last) + (char) (prefix.charAt(last) + 1);
    }
}
