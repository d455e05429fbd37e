package dev.assay.labs.raftlog;

import java.util.List;

/**
 * A server's disk: its term and vote, its log, and one snapshot that covers the entries before the log. It survives
 * crashes. Each call is atomic, and what it writes is durable when it returns. {@link #save}, {@link #append},
 * {@link #truncateFrom} and {@link #saveSnapshot} are outside effects: a crash can strike before or after each of them.
 */
public interface Stable {
    /** What was saved last, or {@link HardState#INITIAL}. */
    HardState hardState();

    /**
     * Replaces the hard state.
     *
     * @param state what to keep, not null
     */
    void save(HardState state);

    /** Index of the first entry that the log still has, or would have if it is empty: the snapshot's index plus 1. */
    long firstLogIndex();

    /** Index of the last entry of the log; the snapshot's index when the log is empty. */
    long lastLogIndex();

    /** Term of the last entry of the log; the snapshot's term when the log is empty. */
    default long lastLogTerm() {
        return termAt(lastLogIndex());
    }

    /**
     * The term of an entry, or of the snapshot.
     *
     * @param index from the snapshot's index (0 without one, whose term is 0) to {@link #lastLogIndex}; anything else
     *     fails the run
     */
    long termAt(long index);

    /**
     * An entry of the log.
     *
     * @param index from {@link #firstLogIndex} to {@link #lastLogIndex}; anything else fails the run
     */
    LogEntry entry(long index);

    /**
     * The rest of the log.
     *
     * @param index where it begins, from {@link #firstLogIndex} to {@link #lastLogIndex} plus 1; anything else fails
     *     the run
     * @return the entries, perhaps none; the list never changes
     */
    List<LogEntry> entriesFrom(long index);

    /**
     * Appends entries to the log.
     *
     * @param entries what to add, none of them null; an empty list changes nothing
     */
    void append(List<LogEntry> entries);

    /**
     * Deletes an entry and all that follow it.
     *
     * @param index at least {@link #firstLogIndex}, or the run fails; an index beyond the log changes nothing
     */
    void truncateFrom(long index);

    /** The snapshot that was saved last, or {@link Snapshot#NONE}. */
    Snapshot snapshot();

    /**
     * Replaces the snapshot, and deletes the entries that it covers. Later entries stay if the log has the snapshot's
     * last entry, with the same index and term. Otherwise the log is empty afterwards.
     *
     * @param snapshot one with the same index as that on the disk changes nothing; an older one fails the run
     */
    void saveSnapshot(Snapshot snapshot);
}
