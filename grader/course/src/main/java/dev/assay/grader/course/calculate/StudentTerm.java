package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.FreeDays;
import dev.assay.grader.course.model.Policy;
import dev.assay.grader.course.model.Student;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Everything that one student's grades are calculated from, in a form that an {@link Alternative} can change. It has
 * all labs, because they share the free late days.
 *
 * @param policy has the exceptions of this student alone
 * @param fixed grades that replace the calculated ones, in hundredths of a point
 * @param actual the grades without any alternative, in the order in which they are due; empty under other rules
 */
record StudentTerm(
        Policy policy,
        Student student,
        Map<String, Standing> standings,
        Map<String, Integer> fixed,
        List<Mark> actual) {
    /** Attempts without a time come first. */
    static final Comparator<Attempt> BY_TIME =
            Comparator.comparing(one -> one.submittedAt().orElse(Instant.MIN));

    /** @param marks the student's grades in all labs; at least one */
    static StudentTerm of(Policy policy, List<Mark> marks) {
        Student student = marks.getFirst().student();
        return new StudentTerm(
                policy.with(Map.of(student.id(), policy.of(student.id())), policy.checkpoints()),
                student,
                marks.stream()
                        .collect(Collectors.toMap(
                                Mark::labId, mark -> mark.basis().standing())),
                Map.of(),
                marks);
    }

    /** The grades by lab, in hundredths of a point. Having no grade is no better than having 0. */
    Map<String, Integer> points() {
        Map<String, Integer> points = new HashMap<>();
        marks().forEach(mark -> points.put(mark.labId(), mark.points().orElse(0)));
        points.putAll(fixed);
        return points;
    }

    /** An unchanged lab keeps its actual grade, unless another number of free days is left for it. */
    private List<Mark> marks() {
        FreeDays days = FreeDays.of(policy, student.id());
        return days.spend(
                standings.keySet(),
                (lab, usable) -> actual.stream()
                        .filter(mark -> mark.labId().equals(lab) && usable == days.usableIn(lab, actual))
                        .filter(mark -> mark.basis().standing().equals(standings.get(lab)))
                        .findFirst()
                        .orElseGet(() -> new Calculation(policy, student, lab, standings.get(lab)).mark(usable)));
    }

    StudentTerm replacing(String labId, Attempt attempt, UnaryOperator<Attempt> change) {
        return withAttempts(labId, all -> all.map(one -> one.isSameAs(attempt) ? change.apply(one) : one));
    }

    StudentTerm withAttempts(String labId, UnaryOperator<Stream<Attempt>> change) {
        Standing old = standings.get(labId);
        Map<String, Standing> all = new HashMap<>(standings);
        all.put(
                labId,
                old.withAttempts(
                        change.apply(old.attempts().stream()).sorted(BY_TIME).toList()));
        return new StudentTerm(policy, student, all, fixed, actual);
    }

    StudentTerm withDeadline(String labId, ZonedDateTime date) {
        Policy.Exceptions own = policy.of(student.id());
        Map<String, ZonedDateTime> due = new HashMap<>(own.due());
        due.put(labId, date);
        var moved = new Policy.Exceptions(
                own.extraDays(), due, own.excused(), own.extraCredit(), own.sectionDue(), own.extraFreeDays());
        Policy other = policy.with(Map.of(student.id(), moved), policy.checkpoints());
        return new StudentTerm(other, student, standings, fixed, List.of());
    }

    StudentTerm withPoints(String labId, int points) {
        Map<String, Integer> all = new HashMap<>(fixed);
        if (standings.get(labId).setGrade().isEmpty()) {
            all.put(labId, points);
        }
        return new StudentTerm(policy, student, standings, all, actual);
    }
}
