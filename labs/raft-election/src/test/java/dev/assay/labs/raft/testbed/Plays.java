package dev.assay.labs.raft.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.simulator.Schedule;
import java.util.List;

/** For {@code assay explore}: three servers that have just booted. */
public final class Plays implements Playground<RaftSolution> {
    @Override
    public void open(RaftSolution solution, Schedule schedule, ClientMoves clients) {
        RaftCluster cluster = new RaftCluster(solution, 3, schedule).checkEachServer().boot();
        clients.check("a leader is elected", () -> cluster.awaitLeader("the trouble ended"));
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("election", "An election, message by message", """
                        # S0 has heard of no leader. It begins a new term, votes for itself, and asks the others.
                        timer S0
                        # S1 has not voted in this term. Its vote goes to the disk first, then to S0.
                        deliver S0 S1 RequestVote
                        # S2 never hears of the election.
                        lose S0 S2 RequestVote
                        # Two votes of three are a majority: S0 leads, and says so at once.
                        deliver S1 S0 RequestVoteReply
                        # S2 learns of the term and of its leader from one heartbeat.
                        deliver S0 S2 AppendEntries
                        # Heartbeats keep the others from campaigning.
                        run 300
                        """),
                new PreparedPlay("two-votes", "Does a vote survive a crash?", """
                        # S0 campaigns in term 1.
                        timer S0
                        # So does S2, before it hears of that. The one with the vote of S1 leads.
                        timer S2
                        # S1 votes for S0. Is the vote on its disk?
                        deliver S0 S1 RequestVote
                        # S0 leads term 1.
                        deliver S1 S0 RequestVoteReply
                        # S1 crashes. Only its disk is left.
                        crash S1
                        # It boots, and knows what it had saved.
                        boot S1
                        # The request of S2 arrives. A second vote would give term 1 a second leader.
                        deliver S2 S1 RequestVote
                        """),
                new PreparedPlay("old-leader", "A leader is cut off, and comes back", """
                        # S0 has heard of no leader, and campaigns.
                        timer S0
                        # The others vote for it, and hear from their new leader.
                        run 50
                        # S0 is cut off. Nothing tells it so.
                        isolate S0
                        # S1 misses the heartbeats, and campaigns.
                        timer S1
                        # Two servers take themselves for leaders. That breaks no rule: their terms differ.
                        run 50
                        # The network is whole again.
                        heal
                        # The first message with the higher term makes S0 a follower.
                        run 200
                        """));
    }
}
