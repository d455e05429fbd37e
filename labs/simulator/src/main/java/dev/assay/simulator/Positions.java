package dev.assay.simulator;

import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Prints the source positions of one trace, in order. As long as a line has had only one caller, that is printed once. */
final class Positions {
    private final Map<String, Set<String>> callersByLine = new HashMap<>();

    private final Map<List<?>, String> latestByStep = new HashMap<>();

    /** Like {@link #of}, but empty if the previous step of this kind had the same position. */
    String ifChanged(Activity activity, Object... kindOfStep) {
        String position = activity.action().place() + activity.calledFrom();
        return position.equals(latestByStep.put(List.of(kindOfStep), position)) ? "" : of(activity);
    }

    /** Whether the position has been printed, and its line with no other caller. */
    boolean isKnown(Activity activity) {
        return Set.of(activity.calledFrom())
                .equals(callersByLine.get(activity.action().place()));
    }

    /** Such as {@code " [raft/Server.java:150 < follow:141]"}; empty if no student code is involved. */
    String of(Activity activity) {
        String line = activity.action().place();
        String callers = isKnown(activity) ? "" : activity.calledFrom();
        callersByLine.computeIfAbsent(line, _ -> new HashSet<>()).add(activity.calledFrom());
        return line.isEmpty() ? "" : " [" + line + callers + "]";
    }
}
