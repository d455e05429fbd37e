package dev.assay.grader.course.write;

import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Account;
import dev.assay.grader.course.read.table.CsvRow;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Finds each student's rows in a Canvas gradebook: by Canvas's number, then by id or address, and by name only if
 * nothing contradicts it.
 */
final class CanvasRows {
    private final List<Entry> entries;
    private final Map<Student, List<Identifier>> students;
    private final Map<String, List<Entry>> found = new HashMap<>();
    private final Set<Integer> taken = new HashSet<>();
    private final List<String> byName = new ArrayList<>();
    private final Map<String, String> namesakes = new HashMap<>();

    /**
     * A student's row.
     *
     * @param ids Canvas's number, the SIS user id and the login; each may be empty
     */
    record Entry(CsvRow row, List<String> ids, String name) {}

    CanvasRows(List<Entry> entries, Map<Student, List<Identifier>> students) {
        this.entries = entries;
        this.students = students;
        Map<String, Student> numbers = owners(student -> values(student, Identifier.Kind.CANVAS));
        entries.forEach(entry -> take(entry, numbers.get(id(entry, 0))));
        matchNames(matchIds());
    }

    /** @return whether any student was found by id, which shows that the gradebook has ids of the same kind */
    private boolean matchIds() {
        Map<String, Student> ids = owners(student -> found.containsKey(student.id())
                ? Stream.empty()
                : has(student, Identifier.Kind.ID) || has(student, Identifier.Kind.EMAIL)
                        ? values(student, Identifier.Kind.ID, Identifier.Kind.EMAIL)
                        // Folders that are named after logins look like GitHub accounts if they are clones.
                        : values(student, Identifier.Kind.GITHUB));
        // One's number in Canvas can be another's at the university: the column that knows most of them is ours.
        List<Integer> columns = Stream.of(0, 1, 2)
                .sorted(Comparator.comparingLong(column -> -entries.stream()
                        .filter(entry -> fitting(entry, column, ids) != null)
                        .count()))
                .toList();
        boolean isAnyFound = false;
        for (int column : columns) {
            Set<String> foundBefore = Set.copyOf(found.keySet());
            for (Entry entry : entries) {
                Student student = fitting(entry, column, ids);
                if (student == null || foundBefore.contains(student.id())) {
                    continue;
                }
                boolean isNumber = id(entry, column).matches("\\d+");
                boolean isConfirmed = !name(student).isEmpty() && Names.agree(name(student), entry.name());
                if (column == columns.getFirst() || !isNumber || isConfirmed) {
                    isAnyFound |= take(entry, student) && !Identifier.isAddress(id(entry, column));
                }
            }
        }
        return isAnyFound;
    }

    private Student fitting(Entry entry, int column, Map<String, Student> ids) {
        Student student = ids.get(id(entry, column));
        boolean isOtherPerson = student != null
                && id(entry, column).matches("\\d+")
                && (Names.areUnrelated(name(student), entry.name())
                        || (column == 0
                                && (has(student, Identifier.Kind.CANVAS)
                                        || !Names.agree(name(student), entry.name()))));
        return isOtherPerson ? null : student;
    }

    private void matchNames(boolean knowsOurIds) {
        if (found.size() == students.size()) {
            return;
        }
        Map<String, Student> names = owners(student -> Stream.of(Names.key(name(student))));
        Map<String, List<Entry>> rows =
                entries.stream().collect(Collectors.groupingBy(entry -> Names.key(entry.name())));
        names.forEach((name, student) -> {
            List<Entry> own = rows.getOrDefault(name, List.of());
            if (found.containsKey(student.id()) || own.isEmpty()) {
                return;
            }
            Entry entry = own.getFirst();
            boolean isContradicted = own.size() > 1
                    || has(student, Identifier.Kind.CANVAS)
                    || values(student, Identifier.Kind.ID).anyMatch(id -> knowsOurIds || id.matches("\\d+"))
                    || (has(student, Identifier.Kind.EMAIL)
                            && entry.ids().stream().anyMatch(Identifier::isAddress));
            if (!isContradicted && take(entry, student)) {
                byName.add("%s as Canvas user %s"
                        .formatted(student.label(), entry.ids().getFirst()));
            } else {
                namesakes.put(
                        student.id(),
                        own.stream()
                                .map(one -> Identifier.canvas(one.ids().getFirst()))
                                .collect(Collectors.joining(" or ")));
            }
        });
    }

    private boolean take(Entry entry, Student student) {
        if (student == null || !taken.add(entry.row().line())) {
            return false;
        }
        found.computeIfAbsent(student.id(), _ -> new ArrayList<>()).add(entry);
        return true;
    }

    /** Students by the features that only one of them has. */
    private Map<String, Student> owners(Function<Student, Stream<String>> features) {
        Map<String, Student> owners = new TreeMap<>();
        Set<String> shared = new HashSet<>(Set.of(""));
        for (Student student : students.keySet()) {
            features.apply(student)
                    .distinct()
                    .filter(one -> owners.put(one, student) != null)
                    .forEach(shared::add);
        }
        owners.keySet().removeAll(shared);
        return owners;
    }

    private Stream<String> values(Student student, Identifier.Kind... kinds) {
        return students.get(student).stream()
                .filter(one -> List.of(kinds).contains(one.kind()))
                .map(Identifier::folded);
    }

    private boolean has(Student student, Identifier.Kind kind) {
        return values(student, kind).findAny().isPresent();
    }

    private static String id(Entry entry, int column) {
        return new Identifier(Identifier.Kind.ID, "", entry.ids().get(column)).folded();
    }

    private static String name(Student student) {
        return Account.of(student).fullName();
    }

    /** A student's rows; one, unless the gradebook lacks the student or repeats them. */
    List<CsvRow> of(Student student) {
        return found.getOrDefault(student.id(), List.of()).stream()
                .map(Entry::row)
                .toList();
    }

    /** Descriptions of the matches that rest on a name alone. */
    List<String> byName() {
        return byName;
    }

    /** The Canvas users who have a student's name but were not matched; empty if there are none. */
    Optional<String> namesakes(Student student) {
        return Optional.ofNullable(namesakes.get(student.id()));
    }
}
