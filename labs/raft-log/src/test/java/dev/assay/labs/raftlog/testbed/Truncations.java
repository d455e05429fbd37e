package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/** A follower deletes only entries that a leader's request has shown to be in conflict, even for a moment. */
final class Truncations implements Monitor<RaftMessage> {
    private static final long NO_CONFLICT = Long.MAX_VALUE;

    private final RaftCluster cluster;

    /** For each server, the first entry of its log that is known to be in conflict. */
    private final long[] conflicts;

    Truncations(RaftCluster cluster) {
        this.cluster = cluster;
        conflicts = new long[cluster.size()];
    }

    @Override
    public void booted(int id) {
        conflicts[id] = NO_CONFLICT;
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        Disk disk = cluster.disk(to);
        if (message.term() < disk.hardState().term()) {
            return;
        }
        if (message instanceof AppendEntries request) {
            conflicts[to] = Math.min(conflicts[to], firstConflict(disk, request));
        } else if (message instanceof InstallSnapshot request) {
            conflicts[to] = Math.min(conflicts[to], firstConflict(disk, request));
        }
    }

    private static long firstConflict(Disk disk, AppendEntries request) {
        long index = request.prevLogIndex();
        boolean matches = disk.covers(index, request.prevLogTerm());
        for (int i = 0; matches && i < request.entries().size(); i++) {
            index++;
            matches = disk.covers(index, request.entries().get(i).term());
        }
        return matches || index > disk.lastLogIndex() ? NO_CONFLICT : index;
    }

    /** An entry before the snapshot's last one may be committed, unless it has a later term. */
    private static long firstConflict(Disk disk, InstallSnapshot request) {
        if (!disk.covers(request.lastIncludedIndex(), request.lastIncludedTerm())) {
            for (long index = disk.firstLogIndex(); index <= disk.lastLogIndex(); index++) {
                if (index == request.lastIncludedIndex() || disk.termAt(index) > request.lastIncludedTerm()) {
                    return index;
                }
            }
        }
        return NO_CONFLICT;
    }

    @Override
    public void effect(int id, Object effect) {
        Disk disk = cluster.disk(id);
        // LogMatching reports a leader.
        boolean leads = cluster.leads(id)
                && cluster.status(id).term() == disk.hardState().term();
        if (effect instanceof DiskWrite.Truncate truncate && truncate.index() < conflicts[id] && !leads) {
            throw Violation.of(
                            "log",
                            "A server deleted entries that no request had shown to be in conflict. They may be committed, and"
                                    + " a crash can strike before its next write.",
                            "S" + id + " called truncateFrom(" + truncate.index()
                                    + "), but no request has a different term at that index. The entry may be"
                                    + " committed, and a crash can strike before the next write.")
                    .withHint("Delete only from the first index at which a request has a different term than your"
                            + " log. A snapshot needs no truncateFrom: saveSnapshot deletes entries atomically.")
                    .about("S" + id);
        }
        if (conflicts[id] < disk.firstLogIndex() || conflicts[id] > disk.lastLogIndex()) {
            conflicts[id] = NO_CONFLICT;
        }
    }
}
