package dev.assay.labs.raftlog.testbed;

import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/** No write to a disk takes back a term, or a vote that a message has revealed. */
final class SavedVotes implements Monitor<RaftMessage> {
    private final RaftCluster cluster;

    /** For each server that has booted, its saved term and the vote that it has revealed in that term. */
    private final HardState[] promised;

    SavedVotes(RaftCluster cluster) {
        this.cluster = cluster;
        promised = new HardState[cluster.size()];
    }

    @Override
    public void booted(int id) {
        if (promised[id] == null) {
            promised[id] = cluster.disk(id).hardState();
        }
    }

    @Override
    public void sent(int from, int to, RaftMessage message) {
        boolean isGrant = message instanceof RequestVoteReply reply && reply.granted();
        HardState saved = cluster.disk(from).hardState();
        if ((isGrant || message instanceof RequestVote)
                && saved.equals(new HardState(message.term(), isGrant ? to : from))) {
            promised[from] = saved;
        }
    }

    @Override
    public void effect(int id, Object effect) {
        if (!(effect instanceof HardState saved)) {
            return;
        }
        HardState before = promised[id];
        if (saved.term() > before.term()) {
            promised[id] = new HardState(saved.term(), RaftNode.NONE);
        } else if (saved.term() < before.term()) {
            throw Violation.of(
                            "M3",
                            "A server saved a lower term than the one on its disk.",
                            "S" + id + " saved term " + saved.term() + " over term " + before.term()
                                    + ". A term must never decrease.")
                    .about("S" + id);
        } else if (before.votedFor() != RaftNode.NONE && saved.votedFor() != before.votedFor()) {
            throw Violation.of(
                            "M2",
                            "A server cleared or changed the vote on its disk without moving to a higher term.",
                            "S" + id + " voted for S" + before.votedFor() + " in term " + before.term()
                                    + ", and then saved " + saved + ". It could now vote twice in that term.")
                    .withHint(
                            "Only a higher term frees the vote. Keep it when you become a follower in the same term, and load it again after a restart.")
                    .about("S" + id);
        }
    }
}
