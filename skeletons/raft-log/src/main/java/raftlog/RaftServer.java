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
    // Add your own fields here.

    @Override
    public void start(RaftContext context) {
        ctx = context;
        disk = ctx.stable();
        HardState kept = disk.hardState();
        term = kept.term();
        votedFor = kept.votedFor();
        armElectionTimer();
        // TODO Step 3: create the state that a leader keeps for each follower. Step 5: if the disk has a
        // snapshot, restore it and treat its index as committed.
    }

    @Override
    public void receive(int from, RaftMessage message) {
        adopt(message);
        switch (message) {
            case RequestVote request -> answerVoteRequest(from, request);
            case RequestVoteReply reply -> countVote(from, reply);
            case AppendEntries request -> answerLeader(from, request);
            case AppendEntriesReply reply -> onAppendReply(from, reply);
            case InstallSnapshot request -> answerSnapshot(from, request);
            case InstallSnapshotReply reply -> onSnapshotReply(from, reply);
            case Extension ignored -> {} // optional; see "Going further" in the handout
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
            initializeLeaderState();
            sendHeartbeats();
        }
    }

    /** A higher term makes this server a follower. A leader has no election timer running, so it must arm one. */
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

    /** Called after each election that this server wins, before its first heartbeats. */
    private void initializeLeaderState() {
        // TODO Step 3: reset, for each follower, the index of the next entry to send and the index of the last
        // entry that it has acknowledged.
    }

    @Override
    public Submitted submit(String command) {
        // TODO Step 3: refuse the command unless this server is the leader. Otherwise append it to the log,
        // send it to the followers, and return its index. Step 4: in a cluster of one, commit it without
        // waiting for a reply.
        throw new UnsupportedOperationException("RaftServer.submit");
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
        ctx.send(to, new AppendEntries(term, 0, 0, List.of(), 0));
        // TODO Step 3: replace the line above. Send the entries from this follower's next index on, with the
        // index and term of the preceding entry and your commitIndex. Step 6: if your log no longer has that
        // next entry, send the snapshot instead.
    }

    private void onAppendReply(int from, AppendEntriesReply reply) {
        // TODO Step 3: ignore the reply unless you lead its term. After a success, record how much of your log
        // the follower has. After a rejection, go back in the log and send again. Step 4: commit and apply the
        // entries that a majority has.
    }

    private void onSnapshotReply(int from, InstallSnapshotReply reply) {
        // TODO Step 6: ignore the reply unless you lead its term. Record that the follower has all entries up
        // to the snapshot's index, and continue with the entry after it.
    }

    // ------------------------------------------------------------------------------------------------ following

    private void answerLeader(int from, AppendEntries request) {
        if (request.term() == term) {
            role = Role.FOLLOWER;
            armElectionTimer();
        }
        // TODO Step 1: reject the request if its term is old or if your log lacks the preceding entry.
        // Otherwise store the entries that you lack. Reply with an AppendEntriesReply in both cases. Step 2:
        // advance commitIndex, and pass the newly committed entries to ctx.apply.
        throw new UnsupportedOperationException("RaftServer.answerLeader");
    }

    private void answerSnapshot(int from, InstallSnapshot request) {
        ctx.send(from, new InstallSnapshotReply(term, 0, 0));
        // TODO Step 5: replace the line above. If the request has your term, follow its sender as answerLeader
        // does. Save and restore the snapshot if it goes beyond commitIndex. Reply in every case.
    }

    // ------------------------------------------------------------------------------------------------ state machine

    @Override
    public void compact(long index, String state) {
        // TODO Step 5: save the state with disk.saveSnapshot, unless the snapshot on the disk already covers
        // this index. Which term belongs to the snapshot?
    }
}
