package dev.assay.grader.course.read;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.course.read.table.LocalNumber;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Reads manual points from a table that has either a row for each item or a column for each item. */
public final class RubricFile {
    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(1_000);
    private static final int MAX_REASON_CHARS = 1_000;

    private static final String[] RECIPIENT = {
        "student", "id", "email", "email address", "student id", "login", "username", "group", "team"
    };
    private static final String[] REASON = {"reason", "comment", "comments", "feedback", "notes", "note"};
    private static final String[] ITEM = {"item", "rubric item", "criterion"};
    private static final Pattern NO_ITEM = Pattern.compile(
            "(?i)(?:(?:sub)?total|sum|summe|gesamt|max|maximum)\\b.*|.*\\b(?:name|id|total|number)|section|sid|lab|grader|ta|date|"
                    + "|#|n[or]\\.?|row|days late|late days"
                    + "|\\D*\\b(?:out of|possible|max|maximum)|(?:possible|available) (?:points|marks)|of|von|/|weight|attempts?|year|semester|timestamp");

    private static final Pattern DEDUCTION = Pattern.compile("(?i).*\\b(?:deductions?|penalty|penalties)");
    private static final Pattern RESULT = Pattern.compile("(?i)(?:final |overall )?(?:score|grade|result|percent|%)");

    private final DelimitedTable table;
    private final String name;
    private final List<String> items;
    private final List<Rubric.Row> rows = new ArrayList<>();
    private final List<String> errors = new ArrayList<>();

    private RubricFile(DelimitedTable table, String name, List<String> items) {
        this.items = items;
        this.table = table;
        this.name = name;
    }

    /**
     * The rows of a file.
     *
     * @param name what explanations call the file
     * @param labId the lab of rows that name none; empty if each row must name one
     * @param labs the ids of the labs that may be named
     * @param items the columns with points, if the table has one for each item; empty to decide by their titles
     * @param ignored gets the title of each column with numbers that was left out without the instructor saying so
     * @throws UnusableDataException if any row is invalid; the message lists all such rows
     */
    public static List<Rubric.Row> read(
            Path file, String name, String labId, Collection<String> labs, List<String> items, Consumer<String> ignored)
            throws IOException, UnusableDataException {
        RubricFile rubric = DelimitedTable.read(file)
                .fromHeader(table -> table.column(RECIPIENT) >= 0
                        && !new RubricFile(table, name, items).pointColumns().isEmpty())
                .map(table -> new RubricFile(table, name, items))
                .orElseThrow(() -> new UnusableDataException(
                        "%s: its header must name the columns student, item, points and reason, or student and one column for each item"
                                .formatted(name)));
        rubric.readRows(labId, labs);
        requireNoErrors(name, rubric.errors);
        rubric.ignoredNumbers().forEach(ignored);
        return rubric.rows;
    }

    /** Refuses a file unless the list of its errors is empty. */
    public static void requireNoErrors(String name, List<String> errors) throws UnusableDataException {
        if (!errors.isEmpty()) {
            throw new UnusableDataException("%s was not imported:\n  %s".formatted(name, String.join("\n  ", errors)));
        }
    }

    private boolean hasListedColumns() {
        return !items.isEmpty()
                && table.column(ITEM) < 0
                && (table.column("points") < 0 || table.column(items.toArray(String[]::new)) >= 0);
    }

    private Stream<String> ignoredNumbers() {
        CsvRow header = table.rows().getFirst();
        List<Integer> counted = pointColumns();
        return IntStream.range(0, items.isEmpty() ? header.size() : 0)
                .filter(column ->
                        !counted.contains(column) && column != table.column(RECIPIENT) && column != table.column(ITEM))
                .filter(column -> table.body().stream()
                        .anyMatch(row -> LocalNumber.read(DelimitedTable.cell(row, column))
                                .isPresent()))
                .mapToObj(column -> DelimitedTable.cell(header, column));
    }

    private List<Integer> pointColumns() {
        if (hasListedColumns()) {
            CsvRow titles = table.rows().getFirst();
            return IntStream.range(0, titles.size())
                    .filter(column -> items.stream().anyMatch(DelimitedTable.cell(titles, column)::equalsIgnoreCase))
                    .boxed()
                    .toList();
        }
        if (table.column("points") >= 0 || table.column(ITEM) >= 0) {
            return Stream.of(table.column("points", "score"))
                    .filter(column -> column >= 0)
                    .toList();
        }
        List<Integer> others = Stream.concat(Stream.of(RECIPIENT), Stream.of(REASON))
                .map(table::column)
                .toList();
        CsvRow header = table.rows().getFirst();
        List<Integer> columns = IntStream.range(0, header.size())
                .boxed()
                .filter(column -> !others.contains(column)
                        && !NO_ITEM.matcher(DelimitedTable.cell(header, column).replace('_', ' '))
                                .matches())
                .toList();
        // Beside other items, a score is their total.
        return columns.stream()
                .filter(column -> columns.size() == 1
                        || !RESULT.matcher(DelimitedTable.cell(header, column)).matches())
                .toList();
    }

    private void readRows(String labId, Collection<String> labs) {
        int recipient = table.column(RECIPIENT);
        int group = table.column("group", "team");
        int reason = pointColumns().contains(table.column(REASON)) ? -1 : table.column(REASON);
        int item = table.column(ITEM);
        int lab = table.column("lab");
        boolean hasItemColumns = hasListedColumns() || (item < 0 && table.column("points") < 0);
        List<Integer> columns = pointColumns();
        CsvRow header = table.rows().getFirst();
        for (CsvRow row : table.body()) {
            Consumer<String> error = text -> errors.add("row %d: %s".formatted(row.number(), text));
            String who = cellOr(row, recipient, DelimitedTable.cell(row, group));
            String rowLab = cellOr(row, lab, labId);
            String why = DelimitedTable.cell(row, reason);
            if (!labs.contains(rowLab)) {
                error.accept("\"%s\" is not a lab; use --lab, or add a column named lab".formatted(rowLab));
            } else if (why.length() > MAX_REASON_CHARS) {
                error.accept("%s needs a reason of at most %d characters".formatted(who, MAX_REASON_CHARS));
            }
            if (IntStream.range(header.size(), row.size())
                    .anyMatch(column -> !DelimitedTable.cell(row, column).isEmpty())) {
                // A comma in the last column's text is harmless, but a decimal comma has split a number.
                if (reason == header.size() - 1 && !why.matches("\\d*")) {
                    why = IntStream.range(reason, row.size())
                            .mapToObj(column -> DelimitedTable.cell(row, column))
                            .collect(Collectors.joining(", "));
                } else {
                    error.accept(
                            "it has more cells than the header; put quotation marks around a cell that contains a comma");
                }
            }
            for (int column : columns) {
                String title = hasItemColumns ? DelimitedTable.cell(header, column) : cellOr(row, item, "the rubric");
                String text = DelimitedTable.value(row, column);
                Optional<Integer> points = LocalNumber.read(text)
                        .filter(number -> number.stripTrailingZeros().scale() <= 2
                                && number.abs().compareTo(MAX_POINTS) <= 0)
                        .map(number -> number.movePointRight(2).intValueExact());
                if (points.isEmpty() && !text.isEmpty()) {
                    error.accept(
                            "the points of %s must be a number up to %s with at most two decimal places, but %s has \"%s\""
                                    .formatted(who, MAX_POINTS, title, text));
                }
                if (hasItemColumns
                        && DEDUCTION.matcher(title).matches()
                        && points.filter(value -> value > 0).isPresent()) {
                    error.accept("%s would add points; write it as a negative number, or rename the column"
                            .formatted(title));
                }
                rows.add(new Rubric.Row(rowLab, who, title, points, why, new Place(name, row.number())));
            }
        }
    }

    private static String cellOr(CsvRow row, int column, String otherwise) {
        String cell = DelimitedTable.cell(row, column);
        return cell.isEmpty() ? otherwise : cell;
    }
}
