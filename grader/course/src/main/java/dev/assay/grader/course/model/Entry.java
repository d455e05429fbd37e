package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A decision in the history. Commands call it an action.
 *
 * @param number its position in the history, from 1; 0 before it is stored
 */
public record Entry(long number, Instant time, String reason, Decision decision) {
    /** An entry that is not stored yet. */
    public static Entry of(Decision decision, String reason) {
        return new Entry(0, Instant.now(), reason, decision);
    }

    /** The entries that have not been undone, oldest first. An undo can itself be undone. */
    public static List<Entry> inForce(List<Entry> history) {
        Set<Long> undone = new HashSet<>();
        List<Entry> inForce = new ArrayList<>();
        for (Entry entry : history.reversed()) {
            if (!undone.contains(entry.number())) {
                inForce.add(entry);
                if (entry.decision() instanceof Decision.Undo(long number)) {
                    undone.add(number);
                }
            }
        }
        return List.copyOf(inForce.reversed());
    }

    /** How messages refer to it. */
    public String label() {
        return "action " + number;
    }

    /** The numbers of the runs that are withdrawn. */
    public static Set<Long> withdrawnRuns(List<Entry> history) {
        return inForce(history).stream()
                .flatMap(entry ->
                        entry.decision() instanceof Decision.WithdrawRun(long run) ? Stream.of(run) : Stream.empty())
                .collect(Collectors.toSet());
    }
}
