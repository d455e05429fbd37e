package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.commons.csv.CSVFormat;

/**
 * A table in a platform's file, whose cells can be replaced. The encoding, the separator, the line ends and all unchanged
 * rows stay as they are. A sheet of a workbook comes back as CSV in UTF-8.
 */
public final class EditableTable {
    private static final Pattern LINE_END = Pattern.compile("\\r\\n?|\\n|\\z");

    private final TextFile file;
    private final char separator;
    private final List<CsvRow> rows;
    private final Map<CsvRow, List<String>> changed = new TreeMap<>(Comparator.comparingInt(CsvRow::start));
    private final Set<Integer> written = new HashSet<>();

    private EditableTable(DelimitedTable table) {
        file = table.text().file();
        separator = table.text().separator();
        rows = table.rows();
    }

    /**
     * Reads a table.
     *
     * @param isHeader recognizes the header
     * @return the table from its header on; empty if there is no such header
     * @throws UnusableDataException if it is no table, or several sheets fit
     */
    public static Optional<EditableTable> read(Path place, Predicate<CsvRow> isHeader)
            throws IOException, UnusableDataException {
        return DelimitedTable.read(place).fromHeader(table -> isHeader.test(table.rows().getFirst())).map(EditableTable::new);
    }

    public CsvRow header() {
        return rows.getFirst();
    }

    /** All rows below the header that are not empty. */
    public List<CsvRow> body() {
        return rows.subList(1, rows.size());
    }

    public char separator() {
        return separator;
    }

    /** Writes another text into a cell; a row that is too short gets the cells that it lacks. */
    public void replace(CsvRow row, int column, String text) {
        List<String> cells = changed.computeIfAbsent(row, _ -> new ArrayList<>(row.values()));
        cells.addAll(Collections.nCopies(Math.max(0, column + 1 - cells.size()), ""));
        cells.set(column, text);
        written.add(column);
    }

    /** Whether a cell of this column has been replaced, even by the same text. */
    public boolean isWritten(int column) {
        return written.contains(column);
    }

    /** The file with what was replaced. */
    public byte[] bytes() {
        return bytes(_ -> true);
    }

    /** The same with only some columns, which are counted from 0. */
    public byte[] bytes(IntPredicate isKept) {
        CSVFormat format = CSVFormat.DEFAULT.builder().setDelimiter(separator).get();
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (CsvRow row : rows) {
            List<String> cells = changed.getOrDefault(row, row.values());
            List<String> kept = IntStream.range(0, cells.size()).filter(isKept).mapToObj(cells::get).toList();
            if (!kept.equals(row.values())) {
                text.append(file.text(), copied, row.start()).append(format.format(kept.toArray()));
                copied = end(row);
            }
        }
        return file.encode(text.append(file.text(), copied, file.text().length()).toString());
    }

    /** A row ends at the first line end that is not in one of its cells. */
    private int end(CsvRow row) {
        long inCells = LINE_END.matcher(String.join(",", row.values())).results().count() - 1;
        return LINE_END.matcher(file.text()).region(row.start(), file.text().length()).results()
                .skip(inCells).findFirst().orElseThrow().start();
    }
}
