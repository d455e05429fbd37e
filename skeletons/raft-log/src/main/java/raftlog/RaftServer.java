package raftlog;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.Extension;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.LogEntry;
import dev.assay.labs.raftlog.RaftContext;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftStatus;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.Snapshot;
import dev.assay.labs.raftlog.Stable;
import dev.assay.labs.raftlog.Submitted;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** A Raft server (Raft paper, figures 2 and 13). Its log is the one on its disk; it keeps no copy in memory. */
public final class RaftServer implements RaftNode {
    private static final String ELECTION = "election";
    private static final String HEARTBEAT = "heartbeat";
    private static final long HEARTBEAT_MS = 100;
    private static final long ELECTION_MIN_MS = 300;
    private static final long ELECTION_MAX_MS = 600;

    private RaftContext ctx;
    private Stable disk;
    private Role role = Role.FOLLOWER;
    private long term;
    private int votedFor = NONE;
    private final Set<Integer> votes = new HashSet<>();
    private long commitIndex;

    @Override
    public void start(RaftContext context) {
        ctx = context;
        disk = ctx.stable();
        HardState kept = disk.hardState();
        term = kept.term();
        votedFor = kept.votedFor();
        // TODO The state machine is empty after a restart. What does it need first?
        armElectionTimer();
    }

    @Override
    public void receive(int from, RaftMessage message) {
        adopt(message);
        switch (message) {
            case RequestVote request -> answerVoteRequest(from, request);
            case RequestVoteReply reply -> countVote(from, reply);
            case AppendEntries request -> answerLeader(from, request);
            case AppendEntriesReply reply -> {} // TODO What does the follower have, and what does it lack?
            case InstallSnapshot request -> {} // TODO When is a snapshot news?
            case InstallSnapshotReply reply -> {} // TODO What does the follower have now?
            case Extension ignored -> {} // optional, see the handout's last chapter
        }
    }

    @Override
    public void timer(String name) {
        switch (name) {
            case ELECTION -> campaign();
            case HEARTBEAT -> sendHeartbeats();
            default -> throw new IllegalArgumentException("no such timer: " + name);
        }
    }

    @Override
    public RaftStatus status() {
        return new RaftStatus(role, term, commitIndex);
    }

    // ------------------------------------------------------------------------------------------------ elections

    private void answerVoteRequest(int from, RequestVote request) {
        boolean granted = request.term() == term && (votedFor == NONE || votedFor == from) && isUpToDate(request);
        if (granted) {
            remember(term, from); // before the reply leaves: a promise must survive a crash
            armElectionTimer();
        }
        ctx.send(from, new RequestVoteReply(term, granted));
    }

    private boolean isUpToDate(RequestVote request) {
        long ownTerm = disk.lastLogTerm();
        return request.lastLogTerm() > ownTerm
                || request.lastLogTerm() == ownTerm && request.lastLogIndex() >= disk.lastLogIndex();
    }

    private void countVote(int from, RequestVoteReply reply) {
        if (role == Role.CANDIDATE && reply.term() == term && reply.granted()) {
            votes.add(from); // a set: the network may deliver a vote twice
            leadIfElected();
        }
    }

    private void campaign() {
        role = Role.CANDIDATE;
        remember(term + 1, ctx.self());
        votes.clear();
        votes.add(ctx.self());
        armElectionTimer();
        for (int id = 0; id < ctx.clusterSize(); id++) {
            if (id != ctx.self()) {
                ctx.send(id, new RequestVote(term, disk.lastLogIndex(), disk.lastLogTerm()));
            }
        }
        leadIfElected();
    }

    private void leadIfElected() {
        if (votes.size() > ctx.clusterSize() / 2) {
            role = Role.LEADER;
            ctx.cancelTimer(ELECTION);
            // TODO What does a new leader know about its followers' logs?
            sendHeartbeats();
        }
    }

    /** A higher term ends whatever role this server had. Only a leader has no election timer running. */
    private void adopt(RaftMessage message) {
        if (message.term() > term && !(message instanceof Extension)) {
            remember(message.term(), NONE);
            if (role == Role.LEADER) {
                ctx.cancelTimer(HEARTBEAT);
                armElectionTimer();
            }
            role = Role.FOLLOWER;
        }
    }

    private void remember(long newTerm, int newVote) {
        if (newTerm != term || newVote != votedFor) {
            term = newTerm;
            votedFor = newVote;
            disk.save(new HardState(term, votedFor));
        }
    }

    private void armElectionTimer() {
        ctx.setTimer(ELECTION, ctx.random().nextLong(ELECTION_MIN_MS, ELECTION_MAX_MS));
    }

    // ------------------------------------------------------------------------------------------------ leading

    @Override
    public Submitted submit(String command) {
        return Submitted.refused(term); // TODO A leader puts the command into its log, and sends it.
    }

    private void sendHeartbeats() {
        for (int id = 0; id < ctx.clusterSize(); id++) {
            if (id != ctx.self()) {
                sendLog(id);
            }
        }
        ctx.setTimer(HEARTBEAT, HEARTBEAT_MS);
    }

    /** Sends a follower the entries that it lacks, as far as this leader knows. There may be none. */
    private void sendLog(int to) {
        ctx.send(to, new AppendEntries(term, 0, 0, List.of(), 0)); // TODO What does it lack?
    }

    // ------------------------------------------------------------------------------------------------ following

    private void answerLeader(int from, AppendEntries request) {
        if (request.term() == term) {
            role = Role.FOLLOWER;
            armElectionTimer();
        }
        // TODO Does the log have the entry before the new ones? Which of them does it lack?
        ctx.send(from, new AppendEntriesReply(term, request.term() == term, request.prevLogIndex(), 0, 0, 0));
    }

    // TODO Your own methods go here.

    // ------------------------------------------------------------------------------------------------ state machine

    @Override
    public void compact(long index, String state) {
        // TODO The log may discard the entries that this state includes.
    }
}
