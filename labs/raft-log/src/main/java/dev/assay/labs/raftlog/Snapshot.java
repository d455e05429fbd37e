package dev.assay.labs.raftlog;

/**
 * The state machine's state after an entry. It covers that entry and all entries before it.
 *
 * @param index the index of the entry; 0 if there is no snapshot
 * @param term the term of the entry
 * @param state the state, in the state machine's own format; not null
 */
public record Snapshot(long index, long term, String state) {
    /** The snapshot of a disk on which none was ever saved. */
    public static final Snapshot NONE = new Snapshot(0, 0, "");
}
