package dev.assay.labs.raft.testbed;

import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.PreVote;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.simulator.Schedule;
import java.util.List;

/** Checks that a vote stays on the disk until the term grows, whatever happens to the voter. */
public final class KeptVotes {
    private static final long TERM = 5;

    private KeptVotes() {}

    /**
     * Gives a server that has voted each kind of message, in each role, before and after a restart. Then lets it time
     * out. No answer is required, so the test passes before the later steps are written.
     */
    public static void require(RaftSolution solution, Schedule schedule) {
        for (Role role : Role.values()) {
            for (long term = TERM - 1; term <= TERM + 1; term++) {
                for (RaftMessage message : messages(term)) {
                    boolean isFromSecondLeader = role == Role.LEADER && message.equals(new AppendEntries(TERM));
                    if (!isFromSecondLeader) {
                        deliver(voter(solution, schedule, role), message, 1);
                        deliver(voter(solution, schedule, role), message, 2);
                    }
                }
            }
        }
    }

    private static List<RaftMessage> messages(long term) {
        return List.of(
                new AppendEntries(term),
                new AppendEntriesReply(term, false),
                new RequestVote(term, 0, 0),
                new RequestVoteReply(term, false),
                new PreVote(term, 0, 0));
    }

    /** A server that has just voted in {@link #TERM}: for S1 if it is a follower, and otherwise for itself. */
    private static Bench voter(RaftSolution solution, Schedule schedule, Role role) {
        Bench bench = new Bench(solution, 3, schedule, new HardState(TERM - 1, RaftNode.NONE));
        bench.cluster().checkSavedVotes().skipStepDown();
        bench.boot();
        if (role == Role.FOLLOWER) {
            bench.deliver(1, new RequestVote(TERM, 0, 0));
        } else {
            bench.cluster()
                    .world()
                    .runUntil(
                            () -> bench.hasSent(0, RequestVote.class::isInstance),
                            ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
        }
        if (role == Role.LEADER) {
            bench.deliver(1, new RequestVoteReply(TERM, true));
        }
        return bench.runFor(120);
    }

    private static void deliver(Bench bench, RaftMessage message, int from) {
        bench.deliver(from, message).deliver(from, message);
        bench.restart().deliver(from, message).runFor(ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
    }
}
