package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.UnusableDataException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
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
 * separators, quotes, line ends, and what stands above the header.
 *
 * <p>No library tells where in a file a cell stands, so this reads the format itself (RFC 4180, with any separator).
 */
final class EditableTable {
    private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');
    private static final int MOST_ROWS_ABOVE = 50;
    private static final char QUOTE = '"';

    private final Encoded file;
    private final char separator;
    private final List<Row> rows;
    private final Map<Integer, Replacement> replacements = new TreeMap<>();
    private final Map<Row, SortedMap<Integer, String>> added = new HashMap<>();

    private EditableTable(Encoded file, char separator, List<Row> rows) {
        this.file = file;
        this.separator = separator;
        this.rows = List.copyOf(rows);
    }

    /**
     * A row.
     *
     * @param line the line in the file on which it begins, from 1
     */
    record Row(int line, List<Cell> cells) {
        /** What stands in a column, without blanks around it; empty if the row is too short. */
        String text(int column) {
            return exactText(column).strip();
        }

        String exactText(int column) {
            return column < 0 || column >= cells.size() ? "" : cells.get(column).value();
        }
    }

    /**
     * A cell.
     *
     * @param value what stands in it, without quotes
     * @param start where it begins in the text, its quotes included
     * @param end behind its last character
     */
    private record Cell(String value, int start, int end, boolean isQuoted) {}

    private record Replacement(int end, String text) {}

    /**
     * Reads a table.
     *
     * @param isHeader knows the header, by which the separator is found, too
     * @return the table from its header on; empty if there is no such header
     * @throws UnusableDataException if it is no text, or no table with any separator
     */
    static Optional<EditableTable> read(Path place, Predicate<Row> isHeader) throws IOException, UnusableDataException {
        Encoded file = Encoded.of(place);
        Optional<UnusableDataException> unfit = Optional.empty();
        boolean isTable = false;
        for (char separator : SEPARATORS) {
            List<Row> rows;
            try {
                rows = new Scanner(place, file.text(), separator).rows();
            } catch (UnusableDataException e) {
                // Any file with quotes fails under a separator that it does not use.
                if (file.text().lines().limit(MOST_ROWS_ABOVE).anyMatch(line -> line.indexOf(separator) >= 0)) {
                    unfit = unfit.or(() -> Optional.of(e));
                }
                continue;
            }
            isTable |= !rows.isEmpty() && rows.getFirst().cells().size() > 2;
            for (int i = 0; i < Math.min(rows.size(), MOST_ROWS_ABOVE); i++) {
                if (isHeader.test(rows.get(i))) {
                    return Optional.of(new EditableTable(file, separator, rows.subList(i, rows.size())));
                }
            }
        }
        if (unfit.isPresent() && !isTable) {
            throw unfit.get();
        }
        return Optional.empty();
    }

    Row header() {
        return rows.getFirst();
    }

    /** All rows below the header, empty ones too. */
    List<Row> body() {
        return rows.subList(1, rows.size());
    }

    char separator() {
        return separator;
    }

    /** Writes another text into a cell; a row that is too short gets the cells that it lacks. */
    void replace(Row row, int column, String text) {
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
    byte[] bytes() {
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

    /** Finds rows and cells in a text. */
    private static final class Scanner {
        private final Path place;
        private final String text;
        private final char separator;
        private int at;
        private int line = 1;

        Scanner(Path place, String text, char separator) {
            this.place = place;
            this.text = text;
            this.separator = separator;
        }

        List<Row> rows() throws UnusableDataException {
            List<Row> rows = new ArrayList<>();
            while (at < text.length()) {
                int first = line;
                List<Cell> cells = new ArrayList<>(List.of(cell()));
                while (at < text.length() && text.charAt(at) == separator) {
                    at++;
                    cells.add(cell());
                }
                rows.add(new Row(first, List.copyOf(cells)));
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
                } else if (c == '\n' || c == '\r' && !text.startsWith("\r\n", at)) {
                    line++;
                }
                value.append(c);
            }
            throw unclosed(first);
        }

        /** Rather nothing than cells that run into each other. */
        private UnusableDataException unclosed(int where) {
            return new UnusableDataException("%s, line %d: unbalanced quotation marks".formatted(place, where));
        }
    }

    /**
     * A text, and how its file has it.
     *
     * @param mark the byte order mark; empty if there is none
     */
    private record Encoded(String text, Charset charset, byte[] mark) {
        private static final byte[] NONE = {};
        private static final byte[] UTF_8 = {(byte) 0xEF, (byte) 0xBB, (byte) 0xBF};
        private static final byte[] LITTLE = {(byte) 0xFF, (byte) 0xFE};
        private static final byte[] BIG = {(byte) 0xFE, (byte) 0xFF};
        private static final byte[] ZIP = {'P', 'K', 3, 4};
        private static final byte[] OLE = {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0};

        static Encoded of(Path place) throws IOException, UnusableDataException {
            byte[] bytes = Files.readAllBytes(place);
            if (startsWith(bytes, ZIP) || startsWith(bytes, OLE)) {
                throw new UnusableDataException("%s is a spreadsheet workbook; save it as CSV".formatted(place));
            }
            try {
                if (startsWith(bytes, UTF_8)) {
                    return of(bytes, StandardCharsets.UTF_8, UTF_8);
                }
                if (startsWith(bytes, LITTLE)) {
                    return of(bytes, StandardCharsets.UTF_16LE, LITTLE);
                }
                if (startsWith(bytes, BIG)) {
                    return of(bytes, StandardCharsets.UTF_16BE, BIG);
                }
                // Text has no zeros but in UTF-16, where each letter of a header has one beside it.
                if (bytes.length > 1 && (bytes[0] == 0 || bytes[1] == 0)) {
                    return of(bytes, bytes[0] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE, NONE);
                }
                return of(bytes, StandardCharsets.UTF_8, NONE);
            } catch (CharacterCodingException e) {
                // Some code page. This one has a character for every byte, so all of them come back as they were.
                return new Encoded(new String(bytes, StandardCharsets.ISO_8859_1), StandardCharsets.ISO_8859_1, NONE);
            }
        }

        private static Encoded of(byte[] bytes, Charset charset, byte[] mark) throws CharacterCodingException {
            ByteBuffer text = ByteBuffer.wrap(bytes, mark.length, bytes.length - mark.length);
            return new Encoded(charset.newDecoder().decode(text).toString(), charset, mark);
        }

        private static boolean startsWith(byte[] bytes, byte[] start) {
            return bytes.length >= start.length
                    && ByteBuffer.wrap(bytes, 0, start.length).equals(ByteBuffer.wrap(start));
        }

        byte[] encode(String changed) {
            ByteArrayOutputStream bytes = new ByteArrayOutputStream();
            bytes.writeBytes(mark);
            bytes.writeBytes(changed.getBytes(charset));
            return bytes.toByteArray();
        }
    }
}
