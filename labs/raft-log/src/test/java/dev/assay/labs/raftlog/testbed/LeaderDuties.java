package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/** A leader commits only what a majority has acknowledged in its term, and keeps sending what a follower lacks. */
final class LeaderDuties implements Monitor<RaftMessage> {
    /** Three times the longest pause between heartbeats, and the time in which a healthy cluster applies a command. */
    private static final long MAX_IDLE_NANOS = 3_000_000_000L;

    private static final int MAX_IDLE_ANSWERS = 10;

    /** What a leader knows of one follower in one term. */
    private static final class Link {
        long term;
        long acknowledged;
        long prevLogIndex;

        /** The answers of a follower that lacks entries, since the leader last sent any or tried another index. */
        int idleAnswers;

        long idleSinceNanos;
    }

    private final RaftCluster cluster;

    /** By leader and follower. */
    private final Link[][] links;

    private final long[] commitIndex;

    LeaderDuties(RaftCluster cluster) {
        this.cluster = cluster;
        links = new Link[cluster.size()][cluster.size()];
        commitIndex = new long[cluster.size()];
    }

    @Override
    public void sent(int from, int to, RaftMessage message) {
        if (message instanceof InstallSnapshot) {
            link(from, to).idleAnswers = 0;
        } else if (message instanceof AppendEntries request) {
            Link link = link(from, to);
            if (!request.entries().isEmpty() || request.prevLogIndex() != link.prevLogIndex) {
                link.idleAnswers = 0;
            }
            link.prevLogIndex = request.prevLogIndex();
        }
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        if (message instanceof AppendEntriesReply reply
                && cluster.leads(to)
                && reply.term() == cluster.status(to).term()) {
            Link link = link(to, from);
            // The hints of a refusal may show that the follower has earlier entries.
            link.acknowledged =
                    Math.max(link.acknowledged, reply.success() ? reply.matchIndex() : reply.prevLogIndex() - 1);
            if (reply.prevLogIndex() == link.prevLogIndex && !cluster.world().isPuppet(from)) {
                requireResending(to, from, link);
            }
        }
    }

    private void requireResending(int leader, int follower, Link link) {
        long last = cluster.disk(leader).lastLogIndex();
        if (cluster.disk(leader).termAt(last) != link.term
                || cluster.disk(follower).covers(last, link.term)) {
            return;
        }
        long nowNanos = cluster.world().timerNanos(leader);
        if (link.idleAnswers++ == 0) {
            link.idleSinceNanos = nowNanos;
        } else if (link.idleAnswers > MAX_IDLE_ANSWERS && nowNanos - link.idleSinceNanos > MAX_IDLE_NANOS) {
            throw Violation.of(
                            "progress",
                            "For three seconds, a leader sent only empty requests to a follower that lacked entries and kept"
                                    + " answering.",
                            "S" + follower + " lacks entry " + last + " and keeps answering, but for three seconds S"
                                    + leader + " has sent it only empty requests with prevLogIndex " + link.prevLogIndex
                                    + ".")
                    .about("S" + leader, "S" + follower);
        }
    }

    @Override
    public void handled(int id) {
        RaftStatus status = cluster.status(id);
        long index = status.commitIndex();
        if (cluster.leads(id) && index > commitIndex[id] && cluster.disk(id).has(index, status.term())) {
            int holders = 0;
            for (int other = 0; other < cluster.size(); other++) {
                holders += (other == id || link(id, other).acknowledged >= index) ? 1 : 0;
            }
            if (holders <= cluster.size() / 2) {
                throw Violation.of(
                                "M14",
                                "A leader committed an entry before a majority had acknowledged it in the leader's term.",
                                "S" + id + " treats entry " + index + " as committed, but the answers of term "
                                        + status.term() + " show it on only " + holders + " of " + cluster.size()
                                        + " disks, including its own.")
                        .about("S" + id);
            }
        }
        commitIndex[id] = index;
    }

    private Link link(int leader, int follower) {
        long term = cluster.disk(leader).hardState().term();
        if (links[leader][follower] == null || links[leader][follower].term != term) {
            links[leader][follower] = new Link();
            links[leader][follower].term = term;
        }
        return links[leader][follower];
    }
}
