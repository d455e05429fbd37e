package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Lines of a student's source, and what a change makes of them.
 *
 * @param path the source's path
 * @param lines the lines in their order
 */
public record CodeExcerpt(String path, List<Line> lines) {
    private static final int LINES_BEFORE = 3;
    private static final int LINES_AFTER = 2;
    private static final int MOST_CHARS = 140;
    private static final Pattern TYPE = Pattern.compile(".*\\b(class|record|interface|enum)\\s+\\p{Lu}.*");
    /** A type or a modifier, then a name and its bracket. */
    private static final Pattern METHOD = Pattern.compile("[^=(}]*[\\w>\\]] (\\w+)\\(");

    /** What becomes of a line. */
    public enum Mark {
        /** It stays as it is. */
        KEPT(" "),
        /** It is taken away. */
        REMOVED("-"),
        /** It is new. */
        ADDED("+"),
        /** Lines that are not shown. */
        GAP(" ");

        private final String sign;

        Mark(String sign) {
            this.sign = sign;
        }

        /** As people know it from differences between versions. */
        public String sign() {
            return sign;
        }
    }

    /**
     * A line.
     *
     * @param number its number in the student's source, from 1; 0 if it does not stand there
     */
    public record Line(int number, Mark mark, String text) {}

    /** Copies the list. */
    public CodeExcerpt {
        lines = List.copyOf(lines);
    }

    /**
     * What a change does to a source, with the lines around it and the head of the method that it is in. Lines of the
     * changed text that stay as they are count as lines around it.
     *
     * @param before the lines of the source, without comments
     * @param after those of the changed source
     */
    static CodeExcerpt of(Mutant change, List<String> before, List<String> after) {
        int first = change.line() - 1;
        int end = lastLine(change);
        List<String> added = after.subList(first, end + after.size() - before.size()).stream()
                .filter(line -> !line.isBlank())
                .collect(Collectors.toCollection(ArrayList::new));
        if (change.kind() != Mutant.Kind.NEIGHBOURS_SWAPPED) {
            for (; first + 1 < end && !added.isEmpty() && added.getFirst().equals(before.get(first)); first++) {
                added.removeFirst();
            }
            for (; first + 1 < end && !added.isEmpty() && added.getLast().equals(before.get(end - 1)); end--) {
                added.removeLast();
            }
        }
        List<Line> lines = new ArrayList<>();
        int from = Math.max(0, first - LINES_BEFORE);
        int head = head(before, first);
        if (head >= 0 && head < from) {
            lines.add(new Line(head + 1, Mark.KEPT, cut(before.get(head))));
            if (head + 1 < from) {
                lines.add(new Line(0, Mark.GAP, "..."));
            }
        } else if (head >= 0) {
            from = head;
        }
        add(lines, before, from, first, Mark.KEPT);
        add(lines, before, first, end, Mark.REMOVED);
        added.forEach(line -> lines.add(new Line(0, Mark.ADDED, cut(line))));
        add(lines, before, end, Math.min(before.size(), end + LINES_AFTER), Mark.KEPT);
        return new CodeExcerpt(change.file(), lines);
    }

    /** The name of the method that a change is in, if the indentation of these lines, without comments, tells. */
    static Optional<String> method(Mutant change, List<String> lines) {
        int head = head(lines, change.line() - 1);
        Matcher declaration = METHOD.matcher(head < 0 ? "" : lines.get(head));
        return declaration.lookingAt() ? Optional.of(declaration.group(1)) : Optional.empty();
    }

    /** The last line that a change touches, counted from 1. */
    static int lastLine(Mutant change) {
        return change.line() + (int) change.before().chars().filter(c -> c == '\n').count();
    }

    private static void add(List<Line> to, List<String> source, int from, int end, Mark mark) {
        for (int i = from; i < end; i++) {
            if (mark != Mark.KEPT || !source.get(i).isBlank()) {
                to.add(new Line(i + 1, mark, cut(source.get(i))));
            }
        }
    }

    /** The line in which the method around a line begins, as its indentation tells; -1 if it does not. */
    private static int head(List<String> source, int line) {
        int indent = indent(source.get(line));
        int head = -1;
        for (int i = line - 1; i >= 0 && indent > 0; i--) {
            String text = source.get(i);
            if (!text.isBlank() && indent(text) < indent && opensBlock(text)) {
                if (TYPE.matcher(text).matches()) {
                    return head;
                }
                indent = indent(text);
                head = i;
            }
        }
        return head;
    }

    /** The brace of a method may stand some lines further down, after its parameters. */
    private static boolean opensBlock(String line) {
        return line.stripTrailing().endsWith("{") || METHOD.matcher(line).lookingAt();
    }

    private static int indent(String line) {
        return line.replace("\t", "    ").length() - line.replace("\t", "    ").stripLeading().length();
    }

    private static String cut(String line) {
        String spread = line.replace("\t", "    ").stripTrailing();
        return spread.length() <= MOST_CHARS ? spread : spread.substring(0, MOST_CHARS) + " ...";
    }

    /** The source, and the first line of it that changes: {@code raft/RaftServer.java, line 74}. */
    public String place() {
        return lines.stream()
                .filter(line -> line.mark() == Mark.REMOVED)
                .findFirst()
                .map(line -> "%s, line %d".formatted(path, line.number()))
                .orElse(path);
    }

    /** The lines as text: number, sign, line. */
    public String text() {
        int width = lines.stream().mapToInt(line -> Integer.toString(line.number()).length()).max().orElse(1);
        return lines.stream()
                .map(line -> "%s %s %s".formatted(
                                " ".repeat(width - number(line).length()) + number(line), line.mark().sign(), line.text())
                        .stripTrailing())
                .collect(Collectors.joining("\n"));
    }

    private static String number(Line line) {
        return line.number() == 0 ? "" : Integer.toString(line.number());
    }
}
