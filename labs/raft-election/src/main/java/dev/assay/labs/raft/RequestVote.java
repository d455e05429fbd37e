package dev.assay.labs.raft;

/**
 * A candidate asks for a vote.
 *
 * <p>Optional (Raft thesis, section 4.2.3): a leader, or a server that has heard from its leader within the shortest
 * election timeout, may ignore or deny a request of a higher term and stay in its own term.
 *
 * <p>Conventions: a request is answered even when its term is old.
 *
 * @param term the candidate's term
 * @param lastLogIndex index of the last entry of the candidate's log, 0 when it is empty
 * @param lastLogTerm term of that entry, 0 when the log is empty
 */
public record RequestVote(long term, long lastLogIndex, long lastLogTerm) implements RaftMessage {}
