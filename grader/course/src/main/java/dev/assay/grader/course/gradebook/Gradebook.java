package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.StoredScore;
import dev.assay.grader.course.Student;
import dev.assay.grader.lab.LabManifest;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;

/**
 * Applies a policy to everything that was handed in. Labs are gone through in the order in which they are due, and a
 * student's free days are spent on the first of them that are late: an earlier mark never depends on a later lab.
 */
public final class Gradebook {
    private static final int PERCENT = 100;

    private final Policy policy;
    private final BiFunction<String, Student, Standing> standings;

    /** A gradebook that is kept by these rules. */
    public Gradebook(Policy policy) {
        this(policy, (lab, student) -> Standing.PLAIN);
    }

    /** A gradebook that also knows each student's standing in each lab, by the lab's id. */
    public Gradebook(Policy policy, BiFunction<String, Student, Standing> standings) {
        this.policy = policy;
        this.standings = standings;
    }

    /**
     * All marks, by lab in the order in which they are due, then by student as given.
     *
     * @param students everybody who gets marks
     * @param attempts what was handed in, by lab
     */
    public List<Mark> marks(List<Student> students, Map<String, List<Attempt>> attempts) {
        List<String> labs = attempts.keySet().stream()
                .sorted(Comparator.comparing(this::due)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        List<Mark> marks = new ArrayList<>();
        Map<String, Integer> spent = new HashMap<>();
        for (String lab : labs) {
            Map<String, List<Attempt>> byStudent =
                    attempts.get(lab).stream().collect(Collectors.groupingBy(attempt -> attempt.student().id()));
            for (Student student : students) {
                int free = policy.freeDays() - spent.getOrDefault(student.id(), 0);
                Mark mark = mark(student, lab, byStudent.getOrDefault(student.id(), List.of()), free);
                spent.merge(student.id(), mark.freeDays(), Integer::sum);
                marks.add(mark);
            }
        }
        return marks;
    }

    private Instant due(String lab) {
        return Optional.ofNullable(policy.due().get(lab)).map(ZonedDateTime::toInstant).orElse(Instant.MAX);
    }

    private Mark mark(Student student, String lab, List<Attempt> attempts, int freeDaysLeft) {
        Policy.Exceptions exceptions = policy.of(student.id());
        if (exceptions.excused().contains(lab)) {
            return new Mark(student, lab, Optional.empty(), 0, Optional.empty(), 0, 0, true);
        }
        Standing standing = standings.apply(lab, student);
        Optional<ZonedDateTime> deadline = deadline(lab, exceptions, standing);
        // Whoever has handed in too late gets nothing for it, and is told.
        int tooLate = attempts.stream().mapToInt(attempt -> daysLate(attempt, deadline)).min().orElse(0);
        List<Mark> inTime = attempts.stream()
                .filter(attempt -> daysLate(attempt, deadline) <= policy.mostDays())
                .map(attempt -> mark(student, lab, attempt, daysLate(attempt, deadline), freeDaysLeft))
                .toList();
        BinaryOperator<Mark> choice = switch (policy.attempts()) {
            case BEST -> BinaryOperator.maxBy(Comparator.comparingInt((Mark mark) -> mark.points().orElseThrow())
                    .thenComparing(Comparator.comparingInt(Mark::daysLate).reversed())
                    .thenComparing(mark -> mark.attempt().filter(Attempt::hasPoints).isPresent()));
            // Where nobody knows times, attempts stand in the order in which they came.
            case LAST -> (one, next) -> time(next).isBefore(time(one)) ? one : next;
        };
        Mark chosen = inTime.stream()
                .reduce(choice)
                .orElseGet(() -> new Mark(student, lab, Optional.empty(), 0, Optional.empty(), tooLate, 0, false));
        return adjusted(chosen, exceptions.extraCredit().getOrDefault(lab, 0), standing);
    }

    /** Scales the points of the tests and adds the others. A final grade is never negative. */
    private static Mark adjusted(Mark mark, int credit, Standing standing) {
        List<String> notes = new ArrayList<>();
        Optional<Integer> points = mark.points();
        if (points.isEmpty() && !mark.isTooLate()) {
            standing.whyNothing().ifPresent(notes::add);
        }
        if (points.isPresent() && standing.testPoints() != LabManifest.MAX_POINTS) {
            points = points.map(own -> (int) Math.round((double) own * standing.testPoints() / LabManifest.MAX_POINTS));
            notes.add("The tests count for %s of %s points."
                    .formatted(StoredScore.points(points.get()), StoredScore.points(standing.testPoints())));
        }
        if (credit != 0) {
            notes.add("Extra credit: %s points.".formatted(StoredScore.points(credit)));
        }
        standing.manualPoints().forEach(item -> notes.add(item.sentence()));
        if (credit != 0 || !standing.manualPoints().isEmpty()) {
            int manual = standing.manualPoints().stream().mapToInt(Standing.ManualPoints::points).sum();
            points = Optional.of(Math.max(0, points.orElse(0) + credit + manual));
        }
        return mark.with(points, notes);
    }

    private static Instant time(Mark mark) {
        return mark.submittedAt().orElse(Instant.MIN);
    }

    private Mark mark(Student student, String lab, Attempt attempt, int late, int freeDaysLeft) {
        int reached = attempt.points();
        // A day that saves nothing is not spent.
        int free = reached == 0 || policy.lossPerDay() == 0
                ? 0
                : Math.min(late, Math.min(policy.mostFreeDays(), freeDaysLeft));
        int loss = (int) Math.min(PERCENT, (long) (late - free) * policy.lossPerDay());
        int kept = (reached * (PERCENT - loss) + PERCENT / 2) / PERCENT;
        return new Mark(
                student, lab, Optional.of(kept), reached, attempt.submittedAt(), late, free, false,
                Optional.of(attempt));
    }

    /** The later of the policy's deadline and the platform's; empty if neither has one. */
    private Optional<ZonedDateTime> deadline(String lab, Policy.Exceptions exceptions, Standing standing) {
        int extraDays = exceptions.extraDays().getOrDefault(lab, 0);
        Optional<ZonedDateTime> due = Optional.ofNullable(policy.due().get(lab))
                .map(time -> standing.isLocalClock() ? time.withZoneSameLocal(ZoneOffset.UTC) : time);
        if (due.isEmpty()) {
            return standing.deadline().map(time -> time.atZone(ZoneOffset.UTC).plusDays(extraDays));
        }
        ZonedDateTime own = due.get().plusDays(extraDays);
        return Optional.of(standing.deadline().map(time -> time.atZone(own.getZone())).filter(own::isBefore).orElse(own));
    }

    /** Days that have begun since it was due; without a due date, or without a time, there are none. */
    private int daysLate(Attempt attempt, Optional<ZonedDateTime> deadline) {
        if (deadline.isEmpty() || attempt.submittedAt().isEmpty()) {
            return 0;
        }
        ZonedDateTime last = deadline.get();
        ZonedDateTime submitted = attempt.submittedAt().get().atZone(last.getZone());
        if (!submitted.isAfter(last.plus(policy.grace()))) {
            return 0;
        }
        long whole = ChronoUnit.DAYS.between(last, submitted);
        return Math.toIntExact(last.plusDays(whole).isBefore(submitted) ? whole + 1 : whole);
    }
}
