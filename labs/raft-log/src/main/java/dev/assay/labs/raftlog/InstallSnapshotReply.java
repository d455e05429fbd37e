package dev.assay.labs.raftlog;

/**
 * The answer to an {@link InstallSnapshot}. A follower acknowledges a snapshot even if it was already further ahead and
 * has changed nothing. In the answer to a request of an older term, only {@code term} has a prescribed value. That
 * answer should not look like a success, because the request's sender may be the leader again by now. It must not make
 * your leader stall or count entries that the follower lacks.
 *
 * <p>Conventions: a snapshot in one piece is answered with exactly its {@code lastIncludedIndex} and the length of its
 * {@code data}.
 *
 * @param term the follower's term, after it has handled the request
 * @param lastIncludedIndex that of the request; may be 0 if the request is of an older term
 * @param received how many characters of the snapshot's state the follower has, counted from the beginning and without
 *     a gap; a follower that has all of them has the entries that the snapshot covers
 */
public record InstallSnapshotReply(long term, long lastIncludedIndex, int received) implements RaftMessage {}
