package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/**
 * What a server sends and applies agrees with the log on its disk. Indexes that the disk lacks are not judged, because a
 * server may keep compacted entries in memory, and may send an entry before it writes it.
 */
final class LogCopies implements Monitor<RaftMessage> {
    private final RaftCluster cluster;

    LogCopies(RaftCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void sent(int from, int to, RaftMessage message) {
        // While a request waits in an outbox, a later leader may change the log.
        if (cluster.world().isPuppet(from)
                || message.term() != cluster.disk(from).hardState().term()) {
            return;
        }
        if (message instanceof AppendEntries request) {
            if (request.entries() == null || request.entries().stream().anyMatch(entry -> entry == null)) {
                throw Violation.of("API", "A leader sent null in place of entries. A heartbeat has an empty list.")
                        .about("S" + from);
            }
            long index = request.prevLogIndex();
            requireTerm(from, index, request.prevLogTerm());
            for (LogEntry entry : request.entries()) {
                index++;
                requireTerm(from, index, entry.term());
                if (differs(from, index, entry.command())) {
                    throw Violation.of(
                                    "M6",
                                    "A leader sent a different command than its log has at that index.",
                                    "S" + from + " sent S" + to + " a different command for entry " + index
                                            + " than its disk has.")
                            .about("S" + from);
                }
            }
        } else if (message instanceof InstallSnapshot request) {
            requireTerm(from, request.lastIncludedIndex(), request.lastIncludedTerm());
        }
    }

    @Override
    public void effect(int id, Object effect) {
        if (effect instanceof Delivery.Apply apply && differs(id, apply.index(), apply.command())) {
            throw Violation.of(
                            "M11",
                            "A server applied a different command than its log has at that index.",
                            "S" + id + " applied a different command for entry " + apply.index()
                                    + " than its disk has.")
                    .about("S" + id);
        }
    }

    private boolean differs(int id, long index, String command) {
        Disk disk = cluster.disk(id);
        return index >= disk.firstLogIndex()
                && index <= disk.lastLogIndex()
                && !disk.entry(index).command().equals(command);
    }

    private void requireTerm(int id, long index, long term) {
        Disk disk = cluster.disk(id);
        if (index > 0
                && index >= disk.snapshot().index()
                && index <= disk.lastLogIndex()
                && disk.termAt(index) != term) {
            throw Violation.of(
                            "M6",
                            "A leader's request gave an entry a different term than it has on the leader's disk.",
                            "S" + id + " sent a request in which entry " + index + " has term " + term
                                    + ", but on its disk that entry has term " + disk.termAt(index) + ".")
                    .withHint("prevLogTerm is the term at prevLogIndex, and the entries directly follow that index."
                            + " Entries and snapshots keep their own terms.")
                    .about("S" + id);
        }
    }
}
