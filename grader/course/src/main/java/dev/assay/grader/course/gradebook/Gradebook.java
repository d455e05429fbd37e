package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.Attempt;
import dev.assay.grader.course.Student;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/**
 * Applies a policy to everything that was handed in. Labs are gone through in the order in which they are due, and a
 * student's free days are spent on the first of them that are late: an earlier mark never depends on a later lab.
 */
public final class Gradebook {
    private final Policy policy;
    private final String policyFile;
    private final BiFunction<String, Student, Standing> standings;

    /** A gradebook that is kept by these rules. */
    public Gradebook(Policy policy) {
        this(policy, CourseFile.NAME, (lab, student) -> Standing.PLAIN);
    }

    /** A gradebook that also knows each student's standing in each lab, by the lab's id. */
    public Gradebook(Policy policy, String policyFile, BiFunction<String, Student, Standing> standings) {
        this.policyFile = policyFile;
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
                Mark mark = new Calculation(policy, policyFile, student, lab, standings.apply(lab, student))
                        .mark(byStudent.getOrDefault(student.id(), List.of()), free);
                spent.merge(student.id(), mark.freeDays(), Integer::sum);
                marks.add(mark);
            }
        }
        return marks;
    }

    private Instant due(String lab) {
        return Optional.ofNullable(policy.due().get(lab)).map(ZonedDateTime::toInstant).orElse(Instant.MAX);
    }
}
