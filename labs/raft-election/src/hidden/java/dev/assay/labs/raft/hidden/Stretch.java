package dev.assay.labs.raft.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.simulator.Violation;
import org.junit.jupiter.api.Test;

/** What production systems add. Reported, worth no points: plain Raft, as the paper has it, does neither. */
@Part(id = "S", title = "Stretch goals, for no points")
final class Stretch {
    @Test
    @Check(
            id = "S1",
            title = "PreVote: a server that was cut off for ten seconds rejoins without disrupting the leader",
            schedules = 10,
            hint = "Ask whether you would win before you campaign, so that you do not raise the term for nothing"
                    + " (Raft thesis, section 9.6).",
            hintFor = "pre-vote",
            keeps = "a stretch goal")
    void preVote(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule).boot();
            int leader = cluster.awaitSettledLeader("five servers booted");
            long term = cluster.status(leader).term();
            int away = cluster.allBut(leader)[0];
            cluster.network().isolate(away);
            cluster.runFor(10_000);
            cluster.network().heal();
            cluster.runFor(3_000);
            if (cluster.leaderOf(cluster.everybody()) != leader
                    || cluster.status(leader).term() != term) {
                throw Violation.of(
                        "pre-vote",
                        "A server that had been cut off for 10 s came back and forced a new election.",
                        "S" + away + " was cut off for 10 s; its return cost S" + leader + " the leadership of term "
                                + term + ".");
            }
        });
    }

    @Test
    @Check(
            id = "S2",
            title = "CheckQuorum: a leader that gets no replies steps down within two seconds",
            schedules = 10,
            hint = "If its followers have not replied for an election timeout, a leader cannot know whether it still"
                    + " leads (Raft thesis, section 6.2).",
            hintFor = "quorum",
            keeps = "a stretch goal")
    void checkQuorum(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule).boot();
            int leader = cluster.awaitSettledLeader("five servers booted");
            cluster.network().isolate(leader);
            if (!cluster.world().runUntil(() -> !cluster.leads(leader), 2_000)) {
                throw Violation.of(
                        "quorum",
                        "A leader that had heard from no follower for 2 s still considered itself the leader.",
                        "S" + leader + " has received no reply for 2 s and still thinks that it leads.");
            }
        });
    }
}
