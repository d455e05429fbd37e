package dev.assay.grader.course.model;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.function.BiFunction;

/**
 * One student's free late days. This class alone decides how many of them an assignment may use.
 *
 * <p>Assignments spend them in the order in which they are due, so an earlier grade never depends on a later one.
 * Suppose that a student has 3 days, and an assignment may use at most 2. If the first uses 2, the second may use 1.
 *
 * @param left the days that have not been spent; at least 0
 */
public record FreeDays(Policy policy, int left) {
    /** A grade that may have spent free days. */
    public interface Use {
        String labId();

        /** How many days it has spent. */
        int freeDays();
    }

    public FreeDays {
        if (left < 0) {
            throw new IllegalArgumentException("more free days were spent than the student has");
        }
    }

    /** A student's days at the start of the course. */
    public static FreeDays of(Policy policy, String studentId) {
        return new FreeDays(policy, policy.freeDays() + policy.of(studentId).extraFreeDays());
    }

    /** The order of assignments in which days are spent. Those without a deadline come last. */
    public static Comparator<String> order(Policy policy) {
        return Comparator.comparing(policy::dueOrNever).thenComparing(Comparator.naturalOrder());
    }

    /** The most days that an assignment may use of those that are left. */
    public int usableIn(String labId) {
        LateRule rule = policy.lateIn(labId);
        return rule.isLeftToCanvas() ? 0 : Math.min(left, Math.min(rule.maxFreeDays(), rule.maxDays()));
    }

    /**
     * Grades the assignments in {@link #order}, each with the days that the earlier ones have left.
     *
     * @param grading gets an assignment and the number of days that it may use
     */
    public <T extends Use> List<T> spend(Collection<String> labIds, BiFunction<String, Integer, T> grading) {
        List<T> grades = new ArrayList<>();
        for (String labId : labIds.stream().sorted(order(policy)).toList()) {
            grades.add(grading.apply(labId, after(grades).usableIn(labId)));
        }
        return grades;
    }

    /** The days that are left after these grades. */
    public FreeDays after(List<? extends Use> grades) {
        return new FreeDays(
                policy, left - grades.stream().mapToInt(Use::freeDays).sum());
    }

    /** The most days that an assignment could use in a term that {@link #spend} has returned. */
    public int usableIn(String labId, List<? extends Use> term) {
        return after(term.stream().takeWhile(one -> !one.labId().equals(labId)).toList())
                .usableIn(labId);
    }
}
