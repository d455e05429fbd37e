package dev.assay.kit.port;

import java.util.Optional;

/**
 * A queue of jobs. A job that is handed out is invisible for a while, and comes back unless it is acknowledged. A job
 * can therefore run twice, even on two workers at the same time. Each method is one round trip.
 *
 * <p><b>Failures.</b> {@link Unavailable}, or {@link OutcomeUnknown} after 1,000 ms. <b>Misuse.</b> A {@code null} or a
 * time of less than 1 ms is an {@link IllegalArgumentException}.
 *
 * @param <J> what a job is: plain data
 */
public interface Queue<J> {
    /**
     * Hands out the job that has waited longest, and hides it for {@code visibilityMs} milliseconds; empty if no job is
     * waiting.
     */
    Optional<Leased<J>> receive(long visibilityMs);

    /** The job is done, and does not come back. Nothing happens if it was handed out again since. */
    void ack(Leased<J> leased);

    /**
     * Keeps the job invisible for {@code visibilityMs} milliseconds from now. Nothing happens if it was handed out
     * again since.
     */
    void extend(Leased<J> leased, long visibilityMs);
}
