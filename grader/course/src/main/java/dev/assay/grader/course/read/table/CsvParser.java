package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.read.table.CsvRow.Cell;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses CSV (RFC 4180, with any separator). Filling in a gradebook without changing its other bytes needs the position
 * of each cell, which Commons CSV does not report.
 */
final class CsvParser {
    private static final char QUOTE = '"';

    private final Path place;
    private final String text;
    private final char separator;
    private int at;
    private int line = 1;

    private CsvParser(Path place, String text, int start, char separator) {
        this.place = place;
        this.text = text;
        at = start;
        this.separator = separator;
    }

    /**
     * The first rows of a text, including empty ones.
     *
     * @param place the file, for messages
     * @param start the index of the first row in the text
     * @throws UnusableDataException if quotation marks are unbalanced
     */
    static List<CsvRow> parse(Path place, String text, int start, char separator, int maxRows)
            throws UnusableDataException {
        return new CsvParser(place, text, start, separator).rows(maxRows);
    }

    private List<CsvRow> rows(int maxRows) throws UnusableDataException {
        List<CsvRow> rows = new ArrayList<>();
        while (at < text.length() && rows.size() < maxRows) {
            int first = line;
            List<Cell> cells = new ArrayList<>(List.of(cell()));
            while (at < text.length() && text.charAt(at) == separator) {
                at++;
                cells.add(cell());
            }
            rows.add(new CsvRow(rows.size() + 1, first, List.copyOf(cells)));
            endLine();
        }
        return rows;
    }

    private void endLine() {
        if (text.startsWith("\r\n", at)) {
            at += 2;
        } else if (at < text.length()) {
            at++;
        }
        line++;
    }

    private boolean isAtEnd() {
        return at == text.length() || text.charAt(at) == separator || "\r\n".indexOf(text.charAt(at)) >= 0;
    }

    private Cell cell() throws UnusableDataException {
        int start = at;
        while (!isAtEnd() && text.charAt(at) == ' ') {
            at++;
        }
        boolean isQuoted = !isAtEnd() && text.charAt(at) == QUOTE;
        String quoted = isQuoted ? quoted() : "";
        int rest = isQuoted ? at : start;
        while (!isAtEnd()) {
            at++;
        }
        if (isQuoted && !text.substring(rest, at).isBlank()) {
            throw unclosed(line);
        }
        return new Cell(quoted + text.substring(rest, at), start, at, isQuoted);
    }

    private String quoted() throws UnusableDataException {
        int first = line;
        StringBuilder value = new StringBuilder();
        for (at++; at < text.length(); at++) {
            char c = text.charAt(at);
            if (c == QUOTE && text.startsWith("\"\"", at)) {
                at++;
            } else if (c == QUOTE) {
                at++;
                return value.toString();
            } else if (c == '\n' || (c == '\r' && !text.startsWith("\r\n", at))) {
                line++;
            }
            value.append(c);
        }
        throw unclosed(first);
    }

    private UnusableDataException unclosed(int where) {
        return new UnusableDataException("%s, line %d: unbalanced quotation marks".formatted(place, where));
    }
}
