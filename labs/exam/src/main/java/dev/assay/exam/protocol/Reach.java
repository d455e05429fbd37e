package dev.assay.exam.protocol;

import java.util.List;

/**
 * How much a test has explored. It never affects a grade.
 *
 * @param work the test's instructions and simulated events, in instructions; the same on every machine
 * @param situations the dangerous situations that it has reached
 */
public record Reach(long work, List<Situation> situations) {
    /** Nothing was counted. */
    public static final Reach NONE = new Reach(0, List.of());

    /** How many situations a test reports at most. */
    public static final int MAX_SITUATIONS = 5_000;

    /** Copies the list. */
    public Reach {
        situations = List.copyOf(situations);
    }

    /**
     * How often a situation was reached.
     *
     * @param workload the id of the stress test that reached it; empty for the test's own schedules
     * @param schedules in how many schedules, at least 1
     * @param isExhaustive whether an exhaustive search reached it
     */
    public record Situation(String id, String workload, int schedules, boolean isExhaustive) {}
}
