package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.Situation;
import dev.assay.simulator.Monitor;

/** Reports the {@link Situation}s that show in messages. It never fails a test. */
final class SituationMonitor implements Monitor<RaftMessage> {
    private final RaftCluster cluster;
    /** For each server, the index of the last snapshot that it received and needed. */
    private final long[] installed;

    SituationMonitor(RaftCluster cluster) {
        this.cluster = cluster;
        installed = new long[cluster.size()];
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        long last = cluster.disk(to).lastLogIndex();
        if (message instanceof AppendEntries request && !request.entries().isEmpty()) {
            long first = request.prevLogIndex() + 1;
            Situation.OLD_ENTRIES.reachedIf(leadsLaterTerm(from, message));
            Situation.LONG_BACKLOG.reachedIf(cluster.disk(from).lastLogIndex() > last + 1_000);
            Situation.CONFLICT.reachedIf(first >= cluster.disk(to).firstLogIndex()
                    && first <= last
                    && cluster.disk(to).termAt(first)
                            < request.entries().getFirst().term());
        } else if (message instanceof InstallSnapshot request && request.lastIncludedIndex() > cluster.applied(to)) {
            Situation.OLD_SNAPSHOT.reachedIf(leadsLaterTerm(from, message));
            Situation.RELAYED_SNAPSHOT.reachedIf(installed[from] == request.lastIncludedIndex());
            installed[to] = request.lastIncludedIndex();
        } else if (message instanceof AppendEntriesReply reply) {
            Situation.OLD_ACKNOWLEDGEMENT.reachedIf(reply.success() && leadsLaterTerm(to, message));
        }
    }

    private boolean leadsLaterTerm(int id, RaftMessage message) {
        return cluster.leads(id) && cluster.status(id).term() > message.term();
    }
}
