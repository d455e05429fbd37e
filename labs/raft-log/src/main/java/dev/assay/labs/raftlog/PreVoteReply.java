package dev.assay.labs.raftlog;

/**
 * Optional: the answer to a {@link PreVote}. Never adopt the term of a granted reply. A denied reply carries its
 * sender's real term, which a server that asks for pre-votes adopts if it is higher.
 *
 * @param term the term of the pre-vote if it is granted, otherwise the answering server's term
 * @param granted whether the sender would get the vote
 */
public record PreVoteReply(long term, boolean granted) implements Extension {}
