package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.lab.TextFile;
import java.io.IOException;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A table as people and spreadsheets save it: CSV in any encoding that {@link TextFile} reads, with commas, semicolons
 * or tabs between cells.
 *
 * @param place the file's name, for messages
 * @param rows all rows with something in them, the header first; the number of a record is the one that a spreadsheet
 *     shows beside the row
 * @param isGuess whether nothing in the file says how it is encoded, so letters with accents may be others
 */
public record DelimitedTable(String place, List<CsvRow> rows, boolean isGuess) {
    /** The first line by which a file tells Excel what stands between cells. Excel does not show it. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("\\A\\s*sep=(.)[ \\t]*(?:\\r\\n|\\r|\\n)");
    private static final List<Character> DELIMITERS = List.of(',', ';', '\t');
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?i)[-\\u2013\\u2014?.]+|\\(?(?:#?n/a|n\\.a\\.|none|null|tbd|unassigned|no (?:group|team)s?)\\)?");
    private static final Pattern TOTAL_ROW =
            Pattern.compile("(?i)(?:(?:grand )?totals?|sum|summe|gesamt|average|mean):?(?: \\P{L}*)?");
    private static final int LOOKED_AT_ROWS = 50;
    private static final int MAX_TITLE_ROWS = 20;

    /** Copies the list. */
    public DelimitedTable {
        rows = List.copyOf(rows);
    }

    /**
     * Reads a table.
     *
     * @throws UnusableDataException if it is no text, no table, or has nothing in it
     */
    public static DelimitedTable read(Path file) throws IOException, UnusableDataException {
        TextFile content;
        try {
            content = TextFile.decode(CsvParser.bytes(file));
        } catch (CharacterCodingException e) {
            throw new UnusableDataException(
                    "%s is not a text file; save it as \"CSV UTF-8\" in your spreadsheet program".formatted(file));
        }
        String text = content.text();
        Matcher told = SEPARATOR_LINE.matcher(text);
        boolean isTold = told.find();
        String cells = isTold ? text.substring(told.end()) : text;
        char delimiter = isTold ? told.group(1).charAt(0) : delimiter(file, cells);
        List<CsvRow> rows = records(file, cells, delimiter, Integer.MAX_VALUE);
        if (rows.isEmpty()) {
            throw new UnusableDataException("%s is empty; its first line must name the columns".formatted(file));
        }
        return new DelimitedTable(file.toString(), rows, content.isGuess());
    }

    private static List<CsvRow> records(Path file, String text, char delimiter, int most) throws UnusableDataException {
        return CsvParser.parse(file, text, delimiter, most).stream()
                .filter(row -> row.values().stream().anyMatch(cell -> !clean(cell).isEmpty()))
                .toList();
    }

    /** The one that gives most rows the same number of cells: a title above the header says nothing about it. */
    private static char delimiter(Path file, String text) {
        char best = ',';
        long mostRows = 0;
        for (char one : DELIMITERS) {
            Map<Integer, Integer> rowsByWidth = new TreeMap<>();
            try {
                records(file, text.stripLeading(), one, LOOKED_AT_ROWS).stream()
                        .filter(row -> row.size() > 1)
                        .forEach(row -> rowsByWidth.merge(row.size(), 1, Integer::sum));
            } catch (UnusableDataException e) {
                continue; // With this one between the cells it is no table.
            }
            int rows = rowsByWidth.isEmpty() ? 0 : Collections.max(rowsByWidth.values());
            if (rows > mostRows) {
                best = one;
                mostRows = rows;
            }
        }
        return best;
    }

    /** Whether a path is named like a table. */
    public static boolean isNamedLikeOne(Path place) {
        return Stream.of(".csv", ".tsv", ".txt").anyMatch(place.toString().toLowerCase(Locale.ROOT)::endsWith);
    }

    /** The table from its header on, without the titles above it; empty if no row near the top is the header. */
    public Optional<DelimitedTable> fromHeader(Predicate<DelimitedTable> isHeaded) {
        return IntStream.range(0, Math.min(MAX_TITLE_ROWS, rows.size()))
                .mapToObj(row -> new DelimitedTable(place, rows.subList(row, rows.size()), isGuess))
                .filter(isHeaded)
                .findFirst();
    }

    /** The column with one of these names, however spaces, signs and capitals are set; -1 if there is none. */
    public int column(String... names) {
        CsvRow header = rows.getFirst();
        for (String name : names) {
            for (int i = 0; i < header.size(); i++) {
                if (!letters(name).isEmpty() && letters(header.text(i)).equals(letters(name))) {
                    return i;
                }
            }
        }
        return -1;
    }

    /** What "Submitted At", "submitted_at" and "submitted-at" have in common. */
    private static String letters(String name) {
        return Normalizer.normalize(name, Normalizer.Form.NFKC)
                .toLowerCase(Locale.ROOT)
                .replaceAll("[^\\p{L}\\p{N}]", "");
    }

    /**
     * A cell as one line, without the blanks around it and without what cannot be seen; empty if the row is too short or
     * there is no such column.
     */
    public static String cell(CsvRow row, int column) {
        return clean(row.text(column));
    }

    /** Like {@link #cell}, but also empty for a placeholder such as "n/a" or "-". */
    public static String value(CsvRow row, int column) {
        String cell = cell(row, column);
        return PLACEHOLDER.matcher(cell).matches() ? "" : cell;
    }

    /** The rows below the header, without repetitions of the header and without final rows of totals. */
    public List<CsvRow> body() {
        int end = rows.size();
        while (end > 1 && TOTAL_ROW.matcher(clean(String.join(" ", rows.get(end - 1).values()))).matches()) {
            end--;
        }
        return rows.subList(1, end).stream().filter(row -> !row.values().equals(rows.getFirst().values())).toList();
    }

    private static String clean(String cell) {
        // macOS writes an umlaut as two characters where others write one.
        return Normalizer.normalize(cell, Normalizer.Form.NFC)
                .replaceAll("[\\s\\u00A0\\u202F]+", " ")
                .replaceAll("[\\p{Cc}\\uFEFF\\u200B]", "")
                .strip();
    }
}
