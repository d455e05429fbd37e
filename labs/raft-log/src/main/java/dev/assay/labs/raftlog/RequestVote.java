package dev.assay.labs.raftlog;

/**
 * A candidate asks for a vote. It must be answered.
 *
 * <p>Optional (Raft thesis, section 4.2.3): a server that has heard from its leader within the shortest election
 * timeout may ignore the request.
 *
 * <p>Conventions: a request is answered even when its term is old.
 *
 * @param term the candidate's term
 * @param lastLogIndex index of the last entry of the candidate's log, 0 when there never was one
 * @param lastLogTerm term of that entry, 0 when there never was one
 */
public record RequestVote(long term, long lastLogIndex, long lastLogTerm) implements RaftMessage {}
