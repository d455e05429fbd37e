package dev.assay.simulator.text;

/** Keeps the start and the end of a growing text and counts the rest. The cost of an append is bounded, however long the text is. */
public final class TextTail {
    private final int maxChars;
    private final StringBuilder kept = new StringBuilder();
    private final int maxStartChars;
    private final StringBuilder start = new StringBuilder();
    private long cutChars;

    /** Creates an empty tail that keeps at most this many UTF-16 code units. */
    public TextTail(int maxChars) {
        this(maxChars, 0);
    }

    /** The same, but it also keeps up to {@code maxStartChars} of the text's start. */
    public TextTail(int maxChars, int maxStartChars) {
        this.maxStartChars = maxStartChars;
        this.maxChars = maxChars;
    }

    /**
     * The end of a text.
     *
     * @param cutChars how many characters came before it
     * @param beginning the first of those characters
     */
    public record Snapshot(String text, long cutChars, String beginning) {
        /** The empty text. */
        public static final Snapshot EMPTY = new Snapshot("", 0);

        /** The end of a text whose start was not kept. */
        public Snapshot(String text, long cutChars) {
            this(text, cutChars, "");
        }

        /** The last lines that fit both limits. A line is split only if nothing but blank lines would remain otherwise. */
        public Snapshot last(int maxLines, int maxChars) {
            int earliest = Math.max(0, text.length() - maxChars);
            int start = text.length();
            for (int lines = 0; lines < maxLines && start > 0; lines++) {
                int lineStart = text.lastIndexOf('\n', start - 2) + 1;
                if (lineStart < earliest) {
                    start = text.substring(start).isBlank() ? earliest : start;
                    break;
                }
                start = lineStart;
            }
            return new Snapshot(text.substring(start), cutChars + start, beginning);
        }
    }

    /** Appends a text. */
    public void append(String text) {
        boolean continuesStart = start.length() == cutChars + kept.length();
        if (continuesStart) {
            start.append(text, 0, Math.min(text.length(), maxStartChars - start.length()));
        }
        // The extra character tells whether the first line that fits is complete.
        int needed = maxChars + 1;
        if (text.length() > needed) {
            skip(text.length() - needed);
        }
        kept.append(text, Math.max(0, text.length() - needed), text.length());
        if (kept.length() > 2 * needed) {
            cutChars += kept.length() - needed;
            kept.delete(0, kept.length() - needed);
        }
    }

    /** Counts everything so far, and this many further characters, as cut. */
    public void skip(long chars) {
        cutChars += kept.length() + chars;
        kept.setLength(0);
    }

    /** Replaces the contents with an earlier snapshot. */
    public void reset(Snapshot earlier) {
        kept.setLength(0);
        kept.append(earlier.text());
        cutChars = earlier.cutChars();
        start.setLength(0);
        start.append(cutChars == 0 ? earlier.text() : earlier.beginning());
        start.setLength(Math.min(start.length(), maxStartChars));
    }

    /** The text so far, without its middle if it is too long. */
    public Snapshot snapshot() {
        Snapshot end = new Snapshot(kept.toString(), cutChars).last(Integer.MAX_VALUE, maxChars);
        return new Snapshot(
                end.text(), end.cutChars(), start.substring(0, (int) Math.min(start.length(), end.cutChars())));
    }
}
