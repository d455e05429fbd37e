package dev.assay.grader.course.model;

import java.time.Duration;
import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.Collections;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A course's rules about attempts and lateness (schema {@code assay/policy/v1}).
 *
 * @param attempts which of several attempts counts
 * @param freeDays late days that a student may spend over the whole course, without a loss
 * @param late the course's rule
 * @param lateByLab the rules of the assignments that have their own
 * @param zeroIfMissing the assignments in which missing work gets 0
 * @param sections the declared sections with their offsets from {@code due} on the wall clock; a lecture has none
 * @param due when labs are due, by id; a lab that is not here is never late. Days are those of the time's zone: where
 *     clocks change, one has 23 or 25 hours
 * @param students exceptions, by the student's id
 * @param checkpoints the assignments whose repositories also hold the work for another assignment
 */
public record Policy(
        Attempts attempts,
        int freeDays,
        LateRule late,
        Map<String, LateRule> lateByLab,
        Set<String> zeroIfMissing,
        Map<String, Optional<Duration>> sections,
        Map<String, ZonedDateTime> due,
        Map<String, Exceptions> students,
        Set<String> checkpoints) {

    /** The {@code schema} of every policy that this grader reads. */
    public static final String SCHEMA = "assay/policy/v1";

    /** The best attempt counts, and nothing is ever late. */
    public static final Policy LENIENT =
            new Policy(Attempts.BEST, 0, LateRule.NONE, Map.of(), Set.of(), Map.of(), Map.of(), Map.of(), Set.of());

    /** Copies the maps. */
    public Policy {
        due = Collections.unmodifiableMap(new TreeMap<>(due));
        students = Collections.unmodifiableMap(new TreeMap<>(students));
    }

    /** Which of several attempts counts. */
    public enum Attempts {
        /** The one with the highest mark, lateness considered; of equal ones that with fewer late days. */
        BEST,
        /** The last one that is not too late. */
        LAST
    }

    /**
     * What is otherwise for one student.
     *
     * @param extraDays how many days later a lab is due, by its id
     * @param due the student's own deadlines, by lab
     * @param sectionDue the deadlines of the student's section, by lab
     * @param excused labs that do not count
     * @param extraCredit hundredths of a point to be added, by lab; more than 100 points in all are possible
     * @param extraFreeDays free late days in addition to the course's
     */
    public record Exceptions(
            Map<String, Integer> extraDays, Map<String, ZonedDateTime> due, Set<String> excused,
            Map<String, Integer> extraCredit, Map<String, ZonedDateTime> sectionDue, int extraFreeDays) {
        /** Nothing is otherwise. */
        public static final Exceptions NONE = new Exceptions(Map.of(), Map.of(), Set.of(), Map.of(), Map.of(), 0);

        /** Copies the collections. */
        public Exceptions {
            extraDays = Map.copyOf(extraDays);
            due = Map.copyOf(due);
            excused = Set.copyOf(excused);
            extraCredit = Map.copyOf(extraCredit);
        }
    }

    /** The class's deadline for a lab; {@link Instant#MAX} if it has none. */
    public Instant dueOrNever(String labId) {
        return due.containsKey(labId) ? due.get(labId).toInstant() : Instant.MAX;
    }

    /** A student's deadline before any extension: that of their section, or else that of the class. */
    public Optional<ZonedDateTime> regularDue(String studentId, String labId) {
        return Optional.ofNullable(of(studentId).sectionDue().getOrDefault(labId, due.get(labId)));
    }

    /** What is otherwise for a student. */
    public Exceptions of(String studentId) {
        return students.getOrDefault(studentId, Exceptions.NONE);
    }

    /** The rule for one assignment. */
    public LateRule lateIn(String labId) {
        return lateByLab.getOrDefault(labId, late);
    }

    /** The same rules with other exceptions and checkpoints. */
    public Policy with(Map<String, Exceptions> exceptions, Set<String> shared) {
        return new Policy(attempts, freeDays, late, lateByLab, zeroIfMissing, sections, due, exceptions, shared);
    }
}
