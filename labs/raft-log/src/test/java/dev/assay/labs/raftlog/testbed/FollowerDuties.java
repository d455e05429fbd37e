package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.Role;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/**
 * A follower commits exactly what its own snapshot and its leader's requests show, and saves a snapshot before it
 * acknowledges the last piece.
 */
final class FollowerDuties implements Monitor<RaftMessage> {
    /** One more millisecond for clocks that round down. */
    private static final long WITHIN_NANOS = 21_000_000;

    /** What a server has been told since its boot. */
    private static final class Knowledge {
        /** The server's status after its last handler; null during its boot. */
        RaftStatus status;

        long minCommitIndex;
        long maxCommitIndex;

        /** A server that handles requests from a timer may set that timer again at each message. */
        long lastMessageNanos;

        InstallSnapshot lastPiece;

        void learn(long committed) {
            minCommitIndex = Math.max(minCommitIndex, committed);
            maxCommitIndex = Math.max(maxCommitIndex, committed);
        }
    }

    private final RaftCluster cluster;
    private final Knowledge[] servers;

    FollowerDuties(RaftCluster cluster) {
        this.cluster = cluster;
        servers = new Knowledge[cluster.size()];
    }

    @Override
    public void booted(int id) {
        servers[id] = new Knowledge();
        servers[id].maxCommitIndex = cluster.disk(id).snapshot().index();
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        requireCommitted(to);
        Knowledge server = servers[to];
        server.lastMessageNanos = cluster.world().timerNanos(to);
        if (message.term() < server.status.term()) {
            return;
        }
        if (message.term() > server.status.term()) {
            server.minCommitIndex = 0; // Requests that still wait for a timer are outdated now.
        }
        if (message instanceof AppendEntries request
                && cluster.disk(to).covers(request.prevLogIndex(), request.prevLogTerm())) {
            long end = request.prevLogIndex() + request.entries().size();
            server.learn(Math.min(request.leaderCommit(), end));
        } else if (message instanceof InstallSnapshot piece) {
            // Pieces may arrive in any order, so any of them can complete a snapshot.
            server.maxCommitIndex = Math.max(server.maxCommitIndex, piece.lastIncludedIndex());
            if (piece.done() && piece.data() != null) {
                server.lastPiece = piece;
                if (piece.offset() == 0) {
                    server.learn(piece.lastIncludedIndex());
                }
            }
        }
    }

    @Override
    public void sent(int from, int to, RaftMessage message) {
        if (!(message instanceof InstallSnapshotReply reply) || cluster.world().isPuppet(from)) {
            return;
        }
        InstallSnapshot piece = servers[from].lastPiece;
        Disk disk = cluster.disk(from);
        if (piece != null
                && reply.term() == piece.term()
                && reply.term() == disk.hardState().term()
                && reply.lastIncludedIndex() == piece.lastIncludedIndex()
                && reply.received() == piece.offset() + piece.data().length()
                && !disk.covers(piece.lastIncludedIndex(), piece.lastIncludedTerm())) {
            throw Violation.of(
                            "answer",
                            "A follower acknowledged all characters of a snapshot that was not on its disk.",
                            "S" + from + " sent " + reply + ", which acknowledges the whole snapshot, but its disk has"
                                    + " neither that snapshot nor its last entry.")
                    .about("S" + from);
        }
    }

    @Override
    public void handled(int id) {
        Knowledge server = servers[id];
        RaftStatus status = cluster.status(id);
        if (server.status == null) {
            requireRestored(id, server.maxCommitIndex);
        }
        if (cluster.leads(id) || (server.status != null && server.status.role() == Role.LEADER)) {
            server.maxCommitIndex = Math.max(server.maxCommitIndex, status.commitIndex());
        } else if (status.commitIndex() > server.maxCommitIndex) {
            throw wrongCommitIndex(
                    id,
                    "A follower's commitIndex was higher than its snapshot or its leader's request shows.",
                    server.maxCommitIndex);
        }
        server.status = status;
    }

    private void requireRestored(int id, long index) {
        if (cluster.applied(id) < index || cluster.status(id).commitIndex() < index) {
            throw Violation.of(
                            "apply",
                            "A server booted with a snapshot on its disk, but start() did not restore it and treat its"
                                    + " index as committed.",
                            "S" + id + " booted with a snapshot of entry " + index + ". After start(), its state"
                                    + " machine has " + cluster.applied(id) + " entries, and its commitIndex is "
                                    + cluster.status(id).commitIndex() + ".")
                    .about("S" + id);
        }
    }

    private void requireCommitted(int id) {
        Knowledge server = servers[id];
        if (server.status.commitIndex() < server.minCommitIndex
                && cluster.world().timerNanos(id) - server.lastMessageNanos > WITHIN_NANOS) {
            throw wrongCommitIndex(
                    id,
                    "A follower's commitIndex was lower than its snapshot or its leader's request shows.",
                    server.minCommitIndex);
        }
    }

    private Violation wrongCommitIndex(int id, String statement, long shown) {
        return Violation.of(
                        "commit",
                        statement,
                        "S" + id + "'s commitIndex is " + cluster.status(id).commitIndex()
                                + ", but its snapshot and the requests that it has accepted show that it should be "
                                + shown + ".")
                .about("S" + id);
    }
}
