package dev.assay.labs.raftlog;

/**
 * The answer to an {@link AppendEntries}. It carries your own term, even if it refuses a request of an older term. The
 * last two numbers help a leader to find where the logs diverge. Your leader must cope with the values described here,
 * but your followers may fill them in differently, or not at all.
 *
 * <p>Conventions: every answer repeats the request's {@code prevLogIndex}, even if your leader does not read it.
 *
 * @param term the follower's term, after it has handled the request
 * @param success whether the follower's log has the entry before the new ones, and now has the new ones too
 * @param prevLogIndex the request's {@code prevLogIndex}, so that a leader can tell which request is answered
 * @param matchIndex on success, the index up to which the request has shown both logs to be equal, which is
 *     {@code prevLogIndex} plus the number of entries; it has no meaning in a refusal
 * @param conflictTerm on failure, the term of the follower's entry at {@code prevLogIndex}; 0 if it has none there
 * @param conflictIndex on failure, the first index with an entry of {@code conflictTerm} in the follower's log; one
 *     more than its last index if it has no entry at {@code prevLogIndex}
 */
public record AppendEntriesReply(
        long term, boolean success, long prevLogIndex, long matchIndex, long conflictTerm, long conflictIndex)
        implements RaftMessage {}
