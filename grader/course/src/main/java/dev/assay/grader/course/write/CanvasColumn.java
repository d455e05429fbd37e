package dev.assay.grader.course.write;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.EditableTable;
import dev.assay.grader.course.read.table.LocalNumber;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Sha256;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.text.Normalizer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Marks in the instructor's own export of a Canvas gradebook. Canvas makes a new assignment of every title that it does
 * not know, and takes an empty cell for a mark that was deleted. So only a column that is there is filled in, for
 * students who have a mark, and its other cells keep their values. Canvas also takes every cell that differs from its
 * current grade for a change, so the file leaves out all assignments in which nothing was filled in.
 *
 * @param file the export with the marks in it, ready to be uploaded
 * @param column the title of the column that was filled in; empty if none was
 * @param notes what the instructor should know about it, a sentence each
 */
public record CanvasColumn(byte[] file, String column, List<String> notes) {
    private static final int MAX_PRINTED_REMARKS = 10;
    private static final String ID = "id";
    private static final String NUMBER = "\\s*\\(\\d+\\)";
    private static final String POINTS_POSSIBLE = "points possible";
    /** What a student can be told by; of equals that which Canvas itself looks at first. */
    private static final List<String> IDS = List.of(ID, "sis user id", "sis login id");
    private static final Set<String> ABOUT_STUDENTS = Set.of(
            ID, "sis user id", "sis login id", "student", "lastname", "firstname", "section", "integration id",
            "root account");
    /** Stands where an assignment is not for a student. */
    private static final String NOT_ASSIGNED = "n/a";

    /** Copies the list. */
    public CanvasColumn {
        notes = List.copyOf(notes);
    }

    /** Fills in the column of the selected lab, or those of all labs. */
    static byte[] fill(Path export, FillRequest request) throws IOException, UnusableDataException {
        Ledger ledger = request.ledger();
        Term term = request.term();
        Map<String, List<Mark>> columns = new LinkedHashMap<>();
        Predicate<Mark> isDue = mark -> PlatformFile.CANVAS.takes(mark, term, request.labId().isPresent());
        for (String lab : request.labId().map(List::of).orElseGet(term::labs)) {
            List<String> open = term.marks(lab).stream().filter(isDue.negate()).map(mark -> mark.student().label()).toList();
            boolean isOpenForAll = open.size() == term.marks(lab).size();
            if (!open.isEmpty()) {
                request.say().accept("%s: not filled in, because the deadline has not passed%s; --lab %s fills it in anyway"
                        .formatted(lab, isOpenForAll ? "" : " for " + String.join(", ", open), lab));
            }
            if (isOpenForAll) {
                continue;
            }
            String title = request.column()
                    .or(() -> term.settings(lab).column())
                    .or(() -> term.settings(lab).title())
                    .or(() -> Optional.of(lab).filter(name -> !ledger.labOf(name).equals(name)))
                    .or(() -> ledger.attempts(lab).stream().findFirst().map(one -> one.score().labTitle()))
                    .orElse(lab);
            if (columns.put(title, request.released().apply(lab)) != null) {
                throw request.usage().apply(
                        "two labs use the column \"%s\"; give each lab its own column in the course file".formatted(title));
            }
        }
        CanvasColumn filled = in(
                export, columns, student -> ledger.classList().withId(student.id()).orElseThrow().identifiers(),
                ledger.classList().people().stream().map(Person::student).filter(one -> ledger.isDropped(one.id())).toList(),
                request.cells(), term.policy(), isDue);
        request.say().accept(filled.column().isEmpty()
                ? "no grade was filled in, so there is nothing to import"
                : "filled in \"%s\"".formatted(filled.column()));
        filled.notes().forEach(request.say());
        List<String> remarks = columns.values().stream().flatMap(List::stream)
                .filter(mark -> isDue.test(mark) && mark.points().isPresent() && !mark.remark().isEmpty())
                .map(mark -> "%s%s: %s".formatted(mark.student().id(), columns.size() > 1 ? ", " + mark.labId() : "", mark.remark()))
                .toList();
        if (remarks.size() > MAX_PRINTED_REMARKS) {
            request.say().accept("Canvas has no column for the %d remarks; the feedback and --format csv have them".formatted(remarks.size()));
        } else {
            remarks.forEach(request.say());
        }
        return filled.file();
    }

    /**
     * Fills in a column for each of several labs. If there are several, a lab without a column is reported and left
     * out.
     *
     * @param labs the marks of each lab by the title of its column, with or without Canvas's number in brackets
     * @param identifiers all that a student is known by
     * @param dropped the students who get no grades, and are reported if the file has them
     * @param policy tells late work, whose cell Canvas may have changed by itself
     * @throws UnusableDataException if this is no Canvas gradebook, or no column can be filled in
     */
    public static CanvasColumn in(
            Path export, Map<String, List<Mark>> labs, Function<Student, List<Identifier>> identifiers,
            List<Student> dropped, ExportedCells cells, Policy policy)
            throws IOException, UnusableDataException {
        return in(export, labs, identifiers, dropped, cells, policy, _ -> true);
    }

    /** The students whose marks are not due still take part in matching, so that nobody else gets their rows. */
    private static CanvasColumn in(
            Path export, Map<String, List<Mark>> labs, Function<Student, List<Identifier>> identifiers,
            List<Student> dropped, ExportedCells cells, Policy policy, Predicate<Mark> isDue)
            throws IOException, UnusableDataException {
        EditableTable table = EditableTable.read(export, CanvasColumn::isHeader)
                .orElseThrow(() -> new UnusableDataException(
                        ("%s is neither a Moodle grading worksheet nor a Canvas gradebook: it has no"
                                + " columns Student and ID. For Blackboard and other platforms, use --format csv and copy the"
                                + " points into their file").formatted(export)));
        Map<String, Integer> columns = new HashMap<>();
        for (int i = 0; i < table.header().size(); i++) {
            columns.putIfAbsent(letters(table.header().text(i)), i);
        }
        Map<Student, List<Identifier>> students = new LinkedHashMap<>();
        labs.values().forEach(marks -> marks.forEach(mark -> students.computeIfAbsent(mark.student(), identifiers)));
        dropped.forEach(student -> students.computeIfAbsent(student, identifiers));
        CanvasRows rows = new CanvasRows(entries(export, table, columns), students);
        CanvasPolicies canvas = new CanvasPolicies(policy, Sha256.hex(table.bytes()));
        List<String> matched = new ArrayList<>();
        List<String> filled = new ArrayList<>();
        List<String> unmatched = new ArrayList<>();
        List<String> notes = new ArrayList<>();
        for (Map.Entry<String, List<Mark>> lab : labs.entrySet()) {
            try {
                List<Integer> found = columnsCalled(table.header(), lab.getKey());
                if (found.size() != 1) {
                    unmatched.add("%s \"%s\"".formatted(found.isEmpty() ? "no assignment" : "several assignments called", lab.getKey()));
                    continue;
                }
                int column = found.getFirst();
                String title = table.header().text(column);
                new Filling(export, table, column, columns).with(lab.getValue().stream().filter(isDue).toList(), rows, cells, canvas)
                        .forEach(note -> notes.add(labs.size() == 1 ? note : title + ": " + note));
                matched.add(title);
                if (table.isWritten(column)) {
                    filled.add(title);
                }
            } catch (UnusableDataException e) {
                if (labs.size() == 1) {
                    throw e;
                }
                notes.add("a lab was skipped: " + e.getMessage());
            }
        }
        if (!unmatched.isEmpty()) {
            notes.add("%s%s has %s; %s one of: %s".formatted(
                    matched.isEmpty() ? "" : "skipped, because ", export, String.join(", ", unmatched),
                    labs.size() == 1 ? "set \"column\" in the course file, or use --lab and --column, with"
                            : "set each assignment's \"column\" in the course file to",
                    IntStream.range(0, table.header().size()).mapToObj(table.header()::text)
                            .filter(title -> letters(title).matches(".*" + NUMBER) && !matched.contains(title))
                            .map("\"%s\""::formatted).reduce("%s, %s"::formatted).orElse("(none; create the assignment in Canvas)")));
        }
        if (matched.isEmpty() && !labs.isEmpty()) {
            throw new UnusableDataException(String.join("; ", notes));
        }
        Filling.note(notes, "dropped, but in this gradebook, so the row is unchanged; if they have enrolled again, remove"
                + " dropped from the course file, or undo the drop",
                dropped.stream().filter(student -> !rows.of(student).isEmpty()).map(Student::label).toList());
        if (!rows.byName().isEmpty()) {
            notes.add("matched by name only; confirm each match with `assay class link STUDENT canvas:NUMBER`: "
                    + String.join(", ", rows.byName()));
        }
        byte[] file = table.bytes(i -> table.isWritten(i) || ABOUT_STUDENTS.contains(letters(table.header().text(i))));
        return new CanvasColumn(file, String.join("\", \"", filled), notes);
    }

    private static List<CanvasRows.Entry> entries(Path export, EditableTable table, Map<String, Integer> columns)
            throws UnusableDataException {
        List<CanvasRows.Entry> entries = new ArrayList<>();
        for (CsvRow row : table.body()) {
            Function<String, String> cell = title -> letters(row.text(columns.getOrDefault(title, -1)));
            String name = cell.apply("student").isEmpty()
                    ? (cell.apply("firstname") + " " + cell.apply("lastname")).strip()
                    : cell.apply("student");
            List<String> ids = IDS.stream().map(cell).toList();
            if (!name.equals(POINTS_POSSIBLE) && !(name + String.join("", ids)).isEmpty()) {
                entries.add(new CanvasRows.Entry(row, ids, name));
            }
        }
        if (entries.isEmpty()) {
            throw new UnusableDataException("%s has no students; export the gradebook from Canvas again".formatted(export));
        }
        return entries;
    }

    private static boolean isHeader(CsvRow row) {
        Set<String> names = IntStream.range(0, row.size())
                .mapToObj(i -> letters(row.text(i)))
                .collect(Collectors.toSet());
        return names.contains(ID) && (names.contains("student") || names.contains("lastname"));
    }

    /** A text as it is compared: however it is typed, and however letters with accents are put together. */
    private static String letters(String text) {
        return Normalizer.normalize(text, Normalizer.Form.NFKC)
                .replaceAll("[\\p{Cf}\\p{Cc}]", "").strip().replaceAll("\\s+", " ").toLowerCase(Locale.ROOT);
    }

    private static List<Integer> columnsCalled(CsvRow header, String title) {
        List<Integer> exact = new ArrayList<>();
        List<Integer> untold = new ArrayList<>();
        for (int i = 0; i < header.size(); i++) {
            String name = letters(header.text(i));
            if (name.equals(letters(title)) && !ABOUT_STUDENTS.contains(name)) {
                exact.add(i);
            }
            if (name.matches(Pattern.quote(letters(title)) + NUMBER)) {
                untold.add(i);
            }
        }
        return exact.isEmpty() ? untold : exact;
    }

    /**
     * One column that is being filled in.
     *
     * @param columns where columns are, by their titles
     */
    private record Filling(Path place, EditableTable table, int column, Map<String, Integer> columns) {
        /** Returns what the instructor should know. */
        List<String> with(List<Mark> marks, CanvasRows rows, ExportedCells cells, CanvasPolicies canvas)
                throws UnusableDataException {
            Optional<CsvRow> aboutPoints = rowOfPointsPossible();
            Optional<BigDecimal> possible =
                    aboutPoints.isPresent() ? Optional.of(pointsPossible(aboutPoints.get())) : Optional.empty();
            char decimalMark = decimalMark();
            List<String> unknown = new ArrayList<>();
            List<String> several = new ArrayList<>();
            List<String> notAssigned = new ArrayList<>();
            int filled = 0;
            List<String> lowered = new ArrayList<>();
            SkippedStudents without = new SkippedStudents();
            for (Mark mark : marks) {
                String id = mark.student().label();
                List<CsvRow> own = rows.of(mark.student());
                String old = own.isEmpty() ? "" : own.getFirst().text(column);
                if (own.size() == 1 && !mark.isExcused() && cells.isObsolete(mark, old)) {
                    table.replace(own.getFirst(), column, "");
                    without.add("a grade from an earlier export no longer counts, so it was cleared", id + " with " + old);
                } else if (mark.points().isEmpty() && !mark.isExcused()) {
                    without.add("no final grade, so the cell is unchanged (%s)".formatted(mark.remark()),
                            old.isEmpty() ? id : id + " with " + old);
                } else if (own.isEmpty()) {
                    unknown.add(id + rows.namesakes(mark.student())
                            .map((" [same name as %s; if they are one person, join them with `assay"
                                    + " class link`]")::formatted)
                            .orElse(""));
                } else if (own.size() > 1) {
                    several.add(id);
                } else if (letters(own.getFirst().text(column)).equals(NOT_ASSIGNED)) {
                    notAssigned.add(id);
                } else {
                    String now = mark.isExcused() ? "EX" : scaled(mark, possible).replace('.', decimalMark);
                    if (!cells.fill(mark, old, now, canvas.author(mark, old, cells), without)) {
                        continue;
                    }
                    table.replace(own.getFirst(), column, now);
                    filled++;
                    if (mark.daysLate() > mark.freeDays()) {
                        lowered.add(id);
                    }
                }
            }
            List<String> notes = new ArrayList<>();
            notes.add("%s, out of %s points".formatted(
                    Wording.count(filled, "grade"), possible.map(points -> points.stripTrailingZeros().toPlainString())
                            .orElseGet(() -> StoredScore.points(marks.getFirst().lab().maxPoints())
                                    + " (the export has no \"Points Possible\" row)")));
            notes.addAll(without.notes());
            note(notes, "not in the export", unknown);
            note(notes, "in several rows of the export, so those rows are unchanged", several);
            note(notes, "not assigned this assignment in Canvas, so no grade was filled in", notAssigned);
            note(notes, "late penalty applied; if the course also has a late policy in Canvas, Canvas will deduct"
                    + " points again", lowered);
            return notes;
        }

        private static void note(List<String> notes, String what, List<String> whom) {
            if (!whom.isEmpty()) {
                notes.add(what + ": " + String.join(", ", whom));
            }
        }

        /** The row with its title; where somebody has lost that, the first one with points and no student. */
        private Optional<CsvRow> rowOfPointsPossible() {
            return table.body().stream()
                    .filter(row -> ABOUT_STUDENTS.stream().anyMatch(title -> text(row, title).equals(POINTS_POSSIBLE)))
                    .findFirst()
                    .or(() -> table.body().stream()
                            .takeWhile(row -> IDS.stream().allMatch(id -> text(row, id).isEmpty()))
                            .filter(row -> LocalNumber.read(row.text(column)).isPresent())
                            .findFirst());
        }

        /** What the assignment is worth. */
        private BigDecimal pointsPossible(CsvRow row) throws UnusableDataException {
            String text = row.text(column);
            return LocalNumber.read(text).filter(number -> number.signum() > 0)
                    .orElseThrow(() -> new UnusableDataException(("%s, line %d: \"Points Possible\" for \"%s\" is"
                            + " \"%s\", so grades cannot be scaled to it; set the assignment's points in Canvas and"
                            + " export again, or enter a number such as 20.00 in that cell").formatted(
                                    place, row.line(), table.header().text(column), text)));
        }

        private static String scaled(Mark mark, Optional<BigDecimal> possible) {
            BigDecimal points = BigDecimal.valueOf(mark.points().orElseThrow(), 2);
            BigDecimal scaled = possible.map(mark::scaledTo).orElse(points);
            return scaled.signum() == 0 ? "0" : scaled.stripTrailingZeros().toPlainString();
        }

        private char decimalMark() {
            List<Integer> numbers = columns.entrySet().stream()
                    .filter(one -> !ABOUT_STUDENTS.contains(one.getKey())).map(Map.Entry::getValue).toList();
            return LocalNumber.decimalMark(
                    table.body().stream().flatMap(row -> numbers.stream().map(row::text)).toList(), table.separator());
        }

        private String text(CsvRow row, String column) {
            return letters(row.text(columns.getOrDefault(column, -1)));
        }
    }
}
