package dev.assay.simulator.fuel.library;

import dev.assay.simulator.fuel.Fuel;

/** What {@link Texts} does for a {@code StringBuilder}, for a {@code StringBuffer}. */
@InPlaceOf("java/lang/StringBuffer")
public final class StringBuffers {
    private StringBuffers() {}

    public static StringBuffer append(StringBuffer text, Object value) {
        return text.append(Texts.valueOf(value));
    }

    public static StringBuffer append(StringBuffer text, CharSequence more) {
        return text.append(Texts.valueOf(more));
    }

    public static StringBuffer append(StringBuffer text, CharSequence more, int start, int end) {
        return text.append(Texts.append(new StringBuilder(), more, start, end).toString());
    }

    public static StringBuffer insert(StringBuffer text, int at, Object value) {
        return text.insert(at, Texts.valueOf(value));
    }

    public static StringBuffer insert(StringBuffer text, int at, CharSequence more) {
        return text.insert(at, Texts.valueOf(more));
    }

    public static StringBuffer repeat(StringBuffer text, int codePoint, int count) {
        Fuel.allocate(4L * Math.max(count, 0));
        return text.repeat(codePoint, count);
    }

    public static StringBuffer repeat(StringBuffer text, CharSequence part, int count) {
        return text.append(Texts.repeat(String.valueOf(part), count));
    }

    public static int indexOf(StringBuffer text, String part) {
        return Texts.indexOf(text.toString(), part, 0);
    }

    public static int indexOf(StringBuffer text, String part, int from) {
        return Texts.indexOf(text.toString(), part, from);
    }

    public static int lastIndexOf(StringBuffer text, String part) {
        return Texts.lastIndexOf(text.toString(), part);
    }

    public static int lastIndexOf(StringBuffer text, String part, int from) {
        return Texts.lastIndexOf(text.toString(), part, from);
    }

    public static void setLength(StringBuffer text, int length) {
        Fuel.allocate(2L * Math.max(length - text.length(), 0));
        text.setLength(length);
    }
}
