package dev.assay.labs.raftlog;

/**
 * The answer to a {@link LeaderCheck}.
 *
 * @param term the answering server's term; it equals the check's term if, as far as this server knows, the check's
 *     sender still leads
 * @param round that of the check
 */
public record LeaderCheckReply(long term, long round) implements Extension {}
