package dev.assay.grader.course.write;

import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.people.ClassList;
import dev.assay.grader.course.read.table.LocalNumber;
import dev.assay.grader.course.store.History;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The values that exports have written into platforms' files, which tells them from what an instructor has entered
 * there. All of a student's values are kept, because only the instructor knows which export was uploaded.
 */
public final class ExportedCells {
    private final Function<String, Map<String, Set<String>>> earlier;
    private final ClassList people;
    private final Map<String, Map<String, Set<String>>> stored = new HashMap<>();
    private final Map<String, Map<String, Set<String>>> added = new HashMap<>();

    /** @param earlier see {@link History#exported} */
    public ExportedCells(Function<String, Map<String, Set<String>>> earlier, ClassList people) {
        this.earlier = earlier;
        this.people = people;
    }

    private Set<String> values(Mark mark) {
        Map<String, Set<String>> byAccount = stored.computeIfAbsent(mark.labId(), earlier);
        return people.withId(mark.student().id()).stream()
                .flatMap(person -> person.accounts().stream())
                // A corrected class list may have made the earlier key an alias.
                .flatMap(
                        account -> Stream.concat(Stream.of(account.key(), account.email()), account.aliases().stream()))
                .flatMap(key -> byAccount.getOrDefault(key, Set.of()).stream())
                .collect(Collectors.toCollection(TreeSet::new));
    }

    /** Whether an export has written this value for the student and lab. */
    boolean wrote(Mark mark, String cell) {
        return values(mark).contains(normalized(cell));
    }

    /** Whether a cell has a value from an export, although the student no longer has a grade and awaits none. */
    boolean isObsolete(Mark mark, String cell) {
        return mark.points().isEmpty() && !mark.basis().isWithheld() && !mark.isWaiting() && wrote(mark, cell);
    }

    /** Whether the 0 for missing work would replace something that the instructor has entered. */
    boolean isTypedForMissing(Mark mark, String cell) {
        return mark.isMissing() && !cell.isEmpty() && !wrote(mark, cell);
    }

    void add(Mark mark, String cell) {
        Set<String> values = values(mark);
        if (values.add(normalized(cell))) {
            people.withId(mark.student().id())
                    .ifPresent(person -> added.computeIfAbsent(mark.labId(), _ -> new HashMap<>())
                            .put(person.key(), values));
        }
    }

    /** Stores the values that were added. */
    public void save(History history) {
        added.forEach(history::recordExported);
    }

    private static String normalized(String cell) {
        return LocalNumber.read(cell)
                .map(number -> number.stripTrailingZeros().toPlainString())
                .orElse(cell.toUpperCase(Locale.ROOT));
    }
}
