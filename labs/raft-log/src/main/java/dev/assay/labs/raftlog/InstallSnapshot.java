package dev.assay.labs.raftlog;

/**
 * A leader sends its snapshot to a follower whose next entry it no longer has. It must be answered. A follower must
 * accept a snapshot in one piece. Sending it in several is optional.
 *
 * <p>Conventions: a request is answered even when its term is old.
 *
 * @param term the leader's term
 * @param lastIncludedIndex the snapshot's index
 * @param lastIncludedTerm the snapshot's term
 * @param offset where in the snapshot's state this piece begins, in characters
 * @param data the piece
 * @param done whether it is the last one
 */
public record InstallSnapshot(
        long term, long lastIncludedIndex, long lastIncludedTerm, int offset, String data, boolean done)
        implements RaftMessage {}
