package dev.assay.grader.course.read;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.read.table.Columns;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/** The rows of a class list, groups file or roster that put one student's grade in doubt, and nobody else's. */
public final class DoubtfulRows {
    private final DelimitedTable table;
    private final Consumer<String> say;
    private final int group;
    private final Map<Long, String> groupsAbove = new HashMap<>();
    private final List<Fact> facts = new ArrayList<>();
    private Optional<String> firstError = Optional.empty();

    /** @param say gets a message for each doubt that is no error, and for the table's summary rows */
    public DoubtfulRows(DelimitedTable table, Consumer<String> say) {
        this.table = table;
        this.say = say;
        table.summaryNote().ifPresent(say);
        group = table.column(Columns.GROUP);
        // CSV has a merged cell's value only in its first row, so such a file seems to have groups of one.
        Map<String, Long> sizes = table.body().stream()
                .map(row -> DelimitedTable.value(row, group))
                .filter(name -> !name.isEmpty())
                .collect(Collectors.groupingBy(name -> name, Collectors.counting()));
        String above = "";
        for (CsvRow row : table.body()) {
            if (!DelimitedTable.cell(row, group).isEmpty()) {
                above = DelimitedTable.value(row, group);
            } else if (sizes.getOrDefault(above, 0L) == 1) {
                groupsAbove.put(row.number(), above);
            }
        }
        if (groupsAbove.values().stream().distinct().count()
                < sizes.values().stream().filter(size -> size > 1).count()) {
            groupsAbove.clear();
        }
    }

    /** Records a doubt if a row's group cell is empty only because it may have been merged with the one above. */
    public void checkGroup(String account, CsvRow row) {
        if (groupsAbove.containsKey(row.number())) {
            say.accept(add(
                    account,
                    row,
                    "has no group, but follows the only row of \"%s\"; write the group in every member's row, or \"none\""
                            .formatted(groupsAbove.get(row.number()))));
        }
    }

    /** Records a row that cannot be used. The reason continues "row 5 ...". */
    public void reject(String account, CsvRow row, String reason) {
        String message = add(account, row, reason);
        firstError = firstError.or(() -> Optional.of(message));
    }

    private String add(String account, CsvRow row, String reason) {
        String message = "row %d %s".formatted(row.number(), reason);
        facts.add(new Fact(account, Fact.Kind.DOUBTFUL_ROW, message));
        return table.place() + ": " + message;
    }

    /** What the store keeps, so that the calculation can withhold these students' grades. */
    public List<Fact> facts() {
        return facts;
    }

    /** The message about the first row that was rejected; empty if none was. */
    public Optional<String> firstError() {
        return firstError;
    }
}
