package dev.assay.simulator.raft;

import dev.assay.simulator.Cluster;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import dev.assay.simulator.raft.ElectionView.Kind;

/**
 * Reports a follower or candidate that sends a leader's message in a term that it has not won. Such a message also breaks
 * M1 or M4, but their reports would blame the counting of votes.
 */
final class UnelectedSender<M> implements Monitor<M> {
    private final Cluster<M, ?, ?> cluster;
    private final ElectionView<M> view;
    private final MajorityCertificate<M> certificate;
    /** A handler of a vote reply may make its server the leader, which the view shows only after that handler. */
    private boolean isHandlingVoteReply;

    UnelectedSender(Cluster<M, ?, ?> cluster, ElectionView<M> view, MajorityCertificate<M> certificate) {
        this.cluster = cluster;
        this.view = view;
        this.certificate = certificate;
    }

    @Override
    public void delivered(int from, int to, M message) {
        Kind kind = view.kind(message);
        isHandlingVoteReply = !cluster.isPuppet(to) && (kind == Kind.GRANT || kind == Kind.DENIAL);
    }

    @Override
    public void handled(int id) {
        isHandlingVoteReply = false;
    }

    @Override
    public void crashed(int id) {
        isHandlingVoteReply = false;
    }

    @Override
    public void sent(int from, int to, M message) {
        if (view.kind(message) != Kind.LEADER || cluster.isPuppet(from) || isHandlingVoteReply) {
            return;
        }
        long term = view.term(message);
        if (!view.isLeader(from) && term == view.term(from) && !certificate.hasMajority(from, term)) {
            String role = view.isCandidate(from) ? "candidate" : "follower";
            String details = "S%d is a %s in term %d, but sent %s to S%d. Only the leader may send this message."
                    .formatted(from, role, term, message, to);
            String hint = view.isCandidate(from)
                    ? "A leader must not start a campaign, and must stop its heartbeats when it steps down."
                    : "Stop sending heartbeats when a leader steps down. Is its heartbeat timer still armed?";
            throw Violation.of("deposed", "A server that is not the leader sent a leader's message.", details)
                    .withHint(hint);
        }
    }
}
