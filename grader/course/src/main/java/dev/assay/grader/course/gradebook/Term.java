package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Action;
import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.Fact;
import dev.assay.grader.course.Ledger;
import dev.assay.grader.course.PlatformStatus;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.Student;
import dev.assay.grader.course.Submission;
import dev.assay.grader.course.people.Person;
import dev.assay.grader.lab.LabManifest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The final grades of all students in all labs, and what needs the instructor's attention. */
public final class Term {
    private final Ledger ledger;
    private final Policy policy;
    private final ToIntFunction<String> testPoints;
    private final List<String> policyProblems = new ArrayList<>();
    private final Map<List<String>, Map<String, Standing.ManualPoints>> manualPoints = new HashMap<>();
    private final Map<String, List<Mark>> byLab = new LinkedHashMap<>();
    private final Map<String, List<Mark>> byStudent = new LinkedHashMap<>();

    /**
     * Applies a policy to a store.
     *
     * @param policy its exceptions may name a student by any id, address or unique name
     * @param testPoints what a full score is worth in a lab, in hundredths of a point
     */
    public Term(Ledger ledger, Policy policy, ToIntFunction<String> testPoints) {
        this.ledger = ledger;
        this.testPoints = testPoints;
        this.policy = resolved(policy);
        Map<String, List<Attempt>> attempts = new TreeMap<>();
        ledger.labs().forEach(lab -> attempts.put(lab, ledger.attempts(lab)));
        for (Action action : ledger.actions()) {
            if (action.kind() == Action.Kind.POINTS) {
                attempts.putIfAbsent(action.labId(), List.of());
                ledger.classList().owner(action.account()).ifPresent(person -> add(person, action));
            }
        }
        Map<String, Set<String>> waiting = new HashMap<>();
        for (Mark computed : new Gradebook(this.policy, this::standing).marks(ledger.students(), attempts)) {
            String id = computed.student().id();
            Mark mark =
                    waiting.computeIfAbsent(computed.labId(), ledger::waiting).contains(id)
                            ? computed.waiting()
                            : computed;
            byLab.computeIfAbsent(mark.labId(), _ -> new ArrayList<>()).add(mark);
            byStudent.computeIfAbsent(id, _ -> new ArrayList<>()).add(mark);
        }
    }

    private void add(Person person, Action points) {
        manualPoints
                .computeIfAbsent(
                        List.of(points.labId(), person.id()), _ -> new TreeMap<>(String.CASE_INSENSITIVE_ORDER))
                .put(
                        points.subject(),
                        new Standing.ManualPoints(points.subject(), Integer.parseInt(points.value()), points.reason()));
    }

    /** The same policy with its exceptions under the ids of people. */
    private Policy resolved(Policy stated) {
        Map<String, Map<String, Integer>> days = new HashMap<>();
        Map<String, Set<String>> excused = new HashMap<>();
        Map<String, Map<String, Integer>> credit = new HashMap<>();
        stated.students().forEach((text, rule) -> {
            rule.extraDays()
                    .forEach((lab, count) -> meant(text, lab)
                            .ifPresent(id -> days.computeIfAbsent(id, _ -> new HashMap<>())
                                    .merge(lab, count, Math::max)));
            rule.excused()
                    .forEach(lab -> meant(text, lab)
                            .ifPresent(id -> excused.computeIfAbsent(id, _ -> new HashSet<>())
                                    .add(lab)));
            rule.extraCredit()
                    .forEach((lab, points) -> meant(text, lab)
                            .ifPresent(id -> credit.computeIfAbsent(id, _ -> new HashMap<>())
                                    .merge(lab, points, Math::max)));
        });
        Map<String, Policy.Exceptions> students = new HashMap<>();
        Stream.of(days.keySet(), excused.keySet(), credit.keySet())
                .flatMap(Set::stream)
                .forEach(id -> students.put(
                        id,
                        new Policy.Exceptions(
                                days.getOrDefault(id, Map.of()),
                                excused.getOrDefault(id, Set.of()),
                                credit.getOrDefault(id, Map.of()))));
        return new Policy(
                stated.attempts(),
                stated.grace(),
                stated.freeDays(),
                stated.mostFreeDays(),
                stated.lossPerDay(),
                stated.mostDays(),
                stated.due(),
                students);
    }

    private Optional<String> meant(String text, String labId) {
        List<Person> found = ledger.classList().find(text, labId);
        if (found.size() > 1) {
            policyProblems.add(
                    "the exception for \"%s\" has no effect, because it matches several students; use one of: %s"
                            .formatted(text, found.stream().map(Person::id).collect(Collectors.joining(", "))));
        }
        return found.size() == 1 ? Optional.of(found.getFirst().id()) : Optional.empty();
    }

    private Standing standing(String labId, Student student) {
        Person person = person(student);
        Optional<String> withdrawn = ledger.submissions(labId).getOrDefault(student.id(), List.of()).stream()
                .flatMap(submission -> submission.withdrawal().stream())
                .map(action -> "The submission was withdrawn: " + action.reason())
                .findFirst();
        return new Standing(
                ledger.fact(labId, person, Fact.Kind.DEADLINE).map(Instant::parse),
                ledger.fact(labId, person, Fact.Kind.LOCAL_CLOCK).isPresent(),
                testPoints.applyAsInt(labId),
                List.copyOf(manualPoints
                        .getOrDefault(List.of(labId, student.id()), Map.of())
                        .values()),
                withdrawn.or(() -> status(labId, person).map(PlatformStatus::forStudent)));
    }

    private Person person(Student student) {
        return ledger.classList().withId(student.id()).orElseThrow();
    }

    private Optional<PlatformStatus> status(String labId, Person person) {
        return ledger.fact(labId, person, Fact.Kind.STATUS).map(PlatformStatus::valueOf);
    }

    /** The ids of the labs with submissions or manual points, in the order in which they are due. */
    public List<String> labs() {
        return List.copyOf(byLab.keySet());
    }

    /** All final grades, by lab and then by student. */
    public List<Mark> marks() {
        return byLab.values().stream().flatMap(List::stream).toList();
    }

    /** The final grades in one lab; empty if it has no submissions. */
    public List<Mark> marks(String labId) {
        return List.copyOf(byLab.getOrDefault(labId, List.of()));
    }

    /**
     * One student's term.
     *
     * @param marks one for each of {@link #labs}
     * @param total hundredths of a point
     * @param possible hundredths of a point in the labs from which the student is not excused
     */
    public record Row(Student student, List<Mark> marks, int total, int possible, int daysLate, int freeDaysLeft) {}

    /** A row for each student, sorted by id. */
    public List<Row> rows() {
        return ledger.students().stream()
                .map(student -> {
                    List<Mark> marks = byStudent.getOrDefault(student.id(), List.of());
                    return new Row(
                            student,
                            marks,
                            marks.stream()
                                    .mapToInt(mark -> mark.points().orElse(0))
                                    .sum(),
                            (int) marks.stream()
                                            .filter(mark -> !mark.isExcused())
                                            .count()
                                    * LabManifest.MAX_POINTS,
                            marks.stream().mapToInt(Mark::daysLate).sum(),
                            policy.freeDays()
                                    - marks.stream().mapToInt(Mark::freeDays).sum());
                })
                .toList();
    }

    /** A final grade in a few characters, for a table: "75.2 (2d late)", "excused", "-". */
    public static String cell(Mark mark) {
        if (mark.isExcused()) {
            return "excused";
        }
        if (mark.points().isEmpty()) {
            return mark.isWaiting() ? "pending" : mark.isTooLate() ? "too late" : "-";
        }
        return StoredScore.points(mark.points().get())
                + (mark.daysLate() > 0 ? " (%dd late)".formatted(mark.daysLate()) : "");
    }

    /** Doubts about who is who, each with the students and the remedy. */
    public static List<String> identityWarnings(Ledger ledger) {
        SkippedStudents found = new SkippedStudents();
        ledger.classList().notices().forEach(notice -> found.add(notice.reason(), notice.subject()));
        List<Person> people = ledger.people();
        if (people.stream().anyMatch(Person::isListed)) {
            people.stream()
                    .filter(person -> !person.isListed())
                    .forEach(person -> found.add(
                            "not on the class list; use `assay class link FROM TO` to match each to a listed student",
                            person.student().label()));
        }
        return found.notes();
    }

    /** Everything that could make a final grade in these labs wrong, each with the students and the remedy. */
    public List<String> warnings(List<String> labIds) {
        List<String> warnings = new ArrayList<>(identityWarnings(ledger));
        warnings.addAll(new TreeSet<>(policyProblems));
        labIds.forEach(lab -> labWarnings(lab).forEach(warning -> warnings.add(lab + ": " + warning)));
        return warnings;
    }

    /**
     * The warnings for all labs, and the students whose submission scores 0 because it cannot be graded or is too
     * late.
     */
    public List<String> attention() {
        SkippedStudents found = new SkippedStudents();
        for (Mark mark : marks()) {
            if (mark.attempt().filter(attempt -> !attempt.hasPoints()).isPresent()) {
                found.add(mark.labId() + ": cannot be graded", mark.student().label());
            } else if (mark.isTooLate()) {
                found.add(mark.labId() + ": too late to count", mark.student().label());
            }
        }
        return Stream.concat(warnings(labs()).stream(), found.notes().stream()).toList();
    }

    private List<String> labWarnings(String labId) {
        SkippedStudents found = new SkippedStudents();
        Optional<ZonedDateTime> due = Optional.ofNullable(policy.due().get(labId));
        for (Mark mark : marks(labId)) {
            String student = mark.student().label();
            Standing standing = standing(labId, mark.student());
            if (mark.isWaiting()) {
                found.add("not graded yet; run `assay class grade` again", student);
            }
            status(labId, person(mark.student()))
                    .filter(status -> mark.attempt().isEmpty() || status == PlatformStatus.ABSENT)
                    .ifPresent(status -> found.add(status.forInstructor(), student));
            if (due.isPresent()
                    && mark.attempt().isPresent()
                    && mark.submittedAt().isEmpty()) {
                found.add(
                        "no submission time, so no late penalty applies; set the time with --worksheet, a roster with"
                                + " a submitted_at column, or `assay class retime`",
                        student);
            }
            due.map(time -> standing.isLocalClock() ? time.withZoneSameLocal(ZoneOffset.UTC) : time)
                    .flatMap(time -> standing.deadline().filter(time.toInstant()::isBefore))
                    .ifPresent(later -> found.add("a later deadline from Moodle applies", student));
            if (mark.attempt()
                    .filter(attempt -> attempt.score().dependsOnMachine())
                    .isPresent()) {
                found.add(
                        "a test exceeded the CPU time limit, which depends on the machine; grade again on an"
                                + " idle machine",
                        student);
            }
        }
        List<String> warnings = new ArrayList<>(found.notes());
        if (due.isPresent()
                && marks(labId).stream()
                        .anyMatch(mark -> standing(labId, mark.student()).isLocalClock())) {
            warnings.add(("Moodle's timestamps are assumed to be in the deadline's time zone (%s); if they are not,"
                            + " grade again with --time-zone")
                    .formatted(due.get().getZone()));
        }
        if (due.isEmpty() && policy.lossPerDay() > 0 && !ledger.attempts(labId).isEmpty()) {
            warnings.add("there is a late penalty, but this lab has no deadline");
        }
        if (ledger.isUnfinished(labId)) {
            warnings.add("the last grading run did not finish, so newer submissions may be missing; run it again");
        }
        long versions = ledger.submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(Submission::wasRead)
                .map(submission -> submission.key().identity().labDigest())
                .distinct()
                .count();
        if (versions > 1) {
            warnings.add(("submissions were graded with %d different versions or settings of the lab; run"
                            + " `assay class regrade`")
                    .formatted(versions));
        }
        return warnings;
    }
}
