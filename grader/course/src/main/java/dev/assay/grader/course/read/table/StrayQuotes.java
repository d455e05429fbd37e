package dev.assay.grader.course.read.table;

import java.util.ArrayList;
import java.util.List;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Recognizes a row of valid CSV in which two unrelated quotation marks have turned several rows into one cell. Ditto
 * marks do that, and so do an unclosed comment and a later sign for inches.
 *
 * <p>In the row {@code ann,2,"Good}, a next line {@code bob,5,Margin of 1"} starts like the row itself, with an id and a
 * number. The line {@code Tests 3, 4, 7 fail"} does not, and it has spaces after its commas, which the row has not.
 */
final class StrayQuotes {
    private static final Pattern NUMBER = Pattern.compile("-?\\d+([.,]\\d+)?");
    private static final Pattern ID = Pattern.compile("[\\p{L}\\p{N}@+._-]+");

    private StrayQuotes() {}

    /** Whether a cell of this row of a CSV text probably contains further rows. */
    static boolean joinRows(CsvRow row, String csv, char separator) {
        for (int column = 0; column < row.size(); column++) {
            String cell = row.exactText(column);
            if (cell.indexOf('\n') < 0 && cell.indexOf('\r') < 0) {
                continue;
            }
            boolean isSpaced = csv.startsWith(separator + " ", csv.indexOf(separator, row.start()));
            Pattern between = Pattern.compile(Pattern.quote(String.valueOf(separator)) + (isSpaced ? "" : "(?! )"));
            if (isBetweenDittoMarks(cell, separator) || hasLineLikeItsRow(row, column, between)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Whether each mark around a cell of several lines was itself a whole cell. A comment may well start and end with
     * a line break, but hardly with a separator.
     */
    private static boolean isBetweenDittoMarks(String cell, char separator) {
        char first = (char) cell.chars().filter(c -> c != ' ').findFirst().orElseThrow();
        int end = cell.length() - 1;
        while (cell.charAt(end) == ' ') {
            end--;
        }
        char last = cell.charAt(end);
        IntPredicate endsCell = c -> c == separator || c == '\n' || c == '\r';
        return endsCell.test(first) && endsCell.test(last) && (first == separator || last == separator);
    }

    /** Whether the cell's first line completes the row, and a later line starts like that row. */
    private static boolean hasLineLikeItsRow(CsvRow row, int column, Pattern between) {
        List<List<String>> lines = row.exactText(column)
                .lines()
                .map(line -> List.of(between.split(line, -1)))
                .toList();
        List<String> first = new ArrayList<>(row.values().subList(0, column));
        first.addAll(lines.getFirst());
        int compared = Math.max(column, 2);
        return first.size() >= Math.max(compared, row.size())
                && lines.stream()
                        .skip(1)
                        .anyMatch(line -> line.size() >= compared && startAlike(first, line, compared));
    }

    /** Whether both start with an id or neither does, and they have numbers in the same columns, except for empty cells. */
    private static boolean startAlike(List<String> one, List<String> other, int columns) {
        return matchAlike(ID, one.getFirst(), other.getFirst())
                && IntStream.range(0, columns)
                        .filter(i -> !one.get(i).isBlank() && !other.get(i).isBlank())
                        .allMatch(i -> matchAlike(NUMBER, one.get(i), other.get(i)));
    }

    private static boolean matchAlike(Pattern pattern, String one, String other) {
        return pattern.matcher(one.strip()).matches()
                == pattern.matcher(other.strip()).matches();
    }
}
