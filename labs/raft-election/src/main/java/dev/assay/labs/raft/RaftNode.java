package dev.assay.labs.raft;

import dev.assay.kit.Node;

/**
 * A Raft server, as far as leader election goes. You write {@code RaftServer implements RaftNode}.
 *
 * <p><b>Elections.</b> A server boots as a follower with the term and vote on its disk, and sends nothing until it
 * receives a message or its election timer expires. It then starts a campaign: it becomes a candidate in the next term,
 * votes for itself, and asks all other servers for their votes. It becomes the leader as soon as more than half of all
 * servers have voted for it in that term. Votes that arrive after it has won must not make it announce itself again.
 *
 * <p><b>Votes.</b> Grant a vote if the request's term is not older than yours, no other server has your vote in that
 * term, and the candidate's log is at least as up to date as yours: its last entry has a higher term, or the same term
 * and at least the same index.
 *
 * <p><b>Heartbeats.</b> A leader keeps sending heartbeats to every follower, whether or not it replies, until it steps
 * down. A candidate that receives a heartbeat of its own term becomes a follower, and keeps its vote.
 *
 * <p><b>Terms.</b> Any message with a higher term than yours makes you a follower in that term, even a late reply. This
 * does not apply to a {@link PreVote} or a granted {@link PreVoteReply}, which change no server's term. A denied reply
 * carries its sender's real term. Adopt it if you ask for pre-votes and deny them for their term; otherwise you may
 * ignore it. In a new term your vote is free again, however you learned of that term.
 *
 * <p><b>Replies</b> must be sent within 20 ms, whatever your role. A {@link RequestVote} or {@link AppendEntries} of an
 * older term is answered with your term and {@code granted}/{@code success} false. If the candidate that has your vote
 * in this term retries, grant the vote again, because the first reply may have been lost. One exception is allowed
 * but not required (Raft thesis, section 4.2.3): a leader, or a server that has heard from its leader within the
 * shortest election timeout, may ignore or deny vote requests of higher terms and stay in its own term.
 *
 * <p><b>Disk.</b> The term and the vote that a message reveals must be on disk before the message is sent. A crash can
 * follow any save, so each saved state must be valid on its own: never save a new term with the vote of an older one.
 * While there is a leader and no term changes, no server saves anything.
 *
 * <p><b>Election timer.</b> It is armed at boot, when you grant a vote, when you hear from the leader of your term,
 * when you start a campaign, and when you step down as leader. No other message may delay the next campaign.
 *
 * <p><b>Timing contract.</b> A leader sends each follower at most 10.5 messages per second. Each time the election
 * timer is armed, draw a new timeout uniformly from a range of at least 100 ms, in steps of at most 10 ms. The timeout
 * is between 150 and 1,000 ms, and exceeds the heartbeat interval by 50 ms or more. A new leader announces itself to
 * all servers within 20 ms. No server ever sends more than 40 messages within a second to any one other server.
 * When the leader of a healthy cluster crashes, the median time until there is a new one is at most two seconds.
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
