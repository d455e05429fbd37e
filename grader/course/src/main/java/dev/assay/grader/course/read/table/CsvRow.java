package dev.assay.grader.course.read.table;

import java.util.ArrayList;
import java.util.List;

/**
 * A row of a CSV file.
 *
 * @param number the number that a spreadsheet shows beside it, from 1
 * @param line the line of the file on which it begins, from 1
 */
public record CsvRow(long number, int line, List<Cell> cells) {
    /**
     * A cell.
     *
     * @param value its text without quotes
     * @param start the index of its first character in the file's text, including quotes
     * @param end the index after its last character
     */
    public record Cell(String value, int start, int end, boolean isQuoted) {}

    /** The number of cells. */
    public int size() {
        return cells.size();
    }

    /** The text of all cells. */
    public List<String> values() {
        return cells.stream().map(Cell::value).toList();
    }

    CsvRow withoutPrefix(String prefix, List<Integer> columns) {
        List<Cell> changed = new ArrayList<>(cells);
        columns.stream().filter(column -> text(column).startsWith(prefix)).forEach(column -> {
            Cell cell = cells.get(column);
            changed.set(column, new Cell(text(column).substring(prefix.length()), cell.start, cell.end, cell.isQuoted));
        });
        return new CsvRow(number, line, List.copyOf(changed));
    }

    /** Like {@link #exactText}, without surrounding white space. */
    public String text(int column) {
        return exactText(column).strip();
    }

    /** The text in a column, counted from 0; empty if the row has no such column. */
    public String exactText(int column) {
        return column < 0 || column >= cells.size() ? "" : cells.get(column).value();
    }
}
