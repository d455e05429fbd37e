package dev.assay.grader.reports;

import dev.assay.exam.protocol.TestOutput;
import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Lays out what a test has printed. Long output keeps its start and its end, and a line says how much was cut. */
public final class OutputText {
    private static final int BRIEF_LINES = 10;
    private static final int BRIEF_CHARS = 1_000;

    /** The start gets one part in this many of the room. An error's message is often there, above its stack trace. */
    private static final int START_SHARE = 3;

    private OutputText() {}

    /** Ten lines, or fewer if they are long. */
    public static List<String> brief(TestOutput output) {
        return last(output, BRIEF_LINES, BRIEF_CHARS);
    }

    /** All lines that the grader has, with invisible characters spelled out. */
    public static List<String> all(TestOutput output) {
        return last(output, Integer.MAX_VALUE, Integer.MAX_VALUE);
    }

    /**
     * The end of the output, and its start if there is room for both.
     *
     * @param maxLines how many lines of output are kept, at least 1
     * @param maxChars how many characters are kept, at least 1; a line is split only if it alone is longer
     */
    static List<String> last(TestOutput output, int maxLines, int maxChars) {
        // Blank lines at the end must not push out the text.
        String text = output.text().isBlank() ? output.text() : output.text().stripTrailing();
        List<String> lines = lines(text);
        boolean isWhole = output.cutChars() == 0;
        if (isWhole
                && lines.size() <= maxLines
                && lines.stream().mapToLong(String::length).sum() <= maxChars) {
            return lines;
        }
        List<String> start = first(
                isWhole ? lines.subList(0, lines.size() - 1) : lines(output.beginning()),
                maxLines / START_SHARE,
                maxChars / START_SHARE);
        int startChars = start.stream().mapToInt(String::length).sum();
        List<String> shown = new ArrayList<>(start);
        shown.addAll(end(
                lines.subList(isWhole ? start.size() : 0, lines.size()),
                isWhole ? 0 : Math.max(0, output.cutChars() - startChars - start.size()),
                maxLines - start.size(),
                maxChars - startChars));
        return shown;
    }

    private static List<String> lines(String text) {
        return PrintableText.lines(text, Integer.MAX_VALUE).lines().toList();
    }

    /** The first lines that fit both limits. A line is split only if it alone is longer. */
    private static List<String> first(List<String> lines, int maxLines, int maxChars) {
        List<String> kept = new ArrayList<>();
        int room = maxChars;
        for (String line : lines.subList(0, Math.min(lines.size(), maxLines))) {
            if (line.length() > room) {
                return kept.isEmpty()
                        ? List.of(line.substring(0, line.offsetByCodePoints(room + 1, -1)) + "...")
                        : kept;
            }
            kept.add(line);
            room -= line.length();
        }
        return kept;
    }

    /** The last lines that fit both limits, after a line that counts the others and {@code cutChars} more characters. */
    private static List<String> end(List<String> lines, long cutChars, int maxLines, int maxChars) {
        List<String> kept = new ArrayList<>();
        int room = maxChars;
        for (String line : lines.reversed()) {
            if (kept.size() == maxLines || line.length() > room) {
                break;
            }
            kept.addFirst(line);
            room -= line.length();
        }
        if (kept.isEmpty() && !lines.isEmpty()) {
            String line = lines.getLast();
            kept.add("..." + line.substring(line.offsetByCodePoints(line.length() - maxChars - 1, 1)));
        }
        int hiddenLines = lines.size() - kept.size();
        if (cutChars > 0) {
            long hiddenChars = lines.stream()
                    .limit(hiddenLines)
                    .mapToLong(line -> line.length() + 1L)
                    .sum();
            kept.addFirst(cut(cutChars + hiddenChars, "character"));
        } else if (hiddenLines > 0) {
            kept.addFirst(cut(hiddenLines, "line"));
        }
        return kept;
    }

    private static String cut(long count, String unit) {
        return String.format(Locale.ROOT, "... (%,d earlier %s%s cut)", count, unit, count == 1 ? "" : "s");
    }
}
