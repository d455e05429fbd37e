package dev.assay.grader.course.read.table;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.commons.csv.CSVFormat;
import org.apache.commons.csv.CSVParser;
import org.apache.commons.csv.CSVRecord;

/**
 * A table as people and spreadsheets save it: a sheet of an .xlsx workbook, or CSV in any encoding that {@link TextFile}
 * reads. Every tabular input is read through this class.
 *
 * @param place the file's name, for messages
 * @param rows all rows with something in them, the header first; the number of a record is the one that a spreadsheet
 *     shows beside the row
 * @param text what the rows were parsed from
 * @param otherSheets the workbook's other candidates, until {@link #fromHeader} has chosen one
 */
public record DelimitedTable(String place, List<CsvRow> rows, Text text, List<DelimitedTable> otherSheets) {
    /**
     * A whole file or sheet as CSV.
     *
     * @param sheet empty unless it comes from a workbook
     * @param file its text, and how that is encoded
     */
    public record Text(TextFile file, char separator, String sheet) {}

    /** The first line by which a file tells Excel what stands between cells. Excel does not show it. */
    private static final Pattern SEPARATOR_LINE = Pattern.compile("\\A\\s*sep=([^\"\\r\\n])[ \\t]*(?:\\r\\n|\\r|\\n)");
    private static final List<Character> DELIMITERS = List.of(',', ';', '\t', '|');
    private static final Pattern PLACEHOLDER =
            Pattern.compile("(?i)[-\\u2013\\u2014?.]+|\\(?(?:#?n/a|n\\.a\\.|none|null|tbd|unassigned|no (?:group|team)s?)\\)?");
    private static final Pattern FORMULA_ERROR =
            Pattern.compile("#(?:NULL|DIV/0|VALUE|REF|NUM|SPILL|CALC)!|#NAME\\?|#\\S+ \\(formula .*\\)");
    private static final Pattern SUMMARY = Pattern.compile("(?i)(?:(?:grand |sub|class )?(?:totals?|average|mean|median)"
            + "|(?:total|(?:total )?number of) (?:students|participants)|anzahl|insgesamt"
            + "|sum|summe|gesamt|durchschnitt|mittelwert|avg|highest|lowest|count|minimum|out of|(?:std|standard)\\.? ?dev(?:iation)?"
            + "|maximum|(?:max(?:imum)?\\.?|total|possible|available|average) (?:points|marks|score|possible)"
            + "|(?:points|marks) (?:possible|available)|possible)(?:[ :]\\P{L}*)?");
    /** Max and Min are also people's names. */
    private static final Pattern SUMMARY_OR_NAME = Pattern.compile("(?i)(?:max|min)[.:]?");
    private static final Pattern HEAD_COUNT = Pattern.compile("(?i)\\d+ (?:students|participants)");
    private static final Pattern FORMATTED_NUMBER = Pattern.compile(
            "(?i)\\d(?:[.,]\\d+e\\+?|e\\+)\\d+|\\d+[.,]00?|\\d{1,3}(?:,\\d{3})+(?:\\.00?)?|\\d{1,3}(?:[. ']\\d{3})+,00?");
    /** Some institutions write their ids like this. */
    private static final Pattern GROUPED_DIGITS = Pattern.compile("\\d{1,3}(?:[. '\\u2019]\\d{3})+");
    private static final Pattern SIGNS = Pattern.compile("[^\\p{L}\\p{N}]");
    private static final Pattern BLANKS = Pattern.compile("[\\s\\u00A0\\u202F]+");
    private static final Pattern INVISIBLE = Pattern.compile("[\\p{Cc}\\uFEFF\\u200B]");
    private static final Pattern LETTER = Pattern.compile("\\p{L}");
    private static final Pattern CODE_FENCE = Pattern.compile("```\\w*");
    private static final int LOOKED_AT_ROWS = 50;

    /** Copies the lists. */
    public DelimitedTable {
        rows = List.copyOf(rows);
        otherSheets = List.copyOf(otherSheets);
    }

    /**
     * Reads a table. A workbook is recognized by its content.
     *
     * @param place a file, optionally with a sheet; see {@link TableFile}
     * @throws UnusableDataException if it is missing, too large, no table, or has nothing in it
     */
    public static DelimitedTable read(Path place) throws IOException, UnusableDataException {
        TableFile file = TableFile.of(place);
        List<DelimitedTable> tables = new ArrayList<>();
        if (file.exists() && file.isWorkbook()) {
            for (Map.Entry<String, String> sheet : Workbook.sheets(file).entrySet()) {
                TextFile csv = new TextFile(sheet.getValue(), StandardCharsets.UTF_8, false, -1);
                tables.add(parse(place, new Text(csv, ',', sheet.getKey()), 0));
            }
        } else {
            try {
                tables.add(parse(place, TextFile.decode(file.bytes()).checked(place.toString())));
            } catch (TextFile.Refused e) {
                throw new UnusableDataException(e.getMessage());
            }
        }
        tables.removeIf(table -> table.rows.isEmpty());
        if (tables.isEmpty()) {
            throw new UnusableDataException("%s is empty; its first line must name the columns".formatted(place));
        }
        DelimitedTable first = tables.removeFirst();
        return new DelimitedTable(first.place, first.rows, first.text, tables);
    }

    /** Parses CSV whose separator is not known. The table may have no rows. */
    private static DelimitedTable parse(Path place, TextFile file) throws IOException, UnusableDataException {
        Matcher told = SEPARATOR_LINE.matcher(file.text());
        boolean isTold = told.find();
        char separator = isTold ? told.group(1).charAt(0) : delimiter(place, file.text());
        return parse(place, new Text(file, separator, ""), isTold ? told.end() : 0);
    }

    private static DelimitedTable parse(Path place, Text text, int start) throws IOException, UnusableDataException {
        List<CsvRow> rows = rows(place, text.file().text(), start, text.separator(), Long.MAX_VALUE);
        for (CsvRow row : rows) {
            if (text.sheet().isEmpty() && StrayQuotes.joinRows(row, text.file().text(), text.separator())) {
                throw new UnusableDataException(("%s, line %d: a quoted cell seems to contain the rows below it; remove the stray"
                        + " quotation marks, or the line breaks in that cell").formatted(place, row.line()));
            }
        }
        return new DelimitedTable(place.toString(), rows, text, List.of());
    }

    /** Parses up to {@code maxRows} rows from an index on, and keeps those that are not empty. */
    private static List<CsvRow> rows(Path place, String csv, int start, char separator, long maxRows)
            throws IOException, UnusableDataException {
        // CSVFormat.EXCEL would let an unclosed quote swallow all the rows below it.
        CSVFormat format = CSVFormat.DEFAULT.builder().setDelimiter(separator).setIgnoreEmptyLines(false)
                .setIgnoreSurroundingSpaces(true).get();
        List<CsvRow> rows = new ArrayList<>();
        int line = 1;
        try (CSVParser parser = CSVParser.parse(csv.substring(start), format)) {
            for (Iterator<CSVRecord> all = parser.iterator(); parser.getRecordNumber() < maxRows && all.hasNext(); ) {
                CSVRecord row = all.next();
                if (row.stream().anyMatch(DelimitedTable::hasContent)) {
                    int position = start + (int) row.getCharacterPosition();
                    rows.add(new CsvRow(row.getRecordNumber(), line, position, List.of(row.values())));
                }
                line = (int) parser.getCurrentLineNumber() + 1;
            }
        } catch (UncheckedIOException malformed) {
            throw new UnusableDataException(("%s, line %d: unbalanced quotation marks; close the quoted cell, and"
                    + " double any quotation mark inside it").formatted(place, line));
        }
        return rows;
    }

    /** The fence of a Markdown code block, which is easily pasted along with a table, is not content. */
    private static boolean hasContent(String cell) {
        return !cell.isEmpty() && !clean(cell).isEmpty() && !CODE_FENCE.matcher(cell).matches();
    }

    /**
     * The one that gives most rows the same number of cells: a title above the header says nothing about it. If none
     * gives a table, it is the most frequent one, so that an error is reported in the right line.
     */
    private static char delimiter(Path file, String text) throws IOException {
        Optional<Character> best = Optional.empty();
        long mostRows = 0;
        int bestWidth = 0;
        for (char one : DELIMITERS) {
            Map<Integer, Integer> rowsByWidth = new TreeMap<>();
            try {
                rows(file, text.stripLeading(), 0, one, LOOKED_AT_ROWS).stream()
                        .filter(row -> row.size() > 1)
                        .forEach(row -> rowsByWidth.merge(row.size(), 1, Integer::sum));
            } catch (UnusableDataException e) {
                continue; // With this one between the cells it is no table.
            }
            int rows = rowsByWidth.isEmpty() ? 0 : Collections.max(rowsByWidth.values());
            // Commas in a title and in every name give as many rows as the real separator does, but fewer cells.
            int width = rowsByWidth.keySet().stream().filter(cells -> rowsByWidth.get(cells) == rows).reduce(0, Math::max);
            if (rows > mostRows || (rows > 1 && rows == mostRows && width > bestWidth)) {
                bestWidth = width;
                best = Optional.of(one);
                mostRows = rows;
            }
        }
        return best.orElseGet(() -> Collections.max(
                DELIMITERS, Comparator.comparingLong(one -> text.chars().filter(c -> c == one).count())));
    }

    /** Whether a path is named like a table. */
    public static boolean isNamedLikeOne(Path place) {
        return Stream.of(".csv", ".tsv", ".txt").anyMatch(place.toString().toLowerCase(Locale.ROOT)::endsWith)
                || TableFile.of(place).isNamedLikeWorkbook();
    }

    /**
     * The table from its header on, without the titles above it; empty if no row near the top of any sheet is the header.
     *
     * @throws UnusableDataException if several sheets have such a header and rows below it
     */
    public Optional<DelimitedTable> fromHeader(Predicate<DelimitedTable> isHeaded) throws UnusableDataException {
        List<DelimitedTable> headed = Stream.concat(Stream.of(this), otherSheets.stream())
                .flatMap(sheet -> sheet.headed(isHeaded).stream())
                .toList();
        List<DelimitedTable> filled = headed.stream().filter(sheet -> sheet.rows.size() > 1).toList();
        if (filled.size() > 1) {
            throw new UnusableDataException(
                    "%s has several sheets that fit: %s; name one after the path, as in \"%s#%s\", or hide the others"
                            .formatted(
                                    place, filled.stream().map(sheet -> sheet.text.sheet()).toList(),
                                    Path.of(place).getFileName(), filled.getFirst().text.sheet()));
        }
        return Stream.concat(filled.stream(), headed.stream()).findFirst();
    }

    private Optional<DelimitedTable> headed(Predicate<DelimitedTable> isHeaded) {
        Optional<DelimitedTable> found = Optional.empty();
        for (int row = 0; row < Math.min(LOOKED_AT_ROWS, rows.size()); row++) {
            DelimitedTable rest = from(row);
            // In a header of two rows, merged cells repeat the id column's title, and the lower row has the details.
            boolean isCandidate = found.map(above -> above.idColumn() >= 0 && above.idColumn() == rest.idColumn()
                            && rest.rows.getFirst().text(rest.idColumn()).equals(above.rows.getFirst().text(rest.idColumn())))
                    .orElse(true);
            if (isCandidate && isHeaded.test(rest)) {
                found = Optional.of(rest);
            } else if (found.isPresent()) {
                break;
            }
        }
        return found;
    }

    /** The table whose header is the row at this index, counted from 0. */
    public DelimitedTable from(int index) {
        return new DelimitedTable(place, rows.subList(index, rows.size()), text, List.of());
    }

    /** The rows of this file that are above a part of it, in the same sheet. */
    public List<CsvRow> rowsAbove(DelimitedTable part) {
        return Stream.concat(Stream.of(this), otherSheets.stream()).filter(sheet -> sheet.text.equals(part.text))
                .flatMap(sheet -> sheet.rows.stream()).takeWhile(row -> row.number() < part.rows.getFirst().number()).toList();
    }

    private int idColumn() {
        return column(Stream.of(Columns.IDS, Columns.EMAIL).flatMap(List::stream).toList());
    }

    /** See {@link #column(String...)}. */
    public int column(List<String> names) {
        return column(names.toArray(String[]::new));
    }

    /** The column with one of these names, however spaces, signs and capitals are set; -1 if there is none. */
    public int column(String... names) {
        List<String> titles = rows.getFirst().values().stream().map(DelimitedTable::letters).toList();
        return Stream.of(names).map(DelimitedTable::letters).filter(name -> !name.isEmpty())
                .mapToInt(titles::indexOf).filter(column -> column >= 0).findFirst().orElse(-1);
    }

    /** What "Submitted At", "submitted_at" and "submitted-at" have in common. */
    private static String letters(String name) {
        return SIGNS.matcher(Normalizer.normalize(name, Normalizer.Form.NFKC).toLowerCase(Locale.ROOT)).replaceAll("");
    }

    /**
     * A cell as one line, without the blanks around it and without what cannot be seen; empty if the row is too short or
     * there is no such column.
     */
    public static String cell(CsvRow row, int column) {
        return clean(row.text(column));
    }

    /** A cell as its author wrote it, with LF for each line break and without the white space around it. */
    public static String lines(CsvRow row, int column) {
        return Normalizer.normalize(row.text(column), Normalizer.Form.NFC).replaceAll("\\R", "\n");
    }

    /** Like {@link #cell}, but also empty for a placeholder such as "n/a" or "-". */
    public static String value(CsvRow row, int column) {
        String cell = cell(row, column);
        return PLACEHOLDER.matcher(cell).matches() ? "" : cell;
    }

    /** The first of these cells that is a formula's error, or a formula without a stored value. */
    public static Optional<String> formulaError(CsvRow row, Collection<Integer> columns) {
        return columns.stream().map(row::text).filter(FORMULA_ERROR.asMatchPredicate()).findFirst();
    }

    /** The rows below the header, without repetitions of the header, summary rows, and Brightspace's "#" before ids. */
    public List<CsvRow> body() {
        Set<Long> skipped = summaryRows().keySet();
        List<Integer> marked = column("end-of-line indicator", "org defined id") < 0
                ? List.of()
                : List.of(column("org defined id"), column("username"));
        return rows.stream()
                .filter(row -> !skipped.contains(row.number()) && !repeatsHeader(row))
                .map(row -> marked.isEmpty() ? row : row.withoutPrefix("#", marked))
                .toList();
    }

    /** In files that were joined, a later header may start with its file's byte order mark. */
    private boolean repeatsHeader(CsvRow row) {
        CsvRow header = rows.getFirst();
        return row.size() == header.size()
                && IntStream.range(0, row.size()).allMatch(i -> row.text(i).replace("\uFEFF", "").equals(header.text(i)));
    }

    /** A message that names the summary rows that {@link #body} leaves out; empty if there are none. */
    public Optional<String> summaryNote() {
        return Optional.of(summaryRows().entrySet().stream()
                        .filter(row -> !row.getValue().equals("Points Possible")) // Every Canvas gradebook has it.
                        .map(row -> "row %d (%s)".formatted(row.getKey(), row.getValue()))
                        .collect(Collectors.joining(", ")))
                .filter(list -> !list.isEmpty())
                .map(list -> "%s: skipped as a summary: %s".formatted(place, list));
    }

    /**
     * The label of each summary row, by row number. Such a row has no other text than its label, and no id beside it. Max
     * and Min count only below another summary, or with numbers and nothing in the column of ids.
     */
    private Map<Long, String> summaryRows() {
        Map<Long, String> labels = new TreeMap<>();
        int id = idColumn();
        boolean isInFooter = false;
        for (int i = 1; i < rows.size(); i++) {
            CsvRow row = rows.get(i);
            List<String> words = row.values().stream().map(String::strip)
                    .filter(cell -> LETTER.matcher(cell).find() && !FORMULA_ERROR.matcher(cell).matches())
                    .filter(HEAD_COUNT.asMatchPredicate().negate())
                    .limit(2).toList();
            String label = words.size() == 1 ? words.getFirst() : "";
            boolean isSummary = (row.text(id).isEmpty() || row.text(id).equals(label)
                            || (SUMMARY.matcher(label).matches() && isAggregate(i, id, labels.keySet())))
                    && (SUMMARY.matcher(label).matches() || (SUMMARY_OR_NAME.matcher(label).matches()
                            && (isInFooter || (id >= 0 && row.text(id).isEmpty()
                                    && row.values().stream().anyMatch(cell -> LocalNumber.read(cell).isPresent())))));
            isInFooter = isSummary && labels.size() < i - 1;
            if (isSummary) {
                labels.put(row.number(), label);
            }
        }
        return labels;
    }

    /** Whether a cell is the count, sum or mean of the cells above it. A totals row adds up numeric ids too. */
    private boolean isAggregate(int index, int column, Set<Long> summaries) {
        List<String> above = rows.subList(1, index).stream().filter(row -> !summaries.contains(row.number()))
                .map(row -> cell(row, column)).filter(cell -> !cell.isEmpty()).toList();
        double sum = above.stream().filter(cell -> cell.matches("\\d+")).mapToDouble(Double::parseDouble).sum();
        String text = cell(rows.get(index), column);
        return HEAD_COUNT.matcher(text).matches() || (text.matches("\\d+(?:[.,]\\d+)?")
                && DoubleStream.of(above.size(), sum, sum / above.size())
                        .anyMatch(value -> Math.abs(value - Double.parseDouble(text.replace(',', '.'))) < 1));
    }

    /**
     * Reports an id that a spreadsheet has formatted as a number, such as 1.001E+03. It may have lost digits.
     *
     * @param isKnown whether a student already has an id
     * @return a message that continues "row 5 ..."; empty if the id can be used
     */
    public static Optional<String> mangledId(String id, Predicate<String> isKnown) {
        boolean isNumber = FORMATTED_NUMBER.matcher(id).matches()
                || (GROUPED_DIGITS.matcher(id).matches() && isKnown.test(letters(id)));
        return Optional.of(id).filter(_ -> isNumber && !isKnown.test(id))
                .map("has the id %s, which a spreadsheet has formatted as a number; restore it, and format the column as text"::formatted);
    }

    private static String clean(String cell) {
        // macOS writes an umlaut as two characters where others write one.
        String spaced = BLANKS.matcher(Normalizer.normalize(cell, Normalizer.Form.NFC)).replaceAll(" ");
        return INVISIBLE.matcher(spaced).replaceAll("").strip();
    }
}
