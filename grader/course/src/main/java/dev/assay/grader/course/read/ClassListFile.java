package dev.assay.grader.course.read;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Wording;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Reads a list of students as a platform exports it: a Canvas gradebook or group list, Moodle's participants, grades or
 * worksheet, the roster of Gradescope, Blackboard, GitHub Classroom or Classroom 50, or a table of the instructor's
 * own.
 */
public final class ClassListFile {
    private static final Pattern STAFF =
            Pattern.compile("(?i).*(?:teacher|instructor|assistant|professor|lecturer|tutor|trainer|dozent).*"
                    + "|h?ta|head ta|reader|grader|staff|admin|owner|manager|designer|observer");
    private static final List<String> IDS = List.of(
            "student",
            "id",
            "student id",
            "sid",
            "sis user id",
            "id number",
            "id-nummer",
            "matrikelnummer",
            "user id",
            "identifier",
            "login",
            "username",
            "anmeldename",
            "sis login id",
            "login id");
    /** The titles of a column with the name of a group. */
    public static final List<String> GROUP =
            List.of("group", "group name", "team", "team name", "groups", "gruppe", "gruppen");

    private static final String[] EMAIL = {"email", "email address", "mail", "e-mail-adresse"};
    private static final String[] NAME = {"name", "full name", "student name", "display name", "vollständiger name"};
    private static final String[] FIRST_NAME = {"first name", "given name", "vorname"};
    private static final String[] LAST_NAME = {"last name", "surname", "family name", "nachname"};

    private final DelimitedTable table;
    private final List<Integer> ids = new ArrayList<>();
    private final int canvas;
    private final int github;
    private final int email;
    private final int name;
    private final int firstName;
    private final int lastName;
    private final int group;

    private ClassListFile(DelimitedTable table, boolean isWorksheet) {
        this.table = table;
        boolean isGradebook = table.column("id") >= 0
                && table.column("student", "lastname") >= 0
                && table.column("section", "sis login id", "sis user id") >= 0;
        canvas = isGradebook ? table.column("id") : table.column("canvas", "canvas id", "canvas user id");
        github = table.column("github id") >= 0
                ? table.column("github username", "username", "github id")
                : table.column("github", "github username", "github account");
        email = table.column(EMAIL);
        name = isGradebook ? table.column("student") : table.column(NAME);
        firstName = table.column(FIRST_NAME);
        lastName = table.column(LAST_NAME);
        group = table.column(GROUP.toArray(String[]::new));
        // A worksheet's identifier is valid in one assignment only.
        IDS.stream()
                .map(table::column)
                .filter(column -> !isWorksheet
                        && column >= 0
                        && !List.of(canvas, github, name).contains(column))
                .forEach(ids::add);
    }

    /**
     * Reads a class list, or the groups of the source's lab if it has one.
     *
     * @throws UnusableDataException if it identifies no student, gives two students the same id, or lacks the groups
     */
    public static Reading read(Path file, Source source, Consumer<String> say)
            throws IOException, UnusableDataException {
        return new Reading(source, source.labId().isEmpty() ? students(file, say) : groups(file, say), List.of());
    }

    private static List<Fact> students(Path file, Consumer<String> say) throws IOException, UnusableDataException {
        List<Fact> facts = open(file).facts((key, row) -> List.of(new Fact(key, Fact.Kind.LISTED, "")), say);
        if (facts.isEmpty()) {
            throw new UnusableDataException("%s has only a header; add a row for each student".formatted(file));
        }
        return facts;
    }

    private static List<Fact> groups(Path file, Consumer<String> say) throws IOException, UnusableDataException {
        ClassListFile list = open(file);
        if (list.group < 0) {
            throw new UnusableDataException(
                    "%s has no column \"group\"; add one with each student's group".formatted(file));
        }
        return list.facts(
                (key, row) -> List.of(
                        new Fact(key, Fact.Kind.TEAM, DelimitedTable.value(row, list.group)),
                        new Fact(key, Fact.Kind.TEAM_PLACE, Long.toString(row.number()))),
                say);
    }

    private static ClassListFile open(Path file) throws IOException, UnusableDataException {
        if (!Files.isRegularFile(file)) {
            throw new UnusableDataException("the file %s does not exist".formatted(file));
        }
        DelimitedTable table = DelimitedTable.read(file);
        boolean isWorksheet = MoodleWorksheet.isOne(file);
        return table.fromHeader(rest -> new ClassListFile(rest, isWorksheet).identifiesStudents())
                .map(rest -> new ClassListFile(rest, isWorksheet))
                .orElseThrow(() -> new UnusableDataException(
                        "%s has no column that identifies students; add a column named student, email, github or canvas"
                                .formatted(file)));
    }

    private boolean identifiesStudents() {
        return !ids.isEmpty() || email >= 0 || canvas >= 0 || github >= 0;
    }

    private List<Fact> facts(BiFunction<String, CsvRow, List<Fact>> membership, Consumer<String> say)
            throws UnusableDataException {
        List<Fact> facts = new ArrayList<>();
        Map<String, Student> seen = new HashMap<>();
        int role = table.column("role", "roles", "rolle", "rollen");
        int staff = 0;
        for (CsvRow row : table.body()) {
            if (Stream.of(DelimitedTable.cell(row, role).split(", *", -1)).allMatch(STAFF.asMatchPredicate())) {
                staff++;
                continue;
            }
            List<String> identifiers = identifiers(row);
            String fullName = fullName(row);
            // Canvas has rows for the points possible, and for the account with which teachers try a course.
            if (identifiers.isEmpty() || (canvas >= 0 && fullName.equals("Test Student"))) {
                continue;
            }
            String key = identifiers.getFirst();
            Student student = new Student(key, fullName.isEmpty() ? key : fullName, DelimitedTable.cell(row, email));
            Student earlier = seen.put(key, student);
            if (earlier != null && !earlier.equals(student)) {
                throw new UnusableDataException(
                        "%s: row %d has the id %s, which an earlier row gives to %s; correct one of the two rows"
                                .formatted(table.place(), row.number(), key, earlier.name()));
            }
            facts.addAll(Fact.of(student));
            identifiers.stream()
                    .skip(1)
                    .filter(alias -> !alias.equals(student.email()))
                    .forEach(alias -> facts.add(new Fact(key, Fact.Kind.ALIAS, alias)));
            facts.addAll(membership.apply(key, row));
        }
        if (staff > 0) {
            say.accept("%s: skipped %s with a staff role".formatted(table.place(), Wording.count(staff, "row")));
        }
        return facts;
    }

    /** The best id first. */
    private List<String> identifiers(CsvRow row) {
        return Stream.of(
                        ids.stream().map(column -> DelimitedTable.value(row, column)),
                        Stream.of(DelimitedTable.cell(row, email)).filter(Identifier::isAddress),
                        nonEmpty(row, github).map(Identifier::github),
                        nonEmpty(row, canvas).map(Identifier::canvas))
                .flatMap(Function.identity())
                .filter(text -> !Names.letters(text).isEmpty())
                .distinct()
                .sorted(Comparator.comparing(text -> Identifier.parse(text).kind()))
                .toList();
    }

    private static Stream<String> nonEmpty(CsvRow row, int column) {
        return Stream.of(DelimitedTable.value(row, column)).filter(text -> !text.isEmpty());
    }

    private String fullName(CsvRow row) {
        return Stream.of(
                        nonEmpty(row, name),
                        Stream.of((DelimitedTable.cell(row, firstName) + " " + DelimitedTable.cell(row, lastName))
                                .strip()),
                        // GitHub Classroom's identifier is often a name.
                        identifiers(row).stream()
                                .filter(text -> Identifier.parse(text).kind() == Identifier.Kind.NAME))
                .flatMap(Function.identity())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(text -> text.replaceFirst("^([^,]+), *([^,]+)$", "$2 $1"))
                .orElse("");
    }
}
