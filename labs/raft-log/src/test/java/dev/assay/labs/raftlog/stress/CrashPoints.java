package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.InstallSnapshot;
import dev.assay.labs.raftlog.InstallSnapshotReply;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.RequestVote;
import dev.assay.labs.raftlog.RequestVoteReply;
import dev.assay.labs.raftlog.Role;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.CheckedFollower;
import dev.assay.labs.raftlog.testbed.StartingState;
import dev.assay.simulator.Schedule;
import java.util.EnumSet;
import java.util.stream.LongStream;

/**
 * One server of five, in each role and {@link StartingState}, receives each kind of message and crashes at each point
 * of its handler. Then it has to vote, campaign and lead, which reveals what it has kept in memory.
 */
final class CrashPoints {
    private static final int RIVAL = 3;
    private static final int LEADER = 4;
    private static final int MAX_EFFECTS = 5;

    private enum Arrival {
        ENTRIES,
        REFUSED_HEARTBEAT,
        OUTDATED_CANDIDATE,
        REFUSAL,
        DENIED_VOTE,
        SNAPSHOT,
        SNAPSHOT_OF_FIRST_ENTRY,
        REFUSED_SNAPSHOT
    }

    private final StartingState state;
    private final Bench bench;
    private final CheckedFollower follower;

    /** The term of the scripted leader. */
    private final long term;

    private CrashPoints(RaftSolution solution, Schedule schedule, StartingState state, Role role) {
        this.state = state;
        bench = new Bench(solution, 5, schedule, StartingState.HARD_STATE, state.log());
        follower = new CheckedFollower(bench);
        term = switch (role) {
            case FOLLOWER ->
                bench.ask(LEADER, new RequestVote(4, lastIndex(), 3), RequestVoteReply.class)
                        .term();
            case CANDIDATE -> awaitCampaign();
            case LEADER -> {
                bench.makeLeader();
                bench.submit("lost");
                yield bench.status().term() + 1;
            }
        };
    }

    /** Tries the messages that concern snapshots, or all others. */
    static void sweep(RaftSolution solution, Schedule schedule, boolean hasSnapshots) {
        EnumSet<Arrival> snapshots = EnumSet.range(Arrival.SNAPSHOT, Arrival.REFUSED_SNAPSHOT);
        for (StartingState state : StartingState.values()) {
            for (Role role : Role.values()) {
                for (Arrival arrival : hasSnapshots ? snapshots : EnumSet.complementOf(snapshots)) {
                    Sweep.runCase(schedule, state + " " + role + " " + arrival, () -> {
                        new CrashPoints(solution, schedule, state, role).survive(arrival);
                        boolean hasMore = state.conflicting() + state.missed() < 10; // Longer logs add no crash points.
                        for (int effects = 1; hasMore && effects <= MAX_EFFECTS; effects++) {
                            hasMore = new CrashPoints(solution, schedule, state, role).crash(arrival, effects);
                        }
                    });
                }
            }
        }
    }

    private void survive(Arrival arrival) {
        deliver(message(arrival));
        if (!bench.cluster().leads(0)) { // A leader may ignore a candidate.
            loseElections();
            lead();
        }
    }

    /** Returns whether the handler got as far as the crash point. */
    private boolean crash(Arrival arrival, int effects) {
        bench.cluster().world().crashInNextHandler(0, effects);
        bench.deliver(LEADER, message(arrival));
        boolean isReached = bench.cluster().world().effectsOfLastHandler(0) == effects;
        follower.boot();
        deliver(message(arrival));
        return isReached;
    }

    private RaftMessage message(Arrival arrival) {
        long last = lastIndex();
        return switch (arrival) {
            case ENTRIES ->
                Bench.append(
                        term,
                        state.shared(),
                        state.shared() > 0 ? 1 : 0,
                        last - 1,
                        LongStream.generate(() -> 3).limit(state.missed()).toArray());
            case REFUSED_HEARTBEAT -> Bench.append(term, last, 3, last);
            case OUTDATED_CANDIDATE -> new RequestVote(term + 1, 0, 0);
            case REFUSAL -> new AppendEntriesReply(term + 1, false, state.shared(), 0, 0, 1);
            case DENIED_VOTE -> new RequestVoteReply(term + 1, false);
            case SNAPSHOT -> new InstallSnapshot(term, last, 3, 0, "state after " + last, true);
            case SNAPSHOT_OF_FIRST_ENTRY ->
                new InstallSnapshot(term, 1, state.shared() > 0 ? 1 : 3, 0, "state after 1", true);
            case REFUSED_SNAPSHOT -> new InstallSnapshotReply(term + 1, 0, 0);
        };
    }

    /** If the server has voted in its term, a rival with a good log then asks for a second vote. */
    private void deliver(RaftMessage message) {
        switch (message) {
            case AppendEntries entries -> follower.send(LEADER, entries);
            case InstallSnapshot snapshot -> follower.send(LEADER, snapshot);
            default -> bench.deliver(LEADER, message).runFor(21);
        }
        HardState saved = bench.disk().hardState();
        if (saved.votedFor() != RaftNode.NONE) {
            bench.deliver(RIVAL, new RequestVote(saved.term(), lastIndex(), 3)).runFor(21);
        }
    }

    /** Only repeated or late votes would make a majority. */
    private void loseElections() {
        RequestVoteReply first = new RequestVoteReply(awaitCampaign(), true);
        bench.deliver(1, first).deliver(1, first);
        RequestVoteReply second = new RequestVoteReply(awaitCampaign(), true);
        bench.deliver(2, first).deliver(RIVAL, second);
    }

    /** A follower with an empty log makes the server send its log, which the monitors compare with its disk. */
    private void lead() {
        long led = bench.makeLeader();
        int seen = bench.server().sentCount();
        bench.submit("new");
        for (int round = 0; round < 3; round++) {
            AppendEntries request = bench.server().await(seen, 1, AppendEntries.class, 150);
            seen = bench.server().sentCount();
            if (request == null || request.prevLogIndex() == 0) {
                return;
            }
            bench.deliver(1, new AppendEntriesReply(led, false, request.prevLogIndex(), 0, 0, 1));
        }
    }

    private long awaitCampaign() {
        return bench.server().awaitCampaign("its boot or its last message", 1_200);
    }

    private int lastIndex() {
        return state.shared() + state.missed();
    }
}
