package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.read.table.CsvRow.Cell;
import dev.assay.grader.lab.TextFile;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * A table in somebody else's file, of which cells can be replaced while every other byte stays as it is: encoding,
 * separators, quotes, line ends, and what stands above the header. A sheet of a workbook comes back as CSV in UTF-8.
 */
public final class EditableTable {
    private static final char QUOTE = '"';

    private final Encoded file;
    private final char separator;
    private final List<CsvRow> rows;
    private final Map<Integer, Replacement> replacements = new TreeMap<>();
    private final Map<CsvRow, SortedMap<Integer, String>> added = new HashMap<>();

    private EditableTable(Encoded file, DelimitedTable table) {
        this.file = file;
        separator = table.text().separator();
        rows = table.rows();
    }

    private record Replacement(int end, String text) {}

    /**
     * Reads a table.
     *
     * @param isHeader recognizes the header
     * @return the table from its header on; empty if there is no such header
     * @throws UnusableDataException if it is no table, or several sheets fit
     */
    public static Optional<EditableTable> read(Path place, Predicate<CsvRow> isHeader)
            throws IOException, UnusableDataException {
        TableFile source = TableFile.of(place);
        Predicate<DelimitedTable> isHeaded = table -> isHeader.test(table.rows().getFirst());
        if (source.exists() && source.isWorkbook()) {
            return DelimitedTable.read(place).fromHeader(isHeaded).map(table ->
                    new EditableTable(new Encoded(table.text().csv(), StandardCharsets.UTF_8, Encoded.NONE), table));
        }
        Encoded file = Encoded.of(source.bytes());
        return DelimitedTable.parse(place, file.text(), false).fromHeader(isHeaded)
                .map(table -> new EditableTable(file, table));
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
        boolean needsQuotes = text.indexOf(separator) >= 0 || text.chars().anyMatch(c -> "\"\r\n".indexOf(c) >= 0);
        String quoted = QUOTE + text.replace("\"", "\"\"") + QUOTE;
        if (column < row.cells().size()) {
            Cell cell = row.cells().get(column);
            replacements.put(cell.start(), new Replacement(cell.end(), needsQuotes || cell.isQuoted() ? quoted : text));
        } else {
            added.computeIfAbsent(row, unused -> new TreeMap<>()).put(column, needsQuotes ? quoted : text);
        }
    }

    /** The file with what was replaced. */
    public byte[] bytes() {
        StringBuilder text = new StringBuilder();
        Map<Integer, Replacement> all = new TreeMap<>(replacements);
        added.forEach((row, cells) -> {
            int end = row.cells().getLast().end();
            String more = IntStream.rangeClosed(row.cells().size(), cells.lastKey())
                    .mapToObj(column -> separator + cells.getOrDefault(column, ""))
                    .collect(Collectors.joining());
            // An empty last cell begins where the row ends.
            all.merge(end, new Replacement(end, more), (last, rest) -> new Replacement(end, last.text() + rest.text()));
        });
        int copied = 0;
        for (Map.Entry<Integer, Replacement> one : all.entrySet()) {
            text.append(file.text(), copied, one.getKey()).append(one.getValue().text());
            copied = one.getValue().end();
        }
        return file.encode(text.append(file.text(), copied, file.text().length()).toString());
    }

    /**
     * A text, and how its file has it.
     *
     * @param mark the byte order mark; empty if there is none
     */
    private record Encoded(String text, Charset charset, byte[] mark) {
        private static final byte[] NONE = {};

        static Encoded of(byte[] bytes) {
            // In UTF-16, a table with mostly non-Latin names has few zeros, but its header begins with one.
            Charset unmarked = bytes.length < 2 || (bytes[0] != 0 && bytes[1] != 0)
                    ? StandardCharsets.UTF_8
                    : bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
            TextFile.Encoding encoding = TextFile.Encoding.of(bytes).orElse(new TextFile.Encoding(unmarked, 0));
            try {
                return of(bytes, encoding.charset(), Arrays.copyOf(bytes, encoding.markBytes()));
            } catch (CharacterCodingException e) {
                // Some code page. This one has a character for every byte, so all of them come back as they were.
                return new Encoded(new String(bytes, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1, NONE);
            }
        }

        private static Encoded of(byte[] bytes, Charset charset, byte[] mark) throws CharacterCodingException {
            ByteBuffer text = ByteBuffer.wrap(bytes, mark.length, bytes.length - mark.length);
            return new Encoded(charset.newDecoder().decode(text).toString(), charset, mark);
        }

        byte[] encode(String changed) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            bytes.writeBytes(mark);
            bytes.writeBytes(changed.getBytes(charset));
            return bytes.toByteArray();
        }
    }
}
