package dev.assay.labs.raftlog;

/**
 * One entry of the log. Its index is its place in the log; the first entry has index 1.
 *
 * @param term the term of the leader that put it into its log
 * @param command what the state machine is to do, not null. Clients never send an empty command, but a leader may use
 *     one for an entry that does nothing
 */
public record LogEntry(long term, String command) {}
