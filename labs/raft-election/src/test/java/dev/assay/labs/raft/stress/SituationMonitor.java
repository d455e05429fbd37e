package dev.assay.labs.raft.stress;

import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.PreVote;
import dev.assay.labs.raft.PreVoteReply;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftStatus;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.labs.raft.testbed.Situation;
import dev.assay.simulator.Monitor;
import java.util.HashMap;
import java.util.Map;

/** Reports the {@link Situation}s that the server on a bench gets into. It checks nothing. */
final class SituationMonitor implements Monitor<RaftMessage> {
    private final RaftCluster cluster;
    private final Map<Integer, Long> voteTerms = new HashMap<>();
    private HardState bootState;
    private long ledTerm;
    private boolean isHandling;

    SituationMonitor(RaftCluster cluster) {
        this.cluster = cluster;
    }

    @Override
    public void booted(int id) {
        bootState = cluster.disk(0).hardState();
        ledTerm = 0;
    }

    @Override
    public void delivered(int from, int to, RaftMessage message) {
        RaftStatus status = cluster.status(to);
        if (status == null) {
            return;
        }
        isHandling = true;
        HardState saved = cluster.disk(0).hardState();
        boolean isCandidate = status.role() == Role.CANDIDATE;
        boolean isCurrent = message.term() == status.term();
        if (message instanceof PreVoteReply reply) {
            Situation.DENIED_PRE_VOTE.reachedIf(!reply.granted() && reply.term() > status.term());
        } else if (message.term() > status.term() && !(message instanceof PreVote)) {
            Situation.FOLLOWER_OUTDATED.reachedIf(status.role() == Role.FOLLOWER && saved.votedFor() >= 0);
            Situation.CANDIDATE_OUTDATED.reachedIf(isCandidate);
            Situation.LEADER_OUTDATED.reachedIf(status.role() == Role.LEADER);
        } else if (message instanceof AppendEntries) {
            Situation.CANDIDATE_BEATEN.reachedIf(isCurrent && isCandidate);
            Situation.STALE_LEADER.reachedIf(!isCurrent && status.role() != Role.FOLLOWER);
        } else if (message instanceof RequestVoteReply reply && reply.granted()) {
            Situation.OLD_VOTE.reachedIf(!isCurrent && isCandidate);
            Situation.LATE_VOTE.reachedIf(isCurrent && !isCandidate);
            Situation.DUPLICATE_VOTE.reachedIf(
                    isCurrent && isCandidate && voteTerms.getOrDefault(from, 0L) == reply.term());
            voteTerms.put(from, reply.term());
        } else if (message instanceof RequestVote && isCurrent && saved.votedFor() >= 0) {
            Situation.REPEATED_REQUEST.reachedIf(saved.votedFor() == from);
            Situation.RIVAL_REQUEST.reachedIf(saved.votedFor() != from && saved.equals(bootState));
        }
    }

    @Override
    public void handled(int id) {
        isHandling = false;
        if (cluster.leads(id)) {
            Situation.SECOND_VICTORY.reachedIf(
                    ledTerm > 0 && ledTerm < cluster.status(id).term());
            ledTerm = cluster.status(id).term();
        }
    }

    @Override
    public void crashed(int id) {
        Situation.CRASH_IN_HANDLER.reachedIf(isHandling);
        isHandling = false;
    }
}
