package dev.assay.grader.course.read;

import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.model.Fact;
import dev.assay.grader.course.model.Identifier;
import dev.assay.grader.course.model.Names;
import dev.assay.grader.course.model.Reading;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.read.table.Columns;
import dev.assay.grader.course.read.table.CsvRow;
import dev.assay.grader.course.read.table.DelimitedTable;
import dev.assay.grader.input.intake.Wording;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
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
    private static final Pattern POSSIBLE_ID = Pattern.compile("[\\w.-]*[a-z][\\w.-]*|[A-Z]*\\d{4,}");

    /** Neither an id nor a name: a footnote's sign, label, count or date, a long text, or an English phrase. */
    private static final Pattern FOOTNOTE =
            Pattern.compile("[*\\u2020\\u2021\\u00B9].*|[(\\[#].* .*|.*:(?: .*)?|.* \\d+[-./]\\d+[-./]\\d.*"
                    + "|\\d+[.)]? [Ss]tudents?|(?:\\S+ ){6}.*|.* (?:by|the|of|is|are|was|has|for|from|on|in|to) .*");

    private static final int MAX_TITLE_ROWS = 10;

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
        email = table.column(Columns.EMAIL);
        name = isGradebook ? table.column("student") : table.column(Columns.NAME);
        firstName = table.column(Columns.FIRST_NAME);
        lastName = table.column(Columns.LAST_NAME);
        group = table.column(Columns.GROUP);
        // A worksheet's identifier is valid in one assignment only.
        Columns.IDS.stream()
                .map(table::column)
                .filter(column -> !isWorksheet
                        && column >= 0
                        && !List.of(canvas, github, name).contains(column))
                .forEach(ids::add);
    }

    /**
     * Reads a class list, or the groups of the source's lab if it has one.
     *
     * @param isListed whether an account with this key is on a class list already; such accounts keep their keys
     * @throws UnusableDataException if it identifies no student or lacks the groups, or if it was named on the command
     *     line and has a row that cannot be used
     */
    public static Reading read(Path file, Source source, Predicate<String> isListed, Consumer<String> say)
            throws IOException, UnusableDataException {
        return read(file, source, false, isListed, say);
    }

    /** The same. In a list without a column of sections, Moodle's groups can stand for them. */
    public static Reading read(
            Path file, Source source, boolean groupsAreSections, Predicate<String> isListed, Consumer<String> say)
            throws IOException, UnusableDataException {
        ClassListFile list = open(file);
        boolean isGroups = !source.labId().isEmpty();
        if (isGroups && list.group < 0) {
            throw new UnusableDataException(
                    "%s has no column \"group\"; add one with each student's group".formatted(file));
        }
        DoubtfulRows doubts = new DoubtfulRows(list.table, say);
        int titled = list.table.column("section", "sections", "section name");
        int section = titled < 0 && groupsAreSections ? list.table.column("groups", "gruppen") : titled;
        List<Fact> facts = list.facts(isGroups, section, isListed, doubts, say);
        if (facts.isEmpty() && !isGroups) {
            throw new UnusableDataException("%s has only a header; add a row for each student".formatted(file));
        }
        facts.removeIf(fact -> fact.kind() == Fact.Kind.SECTION && source.role() != Source.Role.CLASS_LIST);
        facts.addAll(doubts.facts());
        return new Reading(source, facts, List.of());
    }

    private static ClassListFile open(Path file) throws IOException, UnusableDataException {
        DelimitedTable table = DelimitedTable.read(file);
        boolean isWorksheet = MoodleWorksheet.isOne(file);
        return table.fromHeader(rest -> new ClassListFile(rest, isWorksheet).isHeaded(isWorksheet))
                .map(rest -> new ClassListFile(rest, isWorksheet))
                .orElseThrow(() -> new UnusableDataException(
                        "%s has no column that identifies students; add a column named student, email, github or canvas"
                                .formatted(file)));
    }

    /**
     * Whether the first row is the header. A title such as "ID,CS101" also names a column of ids, but has only a label
     * and a value, and a row with more known titles follows it.
     */
    private boolean isHeaded(boolean isWorksheet) {
        List<CsvRow> rows = table.rows();
        boolean mayBeLabel = knownTitles() == 1
                && rows.getFirst().values().stream()
                                .filter(cell -> !cell.isBlank())
                                .count()
                        <= 2;
        return mayBeHeader()
                && IntStream.range(1, mayBeLabel ? Math.min(rows.size(), MAX_TITLE_ROWS) : 1)
                        .mapToObj(row -> new ClassListFile(table.from(row), isWorksheet))
                        .noneMatch(below -> below.mayBeHeader() && below.knownTitles() > 1);
    }

    /** No column's title is an email address. */
    private boolean mayBeHeader() {
        boolean identifiesStudents = !ids.isEmpty() || email >= 0 || canvas >= 0 || github >= 0;
        return identifiesStudents
                && table.rows().getFirst().values().stream().map(String::strip).noneMatch(Identifier::isAddress);
    }

    private long knownTitles() {
        return Stream.concat(
                        ids.stream(),
                        Stream.of(
                                canvas,
                                github,
                                email,
                                name,
                                firstName,
                                lastName,
                                group,
                                table.column("section", "role")))
                .filter(column -> column >= 0)
                .distinct()
                .count();
    }

    /**
     * Version 0.2.0 knew fewer id columns, and kept Brightspace's "#". A course that began with it keeps its keys,
     * because exports and acceptances refer to them.
     */
    private Function<CsvRow, Optional<String>> olderKeys(Predicate<String> isListed) {
        Set<Integer> titled = Columns.OLDER_IDS.stream().map(table::column).collect(Collectors.toSet());
        List<Integer> older = ids.stream().filter(titled::contains).toList();
        List<CsvRow> body = table.body();
        return Stream.of("", "#")
                .<Function<CsvRow, Optional<String>>>map(prefix ->
                        row -> identifiers(row, older).stream().findFirst().map(prefix::concat))
                .filter(keys -> body.stream()
                        .anyMatch(row -> keys.apply(row)
                                .filter(key -> !key.equals(identifiers(row, ids).getFirst()) && isListed.test(key))
                                .isPresent()))
                .findFirst()
                .orElse(_ -> Optional.empty());
    }

    private List<Fact> facts(
            boolean isGroups, int section, Predicate<String> isListed, DoubtfulRows doubts, Consumer<String> say)
            throws UnusableDataException {
        Function<CsvRow, Optional<String>> olderKeys = olderKeys(isListed);
        List<String> mangled = new ArrayList<>();
        List<Fact> facts = new ArrayList<>();
        Map<String, Student> seen = new HashMap<>();
        int role = table.column("role", "roles", "rolle", "rollen");
        int staff = 0;
        List<CsvRow> body = new ArrayList<>(table.body());
        for (CsvRow row : table.body().stream().filter(this::isFootnote).toList()) {
            body.remove(row);
            say.accept("%s: skipped row %d, which has a note in place of an id".formatted(table.place(), row.number()));
        }
        List<Long> unidentified = new ArrayList<>();
        for (CsvRow row : body) {
            if (Stream.of(DelimitedTable.cell(row, role).split(", *", -1)).allMatch(STAFF.asMatchPredicate())) {
                staff++;
                continue;
            }
            List<String> identifiers = Stream.concat(olderKeys.apply(row).stream(), identifiers(row, ids).stream())
                    .distinct()
                    .toList();
            String fullName = fullName(row);
            // A Canvas gradebook has rows such as "Points Possible" above its students.
            boolean isHeading = canvas >= 0 && canvas == table.column("id") && seen.isEmpty();
            if (identifiers.isEmpty()
                    && !isHeading
                    && (!fullName.isEmpty()
                            || DelimitedTable.formulaError(row, ids).isPresent())) {
                unidentified.add(row.number());
            }
            if (identifiers.isEmpty() || (canvas >= 0 && isCanvasTestStudent(fullName))) {
                continue;
            }
            String key = identifiers.getFirst();
            List<String> usable = new ArrayList<>();
            for (String id : identifiers) {
                DelimitedTable.mangledId(Identifier.parse(id).value(), isListed)
                        .ifPresentOrElse(
                                why -> mangled.add("%s: row %d %s".formatted(table.place(), row.number(), why)),
                                () -> usable.add(id));
            }
            if (!usable.contains(key)) {
                // Without the row, a member would lose the group's work unnoticed.
                if (isGroups) {
                    throw new UnusableDataException(mangled.getLast());
                }
                continue;
            }
            if (isShifted(row)) {
                doubts.reject(
                        key,
                        row,
                        "has more cells than the header; put quotation marks around a cell that contains a comma");
                continue;
            }
            Student student = new Student(key, fullName.isEmpty() ? key : fullName, DelimitedTable.cell(row, email));
            Student earlier = seen.putIfAbsent(key, student);
            if (earlier != null && !earlier.equals(student)) {
                doubts.reject(
                        key,
                        row,
                        "has the id %s, which an earlier row gives to %s; correct one of the two rows"
                                .formatted(key, earlier.name()));
                continue;
            }
            facts.addAll(Fact.of(student));
            usable.stream()
                    .skip(1)
                    .filter(alias -> !alias.equals(student.email()))
                    .forEach(alias -> facts.add(new Fact(key, Fact.Kind.ALIAS, alias)));
            Optional<String> error = DelimitedTable.formulaError(row, List.of(group));
            if (!isGroups) {
                facts.add(new Fact(key, Fact.Kind.LISTED, ""));
                nonEmpty(row, section).forEach(cell -> facts.add(new Fact(key, Fact.Kind.SECTION, cell)));
            } else if (error.isPresent()) {
                doubts.reject(key, row, "has %s in place of a group".formatted(error.get()));
            } else {
                doubts.checkGroup(key, row);
                facts.add(new Fact(key, Fact.Kind.TEAM, DelimitedTable.value(row, group)));
                facts.add(new Fact(key, Fact.Kind.TEAM_PLACE, Long.toString(row.number())));
            }
        }
        if (facts.isEmpty() && !mangled.isEmpty()) {
            throw new UnusableDataException(mangled.getFirst());
        }
        mangled.forEach(say);
        if (!unidentified.isEmpty()) {
            say.accept("%s: skipped the rows %s, which have no id or email address"
                    .formatted(table.place(), unidentified));
        }
        if (ids.isEmpty() && canvas < 0 && github < 0) {
            reportPossibleIds(body, say);
        }
        if (staff > 0) {
            say.accept("%s: skipped %s with a staff role".formatted(table.place(), Wording.count(staff, "row")));
        }
        return facts;
    }

    /** Whether a comma in a cell, as in a name, may have moved the later cells into other columns. */
    private boolean isShifted(CsvRow row) {
        return IntStream.range(table.rows().getFirst().size(), row.size())
                .anyMatch(column -> !DelimitedTable.cell(row, column).isEmpty());
    }

    private boolean isFootnote(CsvRow row) {
        List<String> texts = identifiers(row, ids).stream()
                .map(text -> Identifier.parse(text).value())
                .toList();
        return texts.stream().anyMatch(FOOTNOTE.asMatchPredicate())
                && texts.stream().noneMatch(text -> text.matches("[\\w.@+-]+"));
    }

    /** Whether a name is that of the account with which teachers try a Canvas course. */
    public static boolean isCanvasTestStudent(String name) {
        return Names.key(name).equals(Names.key("Test Student"));
    }

    /** Institutions have their own words for a login, and a title alone cannot show that a column has them. */
    private void reportPossibleIds(List<CsvRow> body, Consumer<String> say) {
        CsvRow header = table.rows().getFirst();
        IntStream.range(0, body.size() > 1 ? header.size() : 0)
                .filter(column -> !List.of(name, firstName, lastName, group).contains(column))
                .filter(column -> body.stream()
                                .map(row -> row.text(column))
                                .filter(POSSIBLE_ID.asMatchPredicate())
                                .distinct()
                                .count()
                        == body.size())
                .forEach(column -> say.accept(
                        "%s: the column \"%s\" is not used; if it has the students' ids, rename it to \"student\""
                                .formatted(table.place(), header.text(column))));
    }

    /** The best id first. */
    private List<String> identifiers(CsvRow row, List<Integer> idColumns) {
        return Stream.of(
                        idColumns.stream().flatMap(column -> nonEmpty(row, column)),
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
        return Stream.of(DelimitedTable.value(row, column))
                .filter(text -> !text.isEmpty()
                        && DelimitedTable.formulaError(row, List.of(column)).isEmpty());
    }

    private String fullName(CsvRow row) {
        return Stream.of(
                        nonEmpty(row, name),
                        Stream.of((DelimitedTable.cell(row, firstName) + " " + DelimitedTable.cell(row, lastName))
                                .strip()),
                        // GitHub Classroom's identifier is often a name.
                        identifiers(row, ids).stream()
                                .filter(text -> Identifier.parse(text).kind() == Identifier.Kind.NAME))
                .flatMap(Function.identity())
                .filter(text -> !text.isEmpty())
                .findFirst()
                .map(text -> text.replaceFirst("^([^,]+), *([^,]+)$", "$2 $1"))
                .orElse("");
    }
}
