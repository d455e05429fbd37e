package dev.assay.labs.raftlog;

import java.util.List;

/**
 * A leader sends a part of its log; without entries it is a heartbeat, which is checked like any other. It must be
 * answered, even when its term is old.
 *
 * @param term the leader's term
 * @param prevLogIndex index of the entry right before the new ones; 0 if they start the log
 * @param prevLogTerm term of that entry; 0 if the new entries start the log
 * @param entries the entries from {@code prevLogIndex + 1} on, perhaps none
 * @param leaderCommit the leader's {@code commitIndex}
 */
public record AppendEntries(long term, long prevLogIndex, long prevLogTerm, List<LogEntry> entries, long leaderCommit)
        implements RaftMessage {}
