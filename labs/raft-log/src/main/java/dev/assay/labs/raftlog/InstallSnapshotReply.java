package dev.assay.labs.raftlog;

/**
 * The answer to an {@link InstallSnapshot}. A snapshot that comes in one piece is answered with its {@code
 * lastIncludedIndex} and the length of its {@code data}, also by a follower that knew more already and has changed
 * nothing. Of the answer to a request of an older term the tests look only at {@code term}; it should not
 * read as a success, for its sender may lead again by now.
 *
 * @param term the follower's term, after it has handled the request
 * @param lastIncludedIndex that of the request; may be 0 if the request is of an older term
 * @param received how many characters of the snapshot's state the follower has, from the beginning and without a gap;
 *     with all of them, it has the entries that the snapshot stands for
 */
public record InstallSnapshotReply(long term, long lastIncludedIndex, int received) implements RaftMessage {}
