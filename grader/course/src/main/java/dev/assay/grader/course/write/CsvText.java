package dev.assay.grader.course.write;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVPrinter;

/** Writes CSV. */
public final class CsvText {
    private CsvText() {}

    /** A table of text that Excel opens as UTF-8, and in which no spreadsheet takes a cell for a formula. */
    public static String forSpreadsheet(List<List<String>> rows) {
        return "\uFEFF"
                + of(rows.stream().map(row -> row.stream().map(CsvText::text).toList()));
    }

    /** A cell of text that no spreadsheet takes for a formula. */
    static String text(String cell) {
        return !cell.isEmpty() && "=+-@\t\r".indexOf(cell.charAt(0)) >= 0 ? "'" + cell : cell;
    }

    /** A table whose cells are written as they are, so that negative numbers stay numbers. */
    static String of(List<String> header, Stream<List<String>> rows) {
        return of(Stream.concat(Stream.of(header), rows));
    }

    private static String of(Stream<List<String>> rows) {
        StringBuilder text = new StringBuilder();
        try (CSVPrinter printer = new CSVPrinter(text, CSVFormat.DEFAULT)) {
            printer.printRecords(rows);
        } catch (IOException e) {
            throw new UncheckedIOException("memory cannot fail to be written", e);
        }
        return text.toString();
    }
}
