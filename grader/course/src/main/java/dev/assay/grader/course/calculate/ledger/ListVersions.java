package dev.assay.grader.course.calculate.ledger;

import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Run;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which rows of earlier class lists still count. A row is replaced by a later row that shares an identifier
 * with it, so a corrected id leaves nothing behind. Any other row stays, so a student who leaves keeps their identity.
 *
 * <p>A course may have several lists, and a row in one does not replace a row in another:
 *
 * <ol>
 *   <li>Canvas's gradebook says that s2 has the Canvas number 502. GitHub Classroom's list has s2 with a login.
 *   <li>The student leaves. The next gradebook has no row for them, and Classroom's list is unchanged.
 *   <li>The old gradebook's row stays, because nothing else says whose the uploads of number 502 are.
 * </ol>
 *
 * Another file does replace a row if it has taken the row over, as when a list is renamed or a student moves to the
 * file of another section.
 */
final class ListVersions {
    /** One file in one version of the class lists, with the kinds of platform account that it has. */
    private record Sheet(long version, String file, Set<Identifier.Kind> platforms) {}

    private record Row(Sheet sheet, List<Fact> facts, Set<String> identifiers) {
        boolean hasSection() {
            return facts.stream().anyMatch(fact -> fact.kind() == Fact.Kind.SECTION);
        }
    }

    /** All rows, newest first. */
    private final Map<String, List<Row>> byIdentifier = new HashMap<>();

    /** Each revision's last run, which orders the versions. */
    private final Map<Long, Long> versions = new HashMap<>();

    private ListVersions() {}

    /**
     * The facts that count, for each run.
     *
     * @param lists the runs that read a class list, oldest first
     */
    static Map<Run, List<Fact>> unreplacedRows(List<Run> lists, Map<Long, List<Fact>> byRun) {
        ListVersions versions = new ListVersions();
        Map<Run, List<Row>> rows = new HashMap<>();
        lists.reversed().forEach(run -> rows.put(run, versions.add(run, byRun.get(run.number()))));
        Map<Run, List<Fact>> kept = new HashMap<>();
        rows.forEach((run, all) ->
                kept.put(run, all.stream().flatMap(versions::remainsOf).toList()));
        return kept;
    }

    private List<Row> add(Run run, List<Fact> facts) {
        Set<Identifier.Kind> platforms = facts.stream()
                .map(ListVersions::identifier)
                .filter(text -> text.indexOf(':') > 0)
                .map(text -> Identifier.parse(text).kind())
                .collect(Collectors.toSet());
        // A list that no course file named is a version of its own.
        long version = run.revision() == 0 ? run.number() : versions.computeIfAbsent(run.revision(), _ -> run.number());
        Sheet sheet = new Sheet(version, run.source().name(), platforms);
        Map<String, List<Fact>> byAccount =
                facts.stream().collect(Collectors.groupingBy(Fact::account, LinkedHashMap::new, Collectors.toList()));
        List<Row> rows = new ArrayList<>();
        for (List<Fact> own : byAccount.values()) {
            Row row = new Row(
                    sheet, own, own.stream().map(ListVersions::identifier).collect(Collectors.toSet()));
            row.identifiers()
                    .forEach(text -> byIdentifier
                            .computeIfAbsent(text, _ -> new ArrayList<>())
                            .add(row));
            rows.add(row);
        }
        return rows;
    }

    private static String identifier(Fact fact) {
        boolean isIdentifier = fact.kind() == Fact.Kind.ALIAS
                || (fact.kind() == Fact.Kind.EMAIL && Identifier.isAddress(fact.value()));
        return isIdentifier ? fact.value() : fact.account();
    }

    private Stream<Fact> remainsOf(Row row) {
        if (later(row).anyMatch(other -> replaces(other, row))) {
            return Stream.empty();
        }
        boolean hasLaterSection = later(row).anyMatch(Row::hasSection);
        return row.facts().stream().filter(fact -> fact.kind() != Fact.Kind.SECTION || !hasLaterSection);
    }

    private boolean replaces(Row later, Row row) {
        if (later.sheet().file().equals(row.sheet().file())) {
            return true;
        }
        boolean wasBesideIt = related(row)
                .anyMatch(other -> other.sheet().version() == row.sheet().version()
                        && other.sheet().file().equals(later.sheet().file()));
        // A row that joins two students of another list was a mistake, which staff have fixed by deleting it.
        boolean joinsTwo = related(row).anyMatch(other -> other.sheet().equals(later.sheet()) && !other.equals(later));
        return joinsTwo
                || (!wasBesideIt
                        && later.sheet().platforms().containsAll(row.sheet().platforms()));
    }

    private Stream<Row> later(Row row) {
        return related(row)
                .filter(other -> other.sheet().version() > row.sheet().version());
    }

    /** The rows that share an identifier with one, including itself. */
    private Stream<Row> related(Row row) {
        return row.identifiers().stream().flatMap(text -> byIdentifier.get(text).stream());
    }
}
