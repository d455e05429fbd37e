package dev.assay.labs.raft;

import dev.assay.kit.Node;

/**
 * A Raft server, as far as leader election goes. You write {@code RaftServer implements RaftNode}.
 *
 * <p><b>Terms.</b> Any message with a higher term than yours makes you a follower in that term, even a late reply. The
 * only exception is pre-votes, which change no server's term. In a new term your vote is free again, however you
 * learned of that term.
 *
 * <p><b>Replies</b> must be sent within 20 ms, whatever your role. A {@link RequestVote} or {@link AppendEntries} of an
 * older term is answered with your term and {@code granted}/{@code success} false. If the candidate that has your vote
 * in this term asks again, grant the vote again, because the first reply may have been lost. One exception is allowed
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
 */
public interface RaftNode extends Node<RaftMessage, RaftContext> {
    /** The value of {@code votedFor} when the server has not voted. */
    int NONE = -1;

    /**
     * What the server believes about itself right now. It must not change anything; the tests call it after every
     * event.
     *
     * @return never null
     */
    RaftStatus status();
}
