package dev.assay.labs.raftlog;

import dev.assay.kit.Context;

/** What a Raft server can do: everything that a {@link Context} offers, its disk, and the state machine above it. */
public interface RaftContext extends Context<RaftMessage> {
    /** This server's disk, the only thing that survives a crash. */
    Stable stable();

    /**
     * Hands a committed entry to the state machine; an outside effect. The state machine forgets everything when the
     * server crashes.
     *
     * @param index the entry's index, one more than that of the last entry or snapshot that the state machine was given
     *     since the boot; the first is 1
     * @param command the entry's command
     */
    void apply(long index, String command);

    /**
     * Puts the state machine into the state of a snapshot; an outside effect.
     *
     * @param snapshot the state to restore; never older than the state machine's current state
     */
    void restore(Snapshot snapshot);

    /**
     * Answers a read that arrived through {@link RaftNode#read}, from the state machine's current state; an outside
     * effect. It is needed only for linearizable reads, a stretch goal.
     *
     * @param id that of the read
     */
    void answerRead(long id);
}
