package dev.assay.labs.raftlog;

/**
 * What a server believes about itself.
 *
 * @param role its role, not null
 * @param term its current term, at least 0
 * @param commitIndex the index up to which it knows the log to be committed, at least 0
 */
public record RaftStatus(Role role, long term, long commitIndex) {}
