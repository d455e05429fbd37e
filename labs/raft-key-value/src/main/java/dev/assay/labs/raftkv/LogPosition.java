package dev.assay.labs.raftkv;

/**
 * Names one entry for ever (Raft paper, section 5.3). An index alone does not: leaders of different terms can put
 * different entries there, of which at most one is ever committed.
 *
 * @param index the entry's place in the log, from 1
 * @param term the term of the leader that put it there, from 1
 */
public record LogPosition(long index, long term) {}
