package dev.assay.simulator;

import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Counts the schedules of the current test that reach each {@link DangerousSituation}. It is for Assay's test process;
 * labs do not call it. Like the instruction counter, it is static because one test runs at a time.
 */
public final class SituationLog {
    /**
     * How a situation was reached.
     *
     * @param schedules in how many schedules, at least 1
     * @param isExhaustive whether one of them was part of an exhaustive search
     */
    public record Count(int schedules, boolean isExhaustive) {}

    private static final Map<String, Count> COUNTS = new TreeMap<>();
    private static final Set<String> IN_SCHEDULE = new HashSet<>();
    private static final Set<String> IN_SEARCH = new HashSet<>();
    private static boolean isSearching;

    private SituationLog() {}

    /** The id of a situation that is crossed with an outcome. */
    public static String id(String name, CallOutcome outcome) {
        return name + "/" + outcome.name();
    }

    /** Runs one case of a search that tries every case. */
    public static void exhaustively(Runnable run) {
        boolean before = isSearching;
        isSearching = true;
        try {
            run.run();
        } finally {
            isSearching = before;
        }
    }

    /** Adds what the schedule so far has reached to the counts. */
    public static synchronized void beginSchedule() {
        for (String id : IN_SCHEDULE) {
            Count before = COUNTS.getOrDefault(id, new Count(0, false));
            COUNTS.put(id, new Count(before.schedules() + 1, before.isExhaustive() || IN_SEARCH.contains(id)));
        }
        IN_SCHEDULE.clear();
        IN_SEARCH.clear();
    }

    /** Returns the counts by id, in the order of the ids, and resets them. */
    public static synchronized Map<String, Count> drain() {
        beginSchedule();
        Map<String, Count> counts = new TreeMap<>(COUNTS);
        COUNTS.clear();
        return counts;
    }

    static synchronized void add(String id) {
        IN_SCHEDULE.add(id);
        if (isSearching) {
            IN_SEARCH.add(id);
        }
    }
}
