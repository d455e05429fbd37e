package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.Evidence.Released;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.Place;
import dev.assay.grader.course.model.Rubric;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.lab.NearName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Gives the manual points of one lab to its students, under the current groups and accounts. */
final class ManualPoints {
    private static final int MIN_ROWS_FOR_CONSTANT = 5;

    /** A later constant takes precedence. */
    private enum Rank {
        /** Version 0.1.0 did not record whether points came from a student's row or a group's. */
        UNKNOWN,
        GROUP,
        OWN
    }

    /** @param command the action that imported the row; empty if the course file names its file */
    private record Claim(Rubric.Row row, Rank rank, Optional<Entry> command) {
        String source() {
            return Stream.concat(Stream.of(row.place().toString()), command.map(Entry::label).stream())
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
    private final Problems problems;
    private final Rubric rubric;
    private final Map<String, SortedMap<String, List<Claim>>> claims = new HashMap<>();

    ManualPoints(Ledger ledger, String labId, Problems problems) {
        this.ledger = ledger;
        this.labId = labId;
        this.problems = problems;
        rubric = ledger.rubrics().getOrDefault(labId, new Rubric(List.of(), List.of()));
        Map<String, List<Person>> groups = new HashMap<>();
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
        Set<String> enrolled = ledger.people().stream().map(Person::id).collect(Collectors.toSet());
        for (Rubric.Row row : rubric.rows()) {
            // An upload under a team's name looks like a student, but gets no grade.
            Optional<Person> student = ledger.classList()
                    .findOne(row.recipient(), labId)
                    .filter(person -> enrolled.contains(person.id()) || ledger.isDropped(person.id()));
            boolean isGroup = groups.containsKey(row.recipient());
            if (isGroup && student.isPresent() && !groups.get(row.recipient()).equals(List.of(student.get()))) {
                problems.add(
                        ProblemType.GROUP_OR_STUDENT, labId, "", row.recipient(), Released.VALUE.of(row.recipient()));
            }
            add(
                    new Claim(row, isGroup ? Rank.GROUP : Rank.OWN, Optional.empty()),
                    groups.getOrDefault(row.recipient(), student.stream().toList()));
        }
    }

    private void add(Claim claim, List<Person> people) {
        if (people.isEmpty() && claim.row().points().isPresent()) {
            problems.add(
                    ProblemType.UNKNOWN_RECIPIENT,
                    labId,
                    "",
                    "\"%s\" (%s)".formatted(claim.row().recipient(), claim.describe()),
                    Released.RECIPIENT.of(claim.row().recipient(), claim.facts()));
        }
        people.forEach(person -> claims.computeIfAbsent(person.id(), _ -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                .computeIfAbsent(claim.row().item(), _ -> new ArrayList<>())
                .add(claim));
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

    /** A student's points, sorted by item. */
    List<Standing.Item> of(Student student) {
        return byItem(student).stream()
                .flatMap(all -> winner(all).stream())
                .map(claim -> new Standing.Item(
                        claim.row().item(),
                        claim.row().points().orElseThrow(),
                        claim.row().reason(),
                        claim.source()))
                .toList();
    }

    /** Reports the doubts about the manual points in calculated grades. */
    void check(List<Mark> marks, CourseFile.LabSettings lab) {
        Map<String, Integer> holders = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        marks.forEach(mark -> of(mark.student()).stream()
                .filter(item -> item.points() >= 0)
                .forEach(item -> holders.merge(item.name(), 1, Integer::sum)));
        long graded = marks.stream().filter(mark -> mark.attempt().isPresent()).count();
        checkConstantItems();
        int reserved = lab.maxPoints() - lab.testPoints();
        for (Mark mark : marks) {
            Student student = mark.student();
            byItem(student).forEach(all -> check(mark, all));
            List<String> items = of(student).stream().map(Standing.Item::name).toList();
            // Numbered items, such as "part 1" and "part 2", are similar on purpose.
            items.stream()
                    .filter(item ->
                            items.size() > 1 && holders.getOrDefault(item, 0) < graded && item.matches("\\D*\\p{L}{4}"))
                    .forEach(item -> NearName.of(
                                    item,
                                    items.stream()
                                            .filter(other -> !other.equals(item))
                                            .toList())
                            .ifPresent(other -> problems.add(
                                    ProblemType.SIMILAR_ITEMS,
                                    labId,
                                    student,
                                    String.join(" and ", new TreeSet<>(List.of(item, other))),
                                    Evidence.of())));
            if (!items.isEmpty()
                    && (graded > 0 || lab.namesSubmissions())
                    && !mark.isWaiting()
                    && mark.basis().standing().attempts().isEmpty()) {
                problems.add(
                        graded > 0 ? ProblemType.POINTS_WITHOUT_WORK : ProblemType.ONLY_MANUAL_POINTS, labId, student);
            }
            if (reserved <= 0 || mark.attempt().isEmpty()) {
                continue;
            }
            if (byItem(student).isEmpty()) {
                problems.add(ProblemType.NO_RUBRIC_POINTS, labId, student, "", Evidence.of(reserved));
            } else {
                holders.forEach((item, count) -> {
                    if (2L * count >= graded && !claims.get(student.id()).containsKey(item)) {
                        problems.add(ProblemType.USUAL_ITEM_MISSING, labId, student, item, Evidence.of());
                    }
                });
            }
        }
    }

    /** A column of maximum points under an unknown title is read as an item. */
    private void checkConstantItems() {
        Map<String, List<Optional<Integer>>> points = rubric.rows().stream()
                .collect(Collectors.groupingBy(
                        Rubric.Row::item, TreeMap::new, Collectors.mapping(Rubric.Row::points, Collectors.toList())));
        points.forEach((item, all) -> {
            if (points.size() > 1
                    && all.size() >= MIN_ROWS_FOR_CONSTANT
                    && Set.copyOf(all).size() == 1
                    && all.getFirst().filter(value -> value > 0).isPresent()) {
                problems.note(ProblemType.CONSTANT_ITEM, labId, item);
            }
        });
    }

    private void check(Mark mark, List<Claim> all) {
        Student student = mark.student();
        Optional<Claim> found = winner(all);
        if (found.isEmpty()) {
            if (mark.points().isPresent()) {
                problems.add(
                        ProblemType.EMPTY_RUBRIC_CELL,
                        labId,
                        student,
                        all.getLast().describe(),
                        Released.STUDENT_VALUE.of(all.getLast().facts()));
            }
            return;
        }
        Claim winner = found.get();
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
