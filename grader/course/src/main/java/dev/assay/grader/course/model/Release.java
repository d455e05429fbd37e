package dev.assay.grader.course.model;

import java.util.Map;
import java.util.Set;

/**
 * A final grade that an update, an export or feedback has released. The names of the components are stored.
 *
 * @param number counts the releases for one account in one lab, from 1
 * @param recordedAtMillis since 1970
 * @param points hundredths of a point out of {@code maxPoints}; 0 if the student had no grade
 * @param acceptance the evidence of the accepted fall that it rests on; empty text if there is none
 * @param checklist the number of its line in {@link Setting#CHECKLISTS}, from 1; 0 if it has passed all of today's checks
 * @param spared the evidence of the cases that do not withhold the grade while it is unchanged; needs a checklist
 */
public record Release(
        int number,
        long recordedAtMillis,
        int points,
        int maxPoints,
        Basis basis,
        String acceptance,
        int checklist,
        Set<String> spared) {
    /**
     * What the grade depended on, apart from the student's own work and exceptions. Names are digests, so that erasing
     * a student leaves nothing of them in another student's record.
     *
     * @param rules the name of the setting that has the policy
     * @param lateScores the test scores of the late attempts that could take free days first, by their sources
     * @param group a digest of the members of the student's group
     * @param clock the course's time zone and order of dates
     * @param run the first run that delivered the attempt that counts; 0 if none counts
     * @param sources a digest of that attempt's sources
     * @param place a digest of its path
     * @param items the declarations of the rubric's items
     * @param inputs which of {@code submissions} and {@code rubric} the course file names
     */
    public record Basis(
            String rules,
            Map<String, Integer> lateScores,
            String group,
            String clock,
            long run,
            String sources,
            String place,
            Set<String> items,
            Set<String> inputs) {}

    /**
     * A release with its place in the database.
     *
     * @param rules the value of the setting that its basis names
     */
    public record Row(String labId, String account, Release release, String rules) {}

    /** The same release, after a change that has left the grade as it was. */
    public Release on(Basis current) {
        return new Release(number, recordedAtMillis, points, maxPoints, current, acceptance, checklist, spared);
    }

    /** The same release, which was checked only for the causes in a checklist, and is spared from these cases. */
    public Release sparing(int checks, Set<String> cases) {
        return new Release(number, recordedAtMillis, points, maxPoints, basis, acceptance, checks, cases);
    }
}
