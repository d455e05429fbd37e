package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.Role;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.HashMap;
import java.util.Map;

/**
 * M6, Log Matching (Raft paper, figure 3): entries with the same index and term have the same command, and the same
 * entries before them. M16, Leader Append-Only: a leader never deletes an entry.
 */
final class LogMatching implements Monitor<RaftMessage> {
    private static final long NOTHING = -1;

    private final RaftCluster cluster;
    /** What came first with an index and a term: the command, and the term of the entry before it. */
    private final Map<Place, Known> known = new HashMap<>();

    private final long[] ledTerm;
    /** The entry from which on a server has deleted its log in the present handler, or {@link #NOTHING}. */
    private long deleted = NOTHING;

    private record Place(long index, long term) {}

    private record Known(String command, long previousTerm) {}

    LogMatching(RaftCluster cluster) {
        this.cluster = cluster;
        this.ledTerm = new long[cluster.size()];
    }

    /** Takes notice of what is on a disk before the first boot. */
    void know(int id) {
        Disk disk = cluster.disk(id);
        for (long index = disk.firstLogIndex(); index <= disk.lastLogIndex(); index++) {
            check(id, index, disk.entry(index), disk.termAt(index - 1));
        }
    }

    @Override
    public void booted(int id) {
        ledTerm[id] = NOTHING;
        deleted = NOTHING;
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof DiskWrite.Append append) {
            long previousTerm = cluster.disk(id).termAt(append.index() - 1);
            for (int i = 0; i < append.entries().size(); i++) {
                check(id, append.index() + i, append.entries().get(i), previousTerm);
                previousTerm = append.entries().get(i).term();
            }
        } else if (effect instanceof DiskWrite.Truncate truncate) {
            deleted = truncate.index();
        }
    }

    private void check(int id, long index, LogEntry entry, long previousTerm) {
        Known first = known.putIfAbsent(new Place(index, entry.term()), new Known(entry.command(), previousTerm));
        if (first == null) {
            return;
        }
        if (!first.command().equals(entry.command())) {
            throw Violation.of(
                    "M6",
                    "Two servers had different commands in entries with the same index and term.",
                    "S" + id + " has \"" + entry.command() + "\" as entry " + index + " of term " + entry.term()
                            + ", but another server has \"" + first.command() + "\" there.")
                    .about("S" + id);
        }
        if (first.previousTerm() != previousTerm) {
            throw Violation.of(
                    "M6",
                    "A server appended an entry after a different entry than the one that precedes it in the"
                            + " leader's log.",
                    "S" + id + " put entry " + index + " of term " + entry.term() + " after an entry of term "
                            + previousTerm + "; in the leader's log it follows one of term " + first.previousTerm()
                            + ".")
                    .about("S" + id);
        }
    }

    @Override
    public void handled(int id) {
        RaftStatus status = cluster.status(id);
        long leads = status.role() == Role.LEADER ? status.term() : NOTHING;
        long from = deleted;
        deleted = NOTHING;
        if (from != NOTHING && leads != NOTHING && ledTerm[id] == leads) {
            throw Violation.of(
                    "M16",
                    "A leader deleted entries from its own log.",
                    "S" + id + " leads term " + leads + " and has deleted its log from entry " + from + " on.")
                    .about("S" + id);
        }
        ledTerm[id] = leads;
    }

    @Override
    public void crashed(int id) {
        deleted = NOTHING;
    }
}
