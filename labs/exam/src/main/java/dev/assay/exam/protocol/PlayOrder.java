package dev.assay.exam.protocol;

import java.util.List;

/**
 * A play to run; the answer is a {@link PlayView}.
 *
 * @param start where it begins
 * @param moves one line each
 * @param eventsBack how many of the last events are not to be shown, so that earlier ones are
 * @param withDigests whether steps get digests
 */
public record PlayOrder(Start start, List<String> moves, int eventsBack, boolean withDigests) {
    /** Copies the list. */
    public PlayOrder {
        moves = List.copyOf(moves);
    }

    /**
     * Where a play begins.
     *
     * @param test the id of a public test; empty for the lab's playground
     * @param world which of the test's clusters or worlds, from 0; -1 runs the test to its end to find the last
     * @param seed of the test's run
     * @param acts of the test's run
     */
    public record Start(String test, int world, long seed, List<Long> acts) {
        /** The lab's playground. */
        public static final Start PLAYGROUND = new Start("", 0, 0, List.of());
    }
}
