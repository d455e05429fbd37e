package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.RubricItem;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.input.lab.NearName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Gives the manual points of one lab to its students, under the current groups and accounts. */
final class ManualPoints {
    private static final int MIN_VALUES_FOR_COPY = 3;
    private static final String UNNAMED_POINTS = "the points between testPoints and maxPoints";

    /** A later constant takes precedence. */
    private enum Rank {
        /** Version 0.1.0 did not record whether points came from a student's row or a group's. */
        UNKNOWN,
        GROUP,
        OWN
    }

    /** @param command the action that imported the row, or a marker's; empty if the course file names its file */
    private record Claim(Rubric.Row row, Rank rank, Optional<Entry> command) {
        boolean isFromBrowser() {
            return command.filter(entry -> entry.decision() instanceof Decision.ItemPoints)
                    .isPresent();
        }

        String source() {
            return Stream.concat(
                            Stream.of(
                                    isFromBrowser()
                                            ? "the marking page"
                                            : row.place().toString()),
                            command.map(Entry::label).stream())
                    .filter(text -> !text.isEmpty())
                    .collect(Collectors.joining(", "));
        }

        String facts() {
            return Evidence.points(row, command);
        }

        String describe() {
            return "%s %s in %s"
                    .formatted(row.item(), row.points().map(StoredScore::points).orElse("empty"), source());
        }
    }

    private final Ledger ledger;
    private final String labId;
    private final LabMarking marking;
    private final Problems problems;
    private final Rubric rubric;
    private final List<RubricItem> items;
    private final Map<String, List<Person>> groups = new HashMap<>();
    private final Map<String, Set<String>> undeclared = new LinkedHashMap<>();
    private final Set<String> enrolled;
    private final List<Claim> unclaimed = new ArrayList<>();
    private final List<Rubric.Row> rows = new ArrayList<>();
    private final Map<String, SortedMap<String, List<Claim>>> claims = new HashMap<>();

    ManualPoints(Ledger ledger, String labId, LabMarking marking, Problems problems) {
        this.marking = marking;
        this.ledger = ledger;
        this.labId = labId;
        this.problems = problems;
        rubric = ledger.rubrics().getOrDefault(labId, Rubric.NONE);
        items = RubricItem.declared(
                ledger.course()
                        .flatMap(course -> course.lab(labId))
                        .map(CourseFile.LabSettings::items)
                        .orElse(List.of()),
                ledger.setting(labId, Setting.RUBRIC_ITEMS));
        ledger.classList()
                .people()
                .forEach(person -> ledger.group(labId, person)
                        .ifPresent(name -> groups.computeIfAbsent(name, _ -> new ArrayList<>())
                                .add(person)));
        for (Entry entry : ledger.entries()) {
            if (entry.decision() instanceof Decision.Award award
                    && award.labId().equals(labId)
                    && !rubric.files().contains(award.place().file())) {
                Rank rank =
                        award.isGroup() ? Rank.GROUP : award.place().equals(Place.UNKNOWN) ? Rank.UNKNOWN : Rank.OWN;
                add(
                        new Claim(
                                new Rubric.Row(
                                        labId,
                                        award.recipient(),
                                        award.item(),
                                        Optional.of(award.points()),
                                        entry.reason(),
                                        award.place()),
                                rank,
                                Optional.of(entry)),
                        award.isGroup()
                                ? groups.getOrDefault(award.recipient(), List.of())
                                : ledger.owner(award.recipient()).stream().toList());
            }
        }
        ledger.people().forEach(this::addFromBrowser);
        enrolled = ledger.people().stream().map(Person::id).collect(Collectors.toSet());
        for (Rubric.Row row : rubric.rows()) {
            Optional<Person> student = student(row);
            List<Person> group = groups.get(row.recipient());
            if (group != null && student.isPresent() && !group.equals(List.of(student.get()))) {
                problems.add(
                        ProblemType.GROUP_OR_STUDENT,
                        labId,
                        Stream.concat(group.stream(), student.stream())
                                .map(Person::id)
                                .toList(),
                        row.recipient(),
                        Released.VALUE.of(row.recipient()));
            }
            add(
                    new Claim(row, group != null ? Rank.GROUP : Rank.OWN, Optional.empty()),
                    group != null ? group : student.stream().toList());
        }
    }

    private void addFromBrowser(Person person) {
        for (Entry entry : marking.sheet(person.id()).map(MarkSheet::points).orElse(List.of())) {
            Decision.ItemPoints given = (Decision.ItemPoints) entry.decision();
            Rubric.Row row = new Rubric.Row(labId, person.id(), given.item(), given.points(), "", Place.UNKNOWN);
            Rank rank = ledger.group(labId, person).isPresent() ? Rank.GROUP : Rank.OWN;
            add(new Claim(row, rank, Optional.of(entry)), List.of(person));
        }
    }

    List<RubricItem> items() {
        return items;
    }

    /** An upload under a team's name looks like a student, but gets no grade. */
    private Optional<Person> student(Rubric.Row row) {
        return ledger.classList()
                .findOne(row.recipient(), labId)
                .filter(person -> enrolled.contains(person.id()) || ledger.isDropped(person.id()));
    }

    private void add(Claim claim, List<Person> people) {
        if (declared(claim.row().item()).kind() == RubricItem.Kind.IGNORED) {
            return;
        }
        rows.add(claim.row());
        if (people.isEmpty()
                && claim.row().points().isPresent()
                && !ledger.hasLeftUnlisted(claim.row().recipient())) {
            unclaimed.add(claim);
        }
        people.forEach(person -> claims.computeIfAbsent(person.id(), _ -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                .computeIfAbsent(claim.row().item(), _ -> new ArrayList<>())
                .add(claim));
    }

    /** An item that is not declared counts as written, but withholds the grade. */
    private RubricItem declared(String item) {
        return RubricItem.find(items, item).orElseGet(() -> RubricItem.named(item, RubricItem.Kind.LISTED));
    }

    private boolean hasRow(String studentId, String item) {
        return claims.containsKey(studentId) && claims.get(studentId).containsKey(item);
    }

    /**
     * The students whose grade a row could change. An unknown name may mean a similar one, or anyone who lacks an
     * item that most students have. A row without a name may continue the row above, which may be the header.
     */
    private List<String> affected(Rubric.Row row, Set<String> calculated) {
        List<Person> named =
                groups.getOrDefault(row.recipient(), student(row).stream().toList());
        if (!named.isEmpty()) {
            return named.stream().map(Person::id).filter(calculated::contains).toList();
        }
        if (row.recipient().chars().noneMatch(Character::isLetterOrDigit)) {
            List<String> above = rubric.cells()
                    .filter(other -> !other.recipient().equals(row.recipient()))
                    .filter(other -> other.place().file().equals(row.place().file()))
                    .filter(other -> other.place().row() < row.place().row())
                    .max(Comparator.comparingLong(other -> other.place().row()))
                    .map(other -> affected(other, calculated))
                    .orElse(List.of());
            return calculated.stream()
                    .filter(id -> above.contains(id) || !hasRow(id, row.item()))
                    .toList();
        }
        Set<String> similar = Stream.concat(
                        NearName.of(row.recipient(), calculated).stream(),
                        Stream.concat(
                                        ledger.classList().find(row.recipient(), labId).stream(),
                                        NearName.of(row.recipient(), groups.keySet()).stream()
                                                .flatMap(name -> groups.get(name).stream()))
                                .map(Person::id))
                .collect(Collectors.toSet());
        boolean isUsual = !declared(row.item()).isOptional()
                && 2 * calculated.stream().filter(id -> hasRow(id, row.item())).count() >= calculated.size();
        return calculated.stream()
                .filter(id -> similar.contains(id)
                        || differBySwap(id, row.recipient())
                        || sharesName(id, row.recipient())
                        || (isUsual && !hasRow(id, row.item())))
                .toList();
    }

    /** Whether a text such as "A. Ash" has a word of the student's name. */
    private boolean sharesName(String id, String text) {
        String name = ledger.classList()
                .withId(id)
                .map(person -> person.student().name())
                .orElse("");
        return Stream.of(text.split("\\P{L}+"))
                .filter(word -> word.length() > 1)
                .anyMatch(word -> Stream.of(name.split("\\P{L}+")).anyMatch(word::equalsIgnoreCase));
    }

    /** Whether two neighboring characters have changed places, which in a short id is too much for {@link NearName}. */
    private static boolean differBySwap(String id, String text) {
        return id.length() == text.length()
                && IntStream.range(1, id.length())
                        .anyMatch(at -> text.equalsIgnoreCase(
                                id.substring(0, at - 1) + id.charAt(at) + id.charAt(at - 1) + id.substring(at + 1)));
    }

    /** The claim of the highest rank that has points; of equal ones the last. */
    private static Optional<Claim> winner(List<Claim> all) {
        return all.stream()
                .filter(claim -> claim.row().points().isPresent())
                .reduce((one, next) -> next.rank().compareTo(one.rank()) >= 0 ? next : one);
    }

    private Collection<List<Claim>> byItem(Student student) {
        return claims.getOrDefault(student.id(), Collections.emptySortedMap()).values();
    }

    /** A student's points, sorted by item, with or without those from the browser. */
    List<Standing.Item> of(Student student, boolean withBrowser) {
        return byItem(student).stream()
                .map(all -> all.stream()
                        .filter(one -> withBrowser || !one.isFromBrowser())
                        .toList())
                .flatMap(all -> winner(all).stream())
                .map(claim -> new Standing.Item(
                        claim.row().item(),
                        declared(claim.row().item()).effect(claim.row().points().orElseThrow()),
                        claim.row().reason(),
                        claim.source()))
                .toList();
    }

    /** Reports the problems with the manual points in calculated grades, and returns what is still to be marked. */
    List<Unmarked> check(List<Mark> marks, CourseFile.LabSettings lab) {
        boolean hasAttempts = marks.stream().anyMatch(mark -> mark.attempt().isPresent());
        Set<String> calculated =
                marks.stream().map(mark -> mark.student().id()).collect(Collectors.toCollection(TreeSet::new));
        Set<String> invalid = checkRows(calculated);
        marking.checkUnclaimed(marks, problems);
        for (Mark mark : marks) {
            byItem(mark.student()).forEach(all -> winner(all).ifPresent(winner -> check(mark.student(), winner, all)));
            marking.check(
                    mark,
                    byItem(mark.student()).stream()
                            .flatMap(all -> winner(all).stream())
                            .anyMatch(Claim::isFromBrowser),
                    problems);
            boolean hasOnlyManualPoints =
                    !mark.basis().standing().manualPoints().isEmpty()
                            && !mark.isWaiting()
                            && mark.basis().standing().attempts().isEmpty();
            if (hasOnlyManualPoints && (hasAttempts || lab.namesSubmissions())) {
                problems.add(
                        hasAttempts ? ProblemType.POINTS_WITHOUT_WORK : ProblemType.ONLY_MANUAL_POINTS,
                        labId,
                        mark.student());
            }
        }
        int reserved = lab.maxPoints() - lab.testPoints();
        if (items.isEmpty() && (!rows.isEmpty() || !undeclared.isEmpty())) {
            undeclared.clear();
            undeclared.put("no item is declared", calculated);
        }
        if (!undeclared.isEmpty()) {
            undeclared.forEach((text, students) ->
                    problems.add(ProblemType.DOUBTFUL_ITEM, labId, List.copyOf(students), text, Evidence.of("", text)));
            String proposal = RubricProposal.items(items, rows, rubric.flaws(), reserved);
            problems.add(ProblemType.DOUBTFUL_ITEM, labId, List.of(), "proposal: " + proposal, Evidence.of());
        }
        List<Unmarked> unmarked = unmarked(marks, invalid, lab);
        unmarked.forEach(one -> problems.add(
                ProblemType.UNMARKED,
                labId,
                one.students().stream().map(Student::id).toList(),
                one.describe(),
                Evidence.of(one.describe())));
        return unmarked;
    }

    /** @param invalid the students who may have a mark in a row that cannot be read */
    private List<Unmarked> unmarked(List<Mark> marks, Set<String> invalid, CourseFile.LabSettings lab) {
        List<Mark> toMark = marks.stream()
                .filter(mark -> mark.points().isPresent() && !mark.isMissing())
                .toList();
        // A stored item is expected only as long as the rubric has it, because staff cannot delete its declaration.
        List<RubricItem> required = items.stream()
                .filter(item -> !item.isOptional())
                .filter(item -> item.kind() != RubricItem.Kind.AS_WRITTEN
                        || rows.stream().anyMatch(row -> row.item().equalsIgnoreCase(item.name())))
                .toList();
        Map<String, List<Student>> waiting = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        for (Mark mark : toMark) {
            Stream<String> absent =
                    invalid.contains(mark.student().id()) ? Stream.empty() : absentItems(mark, required, lab);
            Stream.concat(blankItems(mark.student()), absent)
                    .forEach(item -> waiting.computeIfAbsent(item, _ -> new ArrayList<>())
                            .add(mark.student()));
        }
        // Any row of a file that is still to come could change any grade.
        List<String> files = ledger.setting(labId, Setting.AWAITED_RUBRICS)
                .orElse("")
                .lines()
                .toList();
        if (!files.isEmpty() && !toMark.isEmpty()) {
            waiting.remove(UNNAMED_POINTS);
            files.forEach(
                    file -> waiting.put(file, toMark.stream().map(Mark::student).toList()));
        }
        return waiting.entrySet().stream()
                .map(one -> new Unmarked(one.getKey(), files.contains(one.getKey()), one.getValue(), toMark.size()))
                .toList();
    }

    private Stream<String> blankItems(Student student) {
        return byItem(student).stream()
                .filter(all -> winner(all).isEmpty())
                .map(List::getLast)
                .filter(claim -> !isWaived("EMPTY_RUBRIC_CELL", student, Released.STUDENT_VALUE.of(claim.facts())))
                .map(claim -> declared(claim.row().item()))
                .filter(item -> !item.isOptional() || item.kind() == RubricItem.Kind.AS_WRITTEN)
                .map(RubricItem::name);
    }

    /** The required items for which a student has no row. Points that the tests leave need a row, too. */
    private Stream<String> absentItems(Mark mark, List<RubricItem> required, CourseFile.LabSettings lab) {
        Student student = mark.student();
        int reserved = lab.maxPoints() - lab.testPoints();
        boolean lacksAllPoints =
                reserved > 0 && mark.attempt().isPresent() && byItem(student).isEmpty();
        if (lacksAllPoints && isWaived("NO_RUBRIC_POINTS", student, Evidence.of(reserved))) {
            return Stream.empty();
        }
        if (lacksAllPoints && required.isEmpty() && !RubricItem.areDeclared(lab.items())) {
            return Stream.of(UNNAMED_POINTS);
        }
        return required.stream()
                .filter(item -> item.kind() != RubricItem.Kind.AS_WRITTEN
                        || mark.attempt().isPresent())
                .map(RubricItem::name)
                .filter(item -> !hasRow(student.id(), item))
                .filter(item -> lacksAllPoints || !isWaived("ITEM_MISSING", student, Evidence.of(item)));
    }

    /** Whether the history has staff's decision to release a grade without a mark. */
    private boolean isWaived(String cause, Student student, Evidence evidence) {
        return problems.isAccepted(ProblemType.UNMARKED, labId, student.id(), evidence.causedBy(cause));
    }

    private void addUndeclared(String text, List<String> students, Evidence evidence) {
        if (!problems.isAccepted(ProblemType.DOUBTFUL_ITEM, labId, "", evidence)) {
            undeclared.computeIfAbsent(text, _ -> new TreeSet<>()).addAll(students);
        }
    }

    /** Reports the rows and cells that do not count, and returns the students whom an invalid one may belong to. */
    private Set<String> checkRows(Set<String> calculated) {
        unclaimed.forEach(claim -> problems.add(
                ProblemType.UNKNOWN_RECIPIENT,
                labId,
                affected(claim.row(), calculated),
                "\"%s\" (%s)".formatted(claim.row().recipient(), claim.describe()),
                Released.RECIPIENT.of(claim.row().recipient(), claim.facts())));
        Set<String> invalid = new HashSet<>();
        for (Rubric.Flaw flaw :
                rubric.without(ledger::hasLeftUnlisted, text -> text).flaws()) {
            Rubric.Row cell = flaw.cell();
            String column = cell.item() + " in " + cell.place().file();
            if (flaw.kind() == Rubric.Flaw.Kind.INVALID) {
                List<String> affected = affected(cell, calculated);
                if (!affected.isEmpty() || student(cell).isEmpty()) {
                    invalid.addAll(affected);
                    problems.add(
                            ProblemType.INVALID_POINTS,
                            labId,
                            affected,
                            cell.place() + ": " + flaw.text(),
                            Evidence.of(column, cell.recipient()));
                }
            } else if (flaw.kind() != Rubric.Flaw.Kind.IGNORED) {
                addUndeclared(column + " " + flaw.text(), affected(cell, calculated), Evidence.of(column, flaw.kind()));
            }
        }
        return invalid;
    }

    /** Reports the files whose points already count in a lab that is due earlier. */
    void checkReuse(String earlierLab) {
        record Cell(String recipient, String item, Optional<Integer> points, long row) {}
        Function<Rubric, Map<String, Set<Cell>>> byFile = one -> one.rows().stream()
                .filter(row -> row.points().isPresent())
                .collect(Collectors.groupingBy(
                        row -> row.place().file(),
                        TreeMap::new,
                        Collectors.mapping(
                                row -> new Cell(
                                        row.recipient(),
                                        row.item(),
                                        row.points(),
                                        row.place().row()),
                                Collectors.toSet())));
        Rubric earlier = ledger.rubrics().getOrDefault(earlierLab, Rubric.NONE);
        // Most rubrics differ in their first row, which saves comparing all rows of every pair of labs.
        if (Collections.disjoint(earlier.files(), rubric.files())
                && (earlier.rows().size() != rubric.rows().size()
                        || IntStream.range(0, rubric.rows().size())
                                .anyMatch(i -> !rubric.rows()
                                        .get(i)
                                        .points()
                                        .equals(earlier.rows().get(i).points())))) {
            return;
        }
        Map<String, Set<Cell>> others = byFile.apply(earlier);
        byFile.apply(rubric)
                .forEach((file, cells) -> others.forEach((other, theirs) -> {
                    if (file.equals(other)
                            ? !Collections.disjoint(cells, theirs)
                            : cells.equals(theirs)
                                    && cells.stream()
                                                    .map(Cell::points)
                                                    .distinct()
                                                    .count()
                                            >= MIN_VALUES_FOR_COPY) {
                        problems.add(
                                ProblemType.REUSED_RUBRIC,
                                labId,
                                "",
                                "%s has the points of %s".formatted(file, earlierLab),
                                Evidence.of(file, earlierLab));
                    }
                }));
    }

    private void check(Student student, Claim winner, List<Claim> all) {
        int points = winner.row().points().orElseThrow();
        RubricItem item = declared(winner.row().item());
        if (item.kind() == RubricItem.Kind.LISTED
                || (item.kind() == RubricItem.Kind.AS_WRITTEN && !item.allows(points))) {
            addUndeclared(item.name() + " is not declared", List.of(student.id()), Evidence.of(item.name()));
        } else if (!item.allows(points)) {
            problems.add(
                    ProblemType.OUT_OF_RANGE,
                    labId,
                    student,
                    "%s; allowed are %s to %s"
                            .formatted(
                                    winner.describe(), StoredScore.points(item.min()), StoredScore.points(item.max())),
                    Evidence.of(item.name(), points));
        }
        List<Claim> rivals = all.stream()
                .filter(other ->
                        other.rank() == winner.rank() && other.row().points().isPresent())
                .filter(other -> other.command().isEmpty()
                        || !other.row().points().equals(winner.row().points()))
                .toList();
        if (winner.command().isEmpty() && rivals.size() > 1) {
            problems.add(
                    ProblemType.POINTS_TWICE,
                    labId,
                    student,
                    rivals.stream().map(Claim::describe).collect(Collectors.joining(" and ")),
                    Released.STUDENT_VALUE.of(rivals.stream().map(Claim::facts).collect(Collectors.joining(" and "))));
        } else if (winner.command()
                .filter(_ -> !winner.isFromBrowser())
                .filter(entry -> !rubric.files().isEmpty() || ledger.isLeftOver(entry))
                .isPresent()) {
            problems.add(
                    ProblemType.LEFTOVER_POINTS,
                    labId,
                    student,
                    winner.describe(),
                    Released.STUDENT_VALUE.of(winner.facts()));
        }
    }
}
