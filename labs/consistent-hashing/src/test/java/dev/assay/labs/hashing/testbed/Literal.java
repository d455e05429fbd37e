package dev.assay.labs.hashing.testbed;

/** Writes a key or a label into a message, with the same escapes as the calls that a report lists. */
public final class Literal {
    private Literal() {}

    /** The text in quotes and on one line, or {@code null} without quotes. */
    public static String of(String text) {
        if (text == null) {
            return "null";
        }
        String escaped = text.replace("\\", "\\\\")
                .replace("\"", "\\\"")
                .replace("\n", "\\n")
                .replace("\r", "\\r")
                .replace("\t", "\\t");
        return '"' + escaped + '"';
    }
}
