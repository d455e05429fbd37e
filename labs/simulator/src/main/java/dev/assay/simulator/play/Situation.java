package dev.assay.simulator.play;

import java.util.List;

/**
 * How a play stands, and which moves there are.
 *
 * @param nowNanos virtual time
 * @param parties nodes, processes, and what services keep
 * @param waiting what waits for a decision, the earliest first; at most {@link #MOST_WAITING}
 * @param links for each node and each node, whether a message gets from the first to the second; empty for services
 */
public record Situation(long nowNanos, List<Party> parties, List<Waiting> waiting, List<List<Boolean>> links) {
    /** So many things that wait are listed. */
    public static final int MOST_WAITING = 60;

    /** A move, and what its button says. */
    public record Choice(String label, String move) {}

    /** A named value in words, in a group such as {@code disk} or {@code memory}. */
    public record Value(String group, String name, String text) {}

    /** Somebody who has a state; the status is {@code up}, {@code down}, {@code data}, or a few words. */
    public record Party(String name, String status, List<Value> values, List<Choice> choices) {}

    /** A {@code message}, a {@code timer} or a {@code call}. Its first choice lets it happen. */
    public record Waiting(String kind, String title, String detail, boolean isHeld, List<Choice> choices) {}
}
