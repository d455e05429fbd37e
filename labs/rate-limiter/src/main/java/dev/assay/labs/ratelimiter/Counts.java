package dev.assay.labs.ratelimiter;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The counts that the sender knows for one window. They are absolute numbers, never differences, so a duplicate or late
 * message does no harm.
 *
 * @param window the window's index: its start time divided by its length
 * @param admitted for each key, a list whose element i is the number of requests that region i has admitted
 */
public record Counts(long window, Map<String, List<Long>> admitted) implements EdgeMessage {
    /** Copies everything. */
    public Counts {
        Map<String, List<Long>> copy = new TreeMap<>();
        admitted.forEach((key, numbers) -> copy.put(key, List.copyOf(numbers)));
        admitted = Collections.unmodifiableMap(copy);
    }
}
