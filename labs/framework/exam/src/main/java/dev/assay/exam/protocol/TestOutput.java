package dev.assay.exam.protocol;

/**
 * What one run of a test has printed on standard output and standard error.
 *
 * @param text the end of it
 * @param cutChars how many characters came before that, at least 0
 * @param beginning the first of those characters
 */
public record TestOutput(String text, long cutChars, String beginning) {
    /** The longest text that a frame carries, in UTF-16 code units. */
    public static final int MAX_CHARS = 8_000;

    /** Nothing was printed. */
    public static final TestOutput NONE = new TestOutput("", 0);

    /** Output whose start was not kept, or is part of {@code text}. */
    public TestOutput(String text, long cutChars) {
        this(text, cutChars, "");
    }

    /** Whether nothing was printed. */
    public boolean isEmpty() {
        return text.isEmpty() && cutChars == 0;
    }
}
