package dev.assay.labs.raftkv;

/**
 * Identifies one entry permanently (Raft paper, section 5.3). An index alone does not, because leaders of different
 * terms can put different entries at the same index. At most one of them is ever committed.
 *
 * @param index the entry's place in the log, from 1
 * @param term the term of the leader that put it there, from 1
 */
public record LogPosition(long index, long term) {}
