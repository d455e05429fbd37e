package dev.assay.labs.raftlog;

/**
 * The answer to an {@link AppendEntries}. The last two numbers are hints for a leader that looks for the place where
 * the logs part. Your servers may use them in another way, or not at all: the tests only send them, as they are
 * described here. Every refusal, that of an older term too, has your own term and the request's {@code prevLogIndex}.
 *
 * @param term the follower's term, after it has handled the request
 * @param success whether the follower's log has the entry before the new ones, and now these too
 * @param prevLogIndex that of the request, so that a leader can tell which one is answered
 * @param matchIndex on success, up to which index the request has shown both logs to be equal: {@code prevLogIndex} and
 *     the number of entries; 0 otherwise
 * @param conflictTerm on failure, the term of the follower's entry at {@code prevLogIndex}; 0 if it has none there
 * @param conflictIndex on failure, the first index with an entry of {@code conflictTerm} in the follower's log; one
 *     more than its last index if it has no entry at {@code prevLogIndex}
 */
public record AppendEntriesReply(
        long term, boolean success, long prevLogIndex, long matchIndex, long conflictTerm, long conflictIndex)
        implements RaftMessage {}
