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
import java.util.Arrays;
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
    // BEGIN SOLUTION
    // STUB: // Add your own fields here.
    private long lastApplied;
    private long[] nextIndex; // for each follower the next entry to send
    private long[] matchIndex; // and the last one that is known to be on its disk
    // END SOLUTION

    @Override
    public void start(RaftContext context) {
        ctx = context;
        disk = ctx.stable();
        HardState kept = disk.hardState();
        term = kept.term();
        votedFor = kept.votedFor();
        // BEGIN SOLUTION
        // STUB: armElectionTimer();
        // STUB: // TODO Step 3: create the state that a leader keeps for each follower. Step 5: if the disk has a
        // STUB: // snapshot, restore it and treat its index as committed.
        nextIndex = new long[ctx.clusterSize()];
        matchIndex = new long[ctx.clusterSize()];
        if (disk.snapshot().index() > 0) {
            restore(disk.snapshot());
        }
        armElectionTimer();
        // END SOLUTION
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
        // BEGIN SOLUTION
        // STUB: // TODO Step 3: reset, for each follower, the index of the next entry to send and the index of the last
        // STUB: // entry that it has acknowledged.
        Arrays.fill(nextIndex, disk.lastLogIndex() + 1);
        Arrays.fill(matchIndex, 0);
        // END SOLUTION
    }

    @Override
    public Submitted submit(String command) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 3: refuse the command unless this server is the leader. Otherwise append it to the log,
        // STUB: // send it to the followers, and return its index. Step 4: in a cluster of one, commit it without
        // STUB: // waiting for a reply.
        // STUB: throw new UnsupportedOperationException("RaftServer.submit");
        if (role != Role.LEADER) {
            return Submitted.refused(term);
        }
        disk.append(List.of(new LogEntry(term, command)));
        long index = disk.lastLogIndex();
        for (int id = 0; id < ctx.clusterSize(); id++) {
            if (id != ctx.self() && nextIndex[id] == index) { // who lacks more will get it all with its next answer
                sendLog(id);
            }
        }
        commitWhatAMajorityHas();
        return new Submitted(true, index, term);
        // END SOLUTION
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
        // BEGIN SOLUTION
        // STUB: ctx.send(to, new AppendEntries(term, 0, 0, List.of(), 0));
        // STUB: // TODO Step 3: replace the line above. Send the entries from this follower's next index on, with the
        // STUB: // index and term of the preceding entry and your commitIndex. Step 6: if your log no longer has that
        // STUB: // next entry, send the snapshot instead.
        long previous = nextIndex[to] - 1;
        Snapshot snapshot = disk.snapshot();
        if (previous >= snapshot.index()) {
            List<LogEntry> entries = disk.entriesFrom(nextIndex[to]);
            ctx.send(to, new AppendEntries(term, previous, disk.termAt(previous), entries, commitIndex));
        } else {
            ctx.send(to, new InstallSnapshot(term, snapshot.index(), snapshot.term(), 0, snapshot.state(), true));
        }
        // END SOLUTION
    }

    private void onAppendReply(int from, AppendEntriesReply reply) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 3: ignore the reply unless you lead its term. After a success, record how much of your log
        // STUB: // the follower has. After a rejection, go back in the log and send again. Step 4: commit and apply the
        // STUB: // entries that a majority has.
        if (role != Role.LEADER || reply.term() != term) {
            return;
        }
        if (reply.success()) {
            matched(from, reply.matchIndex());
        } else if (reply.prevLogIndex() == nextIndex[from] - 1) { // otherwise it answers an older question
            nextIndex[from] = Math.max(matchIndex[from] + 1, Math.min(reply.conflictIndex(), reply.prevLogIndex()));
            sendLog(from);
        }
        // END SOLUTION
    }

    private void onSnapshotReply(int from, InstallSnapshotReply reply) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 6: ignore the reply unless you lead its term. Record that the follower has all entries up
        // STUB: // to the snapshot's index, and continue with the entry after it.
        if (role == Role.LEADER && reply.term() == term) {
            matched(from, reply.lastIncludedIndex());
        }
        // END SOLUTION
    }
    // BEGIN SOLUTION

    /** Answers overtake each other, so what a follower is known to have never becomes less. */
    private void matched(int from, long index) {
        if (index > matchIndex[from]) {
            matchIndex[from] = index;
            nextIndex[from] = index + 1;
            commitWhatAMajorityHas();
            if (index < disk.lastLogIndex()) {
                sendLog(from);
            }
        }
    }

    /** Only entries of this term are counted; those before them are committed with them (paper, section 5.4.2). */
    private void commitWhatAMajorityHas() {
        for (long index = disk.lastLogIndex(); index > commitIndex && disk.termAt(index) == term; index--) {
            int holders = 1;
            for (long match : matchIndex) {
                holders += match >= index ? 1 : 0;
            }
            if (holders > ctx.clusterSize() / 2) {
                commit(index);
            }
        }
    }
    // END SOLUTION

    // ------------------------------------------------------------------------------------------------ following

    private void answerLeader(int from, AppendEntries request) {
        if (request.term() == term) {
            role = Role.FOLLOWER;
            armElectionTimer();
        }
        // BEGIN SOLUTION
        // STUB: // TODO Step 1: reject the request if its term is old or if your log lacks the preceding entry.
        // STUB: // Otherwise store the entries that you lack. Reply with an AppendEntriesReply in both cases. Step 2:
        // STUB: // advance commitIndex, and pass the newly committed entries to ctx.apply.
        // STUB: throw new UnsupportedOperationException("RaftServer.answerLeader");
        long previous = request.prevLogIndex();
        if (request.term() < term || previous > disk.lastLogIndex()) {
            ctx.send(from, new AppendEntriesReply(term, false, previous, 0, 0, disk.lastLogIndex() + 1));
        } else if (previous >= disk.firstLogIndex() && disk.termAt(previous) != request.prevLogTerm()) {
            long conflict = disk.termAt(previous);
            long first = previous;
            while (first > disk.firstLogIndex() && disk.termAt(first - 1) == conflict) {
                first--;
            }
            ctx.send(from, new AppendEntriesReply(term, false, previous, 0, conflict, first));
        } else {
            store(previous + 1, request.entries());
            long match = previous + request.entries().size();
            commit(Math.min(request.leaderCommit(), match));
            ctx.send(from, new AppendEntriesReply(term, true, previous, match, 0, 0));
        }
        // END SOLUTION
    }
    // BEGIN SOLUTION

    /** Skips what the log has already: the request may be an old one, and the log longer than it knows. */
    private void store(long begin, List<LogEntry> entries) {
        for (int i = 0; i < entries.size(); i++) {
            long index = begin + i;
            boolean isThere = index <= disk.lastLogIndex();
            if (index < disk.firstLogIndex() || isThere && disk.termAt(index) == entries.get(i).term()) {
                continue;
            }
            if (isThere) {
                disk.truncateFrom(index);
            }
            disk.append(entries.subList(i, entries.size()));
            return;
        }
    }
    // END SOLUTION

    private void answerSnapshot(int from, InstallSnapshot request) {
        // BEGIN SOLUTION
        // STUB: ctx.send(from, new InstallSnapshotReply(term, 0, 0));
        // STUB: // TODO Step 5: replace the line above. If the request has your term, follow its sender as answerLeader
        // STUB: // does. Save and restore the snapshot if it goes beyond commitIndex. Reply in every case.
        if (request.term() == term) {
            role = Role.FOLLOWER;
            armElectionTimer();
            if (request.lastIncludedIndex() > commitIndex) {
                disk.saveSnapshot(
                        new Snapshot(request.lastIncludedIndex(), request.lastIncludedTerm(), request.data()));
                restore(disk.snapshot());
            }
        }
        // The sender of an old request may lead this term by now, and must not take the answer for a success.
        long installed = request.term() < term ? 0 : request.lastIncludedIndex();
        ctx.send(from, new InstallSnapshotReply(term, installed, request.data().length()));
        // END SOLUTION
    }

    // ------------------------------------------------------------------------------------------------ state machine

    @Override
    public void compact(long index, String state) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 5: save the state with disk.saveSnapshot, unless the snapshot on the disk already covers
        // STUB: // this index. Which term belongs to the snapshot?
        if (index > disk.snapshot().index()) {
            disk.saveSnapshot(new Snapshot(index, disk.termAt(index), state));
        }
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private void restore(Snapshot snapshot) {
        commitIndex = snapshot.index();
        lastApplied = snapshot.index();
        ctx.restore(snapshot);
    }

    private void commit(long index) {
        commitIndex = Math.max(commitIndex, index);
        while (lastApplied < commitIndex) {
            lastApplied++;
            ctx.apply(lastApplied, disk.entry(lastApplied).command());
        }
    }
    // END SOLUTION
}
