package dev.assay.grader.course.model;

import java.time.Duration;

/**
 * What late work costs in an assignment.
 *
 * @param grace how long after the deadline work is still on time
 * @param maxFreeDays how many of a student's free days the assignment may use
 * @param percentPerDay the penalty for each further day, from 0 to 100
 * @param maxPercent the cap on the penalty, from 0 to 100
 * @param maxDays later attempts do not count, whether or not the days are free
 * @param isLeftToCanvas whether Canvas deducts the penalty, so that no attempt is late for Assay
 */
public record LateRule(
        Duration grace, int maxFreeDays, int percentPerDay, int maxPercent, int maxDays, boolean isLeftToCanvas) {
    public static final LateRule NONE =
            new LateRule(Duration.ZERO, Integer.MAX_VALUE, 0, 100, Integer.MAX_VALUE, false);
    public static final LateRule CANVAS =
            new LateRule(Duration.ZERO, Integer.MAX_VALUE, 0, 100, Integer.MAX_VALUE, true);

    /** The penalty in percent for late days that are not free. */
    public int penalty(int days) {
        return (int) Math.min(maxPercent, (long) days * percentPerDay);
    }

    /** Whether the time of an attempt can change its grade. */
    public boolean needsTimes() {
        return penalty(1) > 0 || maxDays < Integer.MAX_VALUE;
    }
}
