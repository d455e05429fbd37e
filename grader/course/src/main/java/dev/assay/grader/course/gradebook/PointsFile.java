package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Action;
import dev.assay.grader.course.DelimitedTable;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.people.Person;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.commons.csv.CSVRecord;

/** Reads manual points from a table with the columns student, item, points and reason, and optionally lab. */
public final class PointsFile {
    private static final BigDecimal MAX_POINTS = BigDecimal.valueOf(1_000);
    private static final int MAX_REASON_CHARS = 1_000;

    private PointsFile() {}

    /**
     * The actions that a table asks for, without those that are in force already. A row for a group gives each member
     * the
     * points, unless the member has a row of their own.
     *
     * @param labId the lab of rows that name none; empty if each row must name one
     * @param labs the ids of the labs that may be named
     * @throws UnusableDataException if any row is invalid; the message lists all such rows
     */
    public static List<Action> read(Path file, String labId, Collection<String> labs, Ledger ledger)
            throws IOException, UnusableDataException {
        DelimitedTable table = DelimitedTable.read(file);
        int student = table.column("student", "id", "email", "email address", "group");
        int points = table.column("points");
        int reason = table.column("reason", "comment");
        int item = table.column("item", "rubric item", "criterion");
        int lab = table.column("lab");
        if (student < 0 || points < 0 || reason < 0) {
            throw new UnusableDataException(
                    "%s: its first line must name the columns student, item, points and reason".formatted(file));
        }
        Map<List<String>, Action> ofStudents = new LinkedHashMap<>();
        Map<List<String>, Action> ofGroups = new LinkedHashMap<>();
        Map<String, Map<String, List<Person>>> groups = new HashMap<>();
        List<String> problems = new ArrayList<>();
        for (CSVRecord row : table.rows().subList(1, table.rows().size())) {
            String rowLab = DelimitedTable.cell(row, lab).isEmpty() ? labId : DelimitedTable.cell(row, lab);
            String rowItem = DelimitedTable.cell(row, item).isEmpty() ? "the rubric" : DelimitedTable.cell(row, item);
            String who = DelimitedTable.cell(row, student);
            String why = DelimitedTable.cell(row, reason);
            List<Person> members =
                    groups.computeIfAbsent(rowLab, ledger::groups).getOrDefault(who, List.of());
            List<Person> people = members.isEmpty() ? ledger.classList().find(who, rowLab) : members;
            Optional<BigDecimal> value = LocalNumber.read(DelimitedTable.cell(row, points))
                    .filter(number -> number.stripTrailingZeros().scale() <= 2
                            && number.abs().compareTo(MAX_POINTS) <= 0);
            Consumer<String> problem = text -> problems.add("row %d: %s".formatted(row.getRecordNumber(), text));
            if (!labs.contains(rowLab)) {
                problem.accept("\"%s\" is not a lab; use --lab, or add a column named lab".formatted(rowLab));
            } else if (people.isEmpty() || (members.isEmpty() && people.size() > 1)) {
                problem.accept("\"%s\" is %s; use an id that `assay class status` lists"
                        .formatted(who, people.isEmpty() ? "not a student or group" : "the name of several students"));
            } else if (value.isEmpty()) {
                problem.accept("the points of %s must be a number with at most two decimal places".formatted(who));
            } else if (why.isEmpty() || why.length() > MAX_REASON_CHARS) {
                problem.accept("%s needs a reason of 1 to %d characters".formatted(who, MAX_REASON_CHARS));
            } else {
                String hundredths =
                        Integer.toString(value.get().movePointRight(2).intValueExact());
                for (Person person : people) {
                    Action action = Action.of(Action.Kind.POINTS, person.key(), hundredths, why)
                            .about(rowLab, rowItem, Optional.empty());
                    if ((members.isEmpty() ? ofStudents : ofGroups).put(key(action, person), action) != null) {
                        problem.accept("%s has points for %s twice; keep one row".formatted(who, rowItem));
                    }
                }
            }
        }
        if (!problems.isEmpty()) {
            throw new UnusableDataException(
                    "%s was not imported:\n  %s".formatted(file, String.join("\n  ", problems)));
        }
        ofGroups.putAll(ofStudents);
        Map<List<String>, Action> inForce = new HashMap<>();
        ledger.actions().stream()
                .filter(action -> action.kind() == Action.Kind.POINTS)
                .forEach(action -> ledger.classList()
                        .owner(action.account())
                        .ifPresent(person -> inForce.put(key(action, person), action)));
        inForce.forEach((key, old) -> ofGroups.computeIfPresent(
                key, (_, now) -> now.value().equals(old.value()) && now.reason().equals(old.reason()) ? null : now));
        return List.copyOf(ofGroups.values());
    }

    private static List<String> key(Action action, Person person) {
        return List.of(action.labId(), person.id(), action.subject().toLowerCase(Locale.ROOT));
    }
}
