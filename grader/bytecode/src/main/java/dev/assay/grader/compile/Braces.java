package dev.assay.grader.compile;

import java.util.ArrayDeque;
import java.util.Deque;

/**
 * Finds the brace that is missing or one too many, by the indentation of its line. The compiler can only say where it
 * noticed, which may be hundreds of lines further down.
 */
final class Braces {
    private Braces() {}

    /** An opening brace: its line, and how far that line and the statement that it belongs to are indented. */
    private record Open(int line, int lineIndent, int statementIndent) {}

    /**
     * What is wrong with the braces of a source.
     *
     * @return a sentence that names a line; empty if every brace stands where its partner lets one expect it
     */
    static String flaw(String text) {
        Deque<Open> open = new ArrayDeque<>();
        int line = 1;
        int lineStart = 0;
        int statementIndent = -1;
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c == '\n') {
                line++;
                lineStart = i + 1;
                continue;
            }
            if (Character.isWhitespace(c)) {
                continue;
            }
            int end = Nesting.endOfTextAt(text, i);
            if (end > i) {
                for (; i < end; i++) {
                    if (text.charAt(i) == '\n') {
                        line++;
                        lineStart = i + 1;
                    }
                }
                continue;
            }
            int indent = indent(text, lineStart);
            if (c == '}') {
                boolean isFirst = text.substring(lineStart, i).isBlank();
                if (open.isEmpty()) {
                    return "the } in line %d has no matching {".formatted(line);
                }
                Open partner = open.pop();
                if (isFirst && indent != partner.lineIndent() && indent != partner.statementIndent()) {
                    return indent > partner.statementIndent()
                            ? "the } in line %d seems to have no matching {".formatted(line)
                            : "the { in line %d seems to have no matching }".formatted(partner.line());
                }
                statementIndent = -1;
            } else {
                statementIndent = statementIndent < 0 ? indent : statementIndent;
                if (c == '{') {
                    open.push(new Open(line, indent, statementIndent));
                }
                if (c == '{' || c == ';') {
                    statementIndent = -1;
                }
            }
        }
        return open.isEmpty() ? "" : "the { in line %d has no matching }".formatted(open.peek().line());
    }

    private static int indent(String text, int lineStart) {
        int columns = 0;
        for (int i = lineStart; i < text.length(); i++) {
            switch (text.charAt(i)) {
                case ' ' -> columns++;
                case '\t' -> columns += 4 - columns % 4;
                default -> {
                    return columns;
                }
            }
        }
        return columns;
    }
}
