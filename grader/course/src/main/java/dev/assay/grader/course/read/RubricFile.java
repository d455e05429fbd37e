package dev.assay.grader.course.read;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.Rubric.Flaw;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.read.table.Columns;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.LocalNumber;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntPredicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Reads manual points from a table that has either a row for each item or a column for each item. Only the lab's
 * declared items decide which columns count. Any other column that may have points becomes a flaw.
 */
public final class RubricFile {
    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(RubricItem.LIMIT, 2);
    private static final int MAX_REASON_CHARS = 100_000;

    private static final String[] RECIPIENT = Stream.of(
                    List.of(
                            "student",
                            "id",
                            "email",
                            "email address",
                            "student id",
                            "login",
                            "username",
                            "group",
                            "team"),
                    Columns.IDS,
                    Columns.EMAIL)
            .flatMap(List::stream)
            .distinct()
            .toArray(String[]::new);
    private static final String[] REASON = {"reason", "comment", "comments", "feedback", "notes", "note"};
    private static final String[] ITEM = {"item", "rubric item", "criterion"};

    /** The columns that need no declaration: they say whose row it is, or are those that {@code class answers} adds. */
    private static final Pattern RESERVED = Pattern.compile(
            "(?i)(?:student|user|sis user|canvas|submission|group|team)? ?(?:id|number|n[or]\\.?)|sid|#|row|section|lab"
                    + "|(?:first |last |full |student )?name|(?:response|expected|correct) \\d+|changed lines");

    /** These need none as long as they have the sum of the items. */
    private static final Pattern TOTAL = Pattern.compile(
            "(?i).*\\b(?:(?:sub)?total|sum|summe|gesamt)\\b.*|(?:final |overall )?(?:score|grade|result)");

    /** Points with a unit, such as "80%", "4/5" or "2 pts". */
    private static final Pattern POINTS_AS_TEXT = Pattern.compile(
            "(?i)[-+]?\\d+(?:[.,]\\d+)? *(?:%|(?:/|of|out of) *\\d+|(?:p|pts?|points?|marks?|punkte?)\\.?)");

    private static final String NUMBER_AS_TITLE =
            "(?i)\\W*(?:max(?:imum)?|out of|von)?\\W*\\d[\\d.,-]* *(?:p|pts?|points?|marks?|punkte?|max)?\\W*";

    private final DelimitedTable table;
    private final String name;
    private final List<RubricItem> items;
    private final List<Rubric.Row> rows = new ArrayList<>();
    private final List<Flaw> flaws = new ArrayList<>();

    /** A row of the table, with the cells that count. */
    private record Line(CsvRow row, Rubric.Row owner, List<Rubric.Row> cells) {}

    private RubricFile(DelimitedTable table, String name, List<RubricItem> items) {
        this.items = items;
        this.table = table;
        this.name = name;
    }

    /**
     * Reads a file. A cell that is invalid or doubtful becomes a flaw, and does not affect other rows.
     *
     * @param name what explanations call the file
     * @param labId the lab of rows that name none
     * @param labs the ids of the labs that may be named
     * @param items the lab's {@linkplain RubricItem#declared declared} items
     * @param say gets the summary rows that were skipped
     * @throws UnusableDataException if it has no header
     */
    public static Rubric read(
            Path file, String name, String labId, Collection<String> labs, List<RubricItem> items, Consumer<String> say)
            throws IOException, UnusableDataException {
        DelimitedTable all = DelimitedTable.read(file);
        Function<DelimitedTable, RubricFile> open = table -> new RubricFile(table, name, items).withHeadings(all);
        Optional<DelimitedTable> headed = all.fromHeader(table -> table.column(RECIPIENT) >= 0
                && !open.apply(table).pointColumns().isEmpty());
        if (headed.isEmpty()) {
            headed = all.fromHeader(
                    table -> table.column(RECIPIENT) >= 0 && open.apply(table).hasUndeclaredItems());
        }
        RubricFile rubric = headed.map(open)
                .orElseThrow(() -> new UnusableDataException(
                        "%s: its header must name the columns student, item, points and reason, or student and one column for each of the lab's items"
                                .formatted(name)));
        rubric.table.summaryNote().ifPresent(say);
        rubric.requireOneHeader();
        List<Integer> counted = rubric.pointColumns();
        List<Line> lines = rubric.readRows(labId, labs, counted);
        rubric.undeclaredColumns()
                .filter(column -> !counted.contains(column) && !lines.isEmpty())
                .forEach(column -> rubric.checkUndeclared(column, lines, counted.isEmpty()));
        return new Rubric(List.of(name), rubric.rows, rubric.flaws);
    }

    /** Completes undeclared titles: below "Penalty", "5" becomes "Penalty", and "Style" becomes "Style deduction". */
    private RubricFile withHeadings(DelimitedTable all) {
        CsvRow header = table.rows().getFirst();
        List<String> cells = new ArrayList<>(header.values());
        IntPredicate isNumber = at -> at < cells.size() && cells.get(at).matches(NUMBER_AS_TITLE);
        for (CsvRow row : table.column(ITEM) < 0 ? all.rowsAbove(table).reversed() : List.<CsvRow>of()) {
            String heading = "";
            // A merged heading is stored in its first column. The title of the whole table is in column 0.
            for (int at = 1; at < cells.size(); at++) {
                heading = cellOr(row, at, heading);
                boolean isMerged = row.text(at).isEmpty() || (row.text(at + 1).isEmpty() && isNumber.test(at + 1));
                boolean isOpen = RubricItem.find(items, title(at)).isEmpty() && !heading.equals(title(at));
                if (isOpen && isNumber.test(at) && !isMerged && !heading.matches(NUMBER_AS_TITLE)) {
                    boolean isNegative = title(at).matches("\\D*[-−]\\d.*") && !RubricItem.soundsLikeDeduction(heading);
                    cells.set(at, isNegative ? heading + " deduction" : heading);
                } else if (isOpen
                        && !isReserved(at)
                        && !isTotal(title(at))
                        && RubricItem.soundsLikeDeduction(heading)) {
                    cells.set(at, title(at) + " deduction");
                }
            }
        }
        List<CsvRow> completed = new ArrayList<>(table.rows());
        completed.set(0, header.with(cells));
        return new RubricFile(new DelimitedTable(table.place(), completed, table.text(), List.of()), name, items);
    }

    /** The body has no repetitions of the header, so this one has other columns, or the same in another order. */
    private void requireOneHeader() throws UnusableDataException {
        int recipient = table.column(RECIPIENT);
        for (CsvRow row : table.body()) {
            if (DelimitedTable.cell(row, recipient).equalsIgnoreCase(title(recipient))
                    && IntStream.range(0, row.size())
                            .noneMatch(column -> number(row, column).isPresent())) {
                throw new UnusableDataException(
                        "%s: row %d is a second header with other columns; give all rows the same columns, or move these rows to another file"
                                .formatted(name, row.number()));
            }
        }
    }

    private String title(int column) {
        return DelimitedTable.cell(table.rows().getFirst(), column);
    }

    /** The name of a column's item. A column "points" has the unnamed item, if that is declared. */
    private String item(int column) {
        boolean isUnnamed = title(column).equalsIgnoreCase("points")
                && RubricItem.find(items, "points").isEmpty()
                && RubricItem.find(items, Rubric.UNNAMED_ITEM).isPresent();
        return isUnnamed ? Rubric.UNNAMED_ITEM : title(column);
    }

    /** Whether each item has its own column. Otherwise, a single column has all points. */
    private boolean hasItemColumns() {
        return table.column(ITEM) < 0
                && (table.column("points") < 0
                        || table.column(items.stream().map(RubricItem::name).toList()) >= 0);
    }

    private List<Integer> pointColumns() {
        if (!hasItemColumns()) {
            int column = table.column("points", "score");
            return column < 0 ? List.of() : List.of(column);
        }
        return columns()
                .filter(column -> RubricItem.find(items, item(column))
                        .filter(item -> item.kind() != RubricItem.Kind.IGNORED)
                        .isPresent())
                .toList();
    }

    private Stream<Integer> columns() {
        return IntStream.range(0, table.rows().getFirst().size()).boxed();
    }

    private Stream<Integer> undeclaredColumns() {
        return columns().filter(column -> RubricItem.find(items, item(column)).isEmpty() && !isReserved(column));
    }

    private boolean isReserved(int column) {
        return column == table.column(ITEM)
                || Stream.of(RECIPIENT).anyMatch(id -> table.column(id) == column)
                || RESERVED.matcher(title(column).replace('_', ' ')).matches();
    }

    /** Whether a column with this title is compared with the sum of the items, unless it is declared. */
    public static boolean isTotal(String title) {
        return TOTAL.matcher(title).matches();
    }

    private boolean hasUndeclaredItems() {
        List<CsvRow> body = table.body();
        return hasItemColumns()
                && undeclaredColumns()
                        .anyMatch(column ->
                                isBlankItem(column, body) || body.stream().anyMatch(row -> mayBePoints(row, column)));
    }

    private boolean isBlankItem(int column, List<CsvRow> body) {
        return column != table.column(REASON)
                && !title(column).isEmpty()
                && body.stream()
                        .allMatch(row -> DelimitedTable.value(row, column).isEmpty());
    }

    private boolean mayBePoints(CsvRow row, int column) {
        return points(row, column).isPresent()
                || (column != table.column(REASON)
                        && POINTS_AS_TEXT
                                .matcher(DelimitedTable.value(row, column))
                                .matches());
    }

    /**
     * Adds a flaw for each cell that may have points, although its column does not count.
     *
     * @param isNewSheet whether no column counts yet, so that the proposed declaration should have all of them
     */
    private void checkUndeclared(int column, List<Line> all, boolean isNewSheet) {
        List<Line> lines =
                all.stream().filter(line -> mayBePoints(line.row(), column)).toList();
        if (isTotal(title(column)) && !isNewSheet) {
            lines.stream()
                    .filter(line -> differsFromSum(line, column))
                    .forEach(line -> addFlaw(Flaw.Kind.TOTAL, line, column, "is not the sum of the items"));
        } else if (!lines.isEmpty()) {
            lines.forEach(line -> addFlaw(Flaw.Kind.UNCOUNTED, line, column, "is not declared"));
        } else if (isNewSheet
                && column != table.column(REASON)
                && !title(column).isEmpty()) {
            boolean isBlank = isBlankItem(column, all.stream().map(Line::row).toList());
            addFlaw(isBlank ? Flaw.Kind.UNCOUNTED : Flaw.Kind.IGNORED, all.getFirst(), column, "is not declared");
        }
    }

    /** Each item may have been rounded by a hundredth of a point. */
    private boolean differsFromSum(Line line, int column) {
        int sum = 0;
        for (Rubric.Row cell : line.cells()) {
            int written = cell.points().orElse(0);
            sum += RubricItem.find(items, cell.item())
                    .map(item -> item.effect(written))
                    .orElse(written);
        }
        return Math.abs(points(line.row(), column).orElse(sum) - sum)
                >= line.cells().size();
    }

    private void addFlaw(Flaw.Kind kind, Line line, int column, String text) {
        flaws.add(new Flaw(kind, cell(line.owner(), title(column), points(line.row(), column)), text));
    }

    private static Rubric.Row cell(Rubric.Row owner, String item, Optional<Integer> points) {
        return new Rubric.Row(owner.labId(), owner.recipient(), item, points, owner.reason(), owner.place());
    }

    /** No item is worth thousands of points, so 13.333 has three decimal places. */
    private static Optional<BigDecimal> number(CsvRow row, int column) {
        String text = DelimitedTable.value(row, column);
        return LocalNumber.read(text)
                .or(() -> text.matches("(?!\\D?1.000)\\D?\\d+[.,]\\d{3}")
                        ? LocalNumber.read(text + "0")
                        : Optional.empty());
    }

    /**
     * Hundredths, rounded because a formula can give any number of decimal places; empty if the cell has no valid
     * points.
     */
    private static Optional<Integer> points(CsvRow row, int column) {
        return number(row, column)
                .filter(number -> number.abs().compareTo(MAX_POINTS) <= 0)
                .map(number -> number.setScale(2, RoundingMode.HALF_UP)
                        .movePointRight(2)
                        .intValueExact());
    }

    private List<Line> readRows(String labId, Collection<String> labs, List<Integer> columns) {
        int recipient = table.column(RECIPIENT);
        int group = table.column("group", "team");
        int reason = columns.contains(table.column(REASON)) ? -1 : table.column(REASON);
        int item = table.column(ITEM);
        int lab = table.column("lab");
        boolean hasItemColumns = hasItemColumns();
        int width = table.rows().getFirst().size();
        List<Line> lines = new ArrayList<>();
        for (CsvRow row : table.body()) {
            String rowLab = cellOr(row, lab, labId);
            String why = DelimitedTable.lines(row, reason);
            String error = "";
            if (!labs.contains(rowLab)) {
                error = "\"%s\" is not an assignment of the course file".formatted(rowLab);
                rowLab = labId;
            } else if (why.length() > MAX_REASON_CHARS) {
                error = "the reason has more than %d characters".formatted(MAX_REASON_CHARS);
            } else if (IntStream.range(width, row.size())
                    .anyMatch(column -> !DelimitedTable.cell(row, column).isEmpty())) {
                // A comma in the last column's text is harmless, but a decimal comma has split a number.
                if (reason == width - 1 && !why.matches("\\d*")) {
                    why = IntStream.range(reason, row.size())
                            .mapToObj(column -> DelimitedTable.lines(row, column))
                            .collect(Collectors.joining(", "));
                } else {
                    error =
                            "it has more cells than the header; put quotation marks around a cell that contains a comma";
                }
            }
            String who = cellOr(row, recipient, DelimitedTable.cell(row, group));
            Rubric.Row owner = new Rubric.Row(rowLab, who, "", Optional.empty(), why, new Place(name, row.number()));
            List<Rubric.Row> cells = new ArrayList<>();
            for (int column : columns) {
                String title = hasItemColumns ? item(column) : cellOr(row, item, Rubric.UNNAMED_ITEM);
                Rubric.Row cell = cell(owner, title, points(row, column));
                String text = DelimitedTable.value(row, column);
                if (!error.isEmpty()) {
                    flaws.add(new Flaw(Flaw.Kind.INVALID, cell, error));
                } else if (cell.points().isEmpty() && !text.isEmpty()) {
                    flaws.add(new Flaw(
                            Flaw.Kind.INVALID,
                            cell,
                            "the points of %s must be a number up to 1000, but %s has \"%s\""
                                    .formatted(who.isEmpty() ? "a row without an id" : who, title, text)));
                } else {
                    cells.add(cell);
                }
            }
            rows.addAll(cells);
            if (cells.size() == columns.size()) {
                lines.add(new Line(row, owner, cells));
            }
        }
        return lines;
    }

    private static String cellOr(CsvRow row, int column, String otherwise) {
        String cell = DelimitedTable.cell(row, column);
        return cell.isEmpty() ? otherwise : cell;
    }
}
