package dev.assay.labs.raft;

/**
 * A server's role and term.
 *
 * @param role its role, not null
 * @param term its current term, at least 0
 */
public record RaftStatus(Role role, long term) {}
