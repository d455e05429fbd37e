package dev.assay.labs.raft;

/**
 * Optional: the answer to a {@link PreVote}. A server that does not use pre-votes may ignore it.
 *
 * <p>Never adopt the term of a granted reply, because that term may never begin. A denied reply carries its sender's
 * real term, which a server that asks for pre-votes adopts if it is higher. Otherwise, a server with the higher term
 * and one with the better log can deny each other forever.
 *
 * @param term the term of the pre-vote if it is granted, otherwise the answering server's term
 * @param granted whether the sender would get the vote
 */
public record PreVoteReply(long term, boolean granted) implements RaftMessage {}
