package dev.assay.labs.raftlog;

/**
 * Optional (Raft thesis, section 6.4): a leader asks whether it still leads, before it answers a read from its own
 * state. A leader that implements reads differently does not need this message.
 *
 * @param term the leader's term
 * @param round which check it is; the answer repeats it
 */
public record LeaderCheck(long term, long round) implements Extension {}
