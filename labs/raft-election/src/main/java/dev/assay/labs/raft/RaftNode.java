package dev.assay.labs.raft;

import dev.assay.kit.Node;

/**
 * A Raft server, as far as leader election goes. You write {@code RaftServer implements RaftNode}.
 *
 * <p><b>Elections.</b> A server boots as a follower with the term and vote on its disk, and sends nothing until it
 * receives a message or its election timer expires. When the timer expires, it starts a campaign: it becomes a
 * candidate in the next term, votes for itself, and asks all other servers for their votes. It becomes the leader as
 * soon as more than half of all servers have voted for it in that term.
 *
 * <p><b>Votes.</b> Grant a vote if the request's term is not older than yours, no other server has your vote in that
 * term, and the candidate's log is at least as up to date as yours: its last entry has a higher term, or the same term
 * and at least the same index. If the candidate that has your vote in this term retries, grant the vote again, because
 * the first reply may have been lost.
 *
 * <p><b>Heartbeats.</b> A leader keeps sending heartbeats to every follower, whether or not it replies, until it steps
 * down. A candidate that receives a heartbeat of its own term becomes a follower, and keeps its vote.
 *
 * <p><b>Terms.</b> Any message with a higher term than yours makes you a follower in that term, even a late reply. In a
 * new term your vote is free again, however you learned of that term. Ignore {@link PreVote} and {@link PreVoteReply},
 * including their terms, unless you implement that optional feature.
 *
 * <p><b>Replies.</b> Answer requests whatever your role. A request of an older term is answered with your term and
 * {@code granted}/{@code success} false.
 *
 * <p><b>Disk.</b> The term and the vote that a message reveals must be on disk before the message is sent. A crash can
 * follow any save, so each saved state must be valid on its own: never save a new term with the vote of an older one.
 * A save never lowers the term, and never clears or changes the vote within its term, even if the next save restores
 * it.
 *
 * <p><b>Election timer.</b> It is armed at boot, when you grant a vote, when you hear from the leader of your term,
 * when you start a campaign, and when you step down as leader. No other message may delay the next campaign. Each time
 * the election timer is armed, draw a new timeout, so that split votes end.
 *
 * <p><b>Limits:</b> The timeout is between 150 and 1,000 ms, and exceeds the heartbeat interval by 50 ms or more. It is
 * drawn uniformly from a range of at least 100 ms, in steps of at most 10 ms. Replies must be sent within 20 ms. No
 * server ever sends more than 40 messages within a second to any one other server. The median time to replace a crashed
 * leader is at most two seconds.
 *
 * <p><b>Conventions:</b> A new leader announces itself to all servers within 20 ms. A leader sends each follower at
 * most 10.5 messages per second. While there is a leader and no term changes, no server saves anything.
 */
public interface RaftNode extends Node<RaftMessage, RaftContext> {
    /** The value of {@code votedFor} when the server has not voted. */
    int NONE = -1;

    /**
     * The server's current role and term. It must not change anything; the tests call it after every
     * event.
     *
     * @return never null
     */
    RaftStatus status();
}
