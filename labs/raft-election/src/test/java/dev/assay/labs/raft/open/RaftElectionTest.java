package dev.assay.labs.raft.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.PreVote;
import dev.assay.labs.raft.PreVoteReply;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.labs.raft.testbed.Bench;
import dev.assay.labs.raft.testbed.ElectionTimeouts;
import dev.assay.labs.raft.testbed.KeptVotes;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.labs.raft.testbed.SteadyState;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;

/** Small examples of the rules in {@link RaftNode}. The hidden tests check the same rules in many more situations. */
@Part(id = "P", title = "Public tests")
final class RaftElectionTest {
    private static final HardState FRESH = HardState.INITIAL;
    private static final long LATEST_CAMPAIGN_MILLIS = ElectionTimeouts.LATEST_CAMPAIGN_MILLIS;

    @Test
    @Check(
            id = "P1",
            title = "Boots as a follower, is silent for 150 ms, campaigns within 1.05 s",
            hint = "In start(), read the term and the vote from the disk and stay a follower. A campaign then raises"
                    + " the term by one.",
            hintFor = {"role", "value"})
    void boots(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, new HardState(2, RaftNode.NONE), 1, 2).boot();
            bench.requireRole(Role.FOLLOWER, 2, "it has just booted with that term on its disk");
            bench.runFor(149);
            if (bench.sentCount() > 0) {
                throw Violation.of(
                        "timeout",
                        "A server sent a message less than 150 ms after it booted.",
                        "S0 sent " + bench.sent().getFirst().message() + " less than 150 ms after it booted. It must"
                                + " stay silent until its first election timeout.");
            }
            long term = bench.awaitCampaign("its boot", 1_050, 149);
            if (term != 3) {
                throw Violation.of(
                        "value",
                        "A server's first campaign was not in the term after the one on its disk.",
                        "S0 booted in term 2, so its first RequestVote must have term 3, but it has term " + term + ".");
            }
        });
    }

    @Test
    @Check(id = "P2", title = "Grants and denies votes by the rules")
    void votes(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 5, schedule, new HardState(3, RaftNode.NONE), 1, 3).boot();
            vote(bench, 1, new RequestVote(2, 2, 3), false, 3, "the request's term is old");
            vote(bench, 1, new RequestVote(3, 2, 3), true, 3, "S0 has not voted in term 3");
            vote(bench, 1, new RequestVote(3, 2, 3), true, 3, "S0 has already voted for S1, which retries its request");
            vote(bench, 2, new RequestVote(3, 8, 3), false, 3, "S0 has voted for S1 in term 3");
            vote(bench, 2, new RequestVote(7, 5, 1), false, 7, "S2 has a higher term but an older log");
        });
    }

    private static void vote(Bench bench, int from, RequestVote request, boolean granted, long term, String because) {
        RequestVoteReply expected = new RequestVoteReply(term, granted);
        RequestVoteReply reply = bench.ask(from, request, RequestVoteReply.class);
        if (!expected.equals(reply)) {
            throw Violation.of(
                    "vote",
                    FixedText.of("A server gave the wrong answer to a vote request: ", because, "."),
                    "S0 answered S" + from + "'s " + request + " with " + reply + ". The reply must be " + expected
                            + ", because " + because + ".");
        }
    }

    @Test
    @Check(id = "P3", title = "Three servers elect one leader and keep it for two seconds", schedules = 5)
    void electsOneLeader(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
            cluster.requireCalm(cluster.awaitSettledLeader("three servers booted"), 2_000);
        });
    }

    @Test
    @Check(id = "P4", title = "A crashed leader is replaced", schedules = 3)
    void replacesCrashedLeader(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
            int leader = cluster.awaitSettledLeader("three servers booted");
            cluster.world().crash(leader);
            cluster.awaitLeader("the leader crashed", cluster.allBut(leader));
            cluster.world().boot(leader);
            cluster.awaitLeader("the crashed leader booted again");
        });
    }

    @Test
    @Check(id = "P5", title = "A cut-off leader is replaced, and steps down when it comes back", schedules = 3)
    void replacesLostLeader(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 3, schedule).boot();
            int leader = cluster.awaitSettledLeader("three servers booted");
            cluster.network().isolate(leader);
            cluster.awaitLeader("the leader was cut off", cluster.allBut(leader));
            cluster.network().heal();
            cluster.awaitLeader("the old leader came back");
        });
    }

    @Test
    @Check(id = "P6", title = "A vote survives a crash")
    void remembersVote(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, FRESH);
            bench.cluster().checkSavedVotes();
            vote(bench.boot(), 1, new RequestVote(1, 0, 0), true, 1, "S0 has not voted in term 1");
            bench.restart();
            vote(bench, 2, new RequestVote(1, 0, 0), false, 1, "S0 voted for S1 in term 1, before it crashed");
            if (schedule.includes("kept votes")) {
                KeptVotes.require(solution, schedule);
            }
        });
    }

    @Test
    @Check(
            id = "P7",
            title = "A server alone in its cluster leads",
            hint = "A server alone in its cluster gets no replies. It must start a campaign and count its own vote at"
                    + " once: one vote is a majority of one.",
            hintFor = "M9")
    void alone(RaftSolution solution, Schedules schedules) {
        schedules.forEach(
                schedule -> new RaftCluster(solution, 1, schedule).boot().awaitLeader("the only server booted"));
    }

    @Test
    @Check(
            id = "P8",
            title = "A majority of four servers is three",
            hint = "Become the leader as soon as more than half of all servers have voted for you, and no earlier. Your"
                    + " own vote counts. Do not wait for the other replies.",
            hintFor = {"role", "M4"})
    void majorityOfFour(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 4, schedule, FRESH).boot();
            long term = bench.awaitCampaign("its boot", 1_200);
            bench.deliver(1, new RequestVoteReply(term, true));
            bench.requireRole(Role.CANDIDATE, term, "two of four votes are not a majority");
            bench.deliver(2, new RequestVoteReply(term, true));
            bench.requireRole(Role.LEADER, term, "three of four votes are a majority");
        });
    }

    @Test
    @Check(id = "P9", title = "Each campaign saves a new term and asks all servers")
    void campaigns(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 5, schedule, new HardState(4, RaftNode.NONE), 1, 1, 2));
            bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            for (long term = 5; term <= 6; term++) {
                bench.requireRole(Role.CANDIDATE, term, "it has started a campaign in the next term");
                bench.awaitCampaign("an unanswered campaign", LATEST_CAMPAIGN_MILLIS);
                for (int peer = 1; peer < 5; peer++) {
                    requireSent(bench, peer, new RequestVote(term, 3, 2));
                }
            }
        });
    }

    private static void requireSent(Bench bench, int peer, RequestVote request) {
        for (Bench.Sent sent : bench.sent()) {
            if (sent.to() == peer && sent.message().equals(request)) {
                return;
            }
        }
        throw Violation.of(
                        "request",
                        "A candidate did not ask every other server for its vote.",
                        "S0 must send " + request + " to every other server, but did not send it to S" + peer + ".")
                .withHint("In every campaign, send the request to each id from 0 to clusterSize() - 1, except self().");
    }

    @Test
    @Check(id = "P10", title = "Each campaign draws a new election timeout")
    void randomTimeouts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 2, schedule, FRESH));
            bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            TreeSet<Long> timeouts = new TreeSet<>();
            for (int round = 0; round < 12; round++) {
                long began = bench.now();
                bench.awaitCampaign("an unanswered campaign", LATEST_CAMPAIGN_MILLIS);
                timeouts.add(bench.now() - began);
            }
            if (timeouts.size() == 1) {
                throw Violation.of(
                                "timeout",
                                "A candidate used the same election timeout again and again.",
                                "S0's election timeout was " + timeouts.first() + " ms 12 times in a row. It must be"
                                        + " random, or split votes never end.")
                        .withHint("Draw a new timeout from ctx.random() each time you arm the election timer.");
            }
            if (schedule.includes("range of timeouts")) {
                ElectionTimeouts.requireRandom("an unanswered campaign", _ -> bench);
            }
        });
    }

    @Test
    @Check(id = "P11", title = "A vote goes only to a candidate with an up-to-date log")
    void logs(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            // S0 voted for S2 in term 300. Its last entry has index 3 and term 200.
            Bench bench = monitored(new Bench(solution, 3, schedule, new HardState(300, 2), 1, 200, 200));
            vote(bench, 1, new RequestVote(301, 3, 200), true, 301, "the term is new, and the logs are equal");
            vote(bench, 2, new RequestVote(302, 2, 200), false, 302, "S0's log is longer and ends in the same term");
            vote(bench, 2, new RequestVote(302, 2, 200), false, 302, "S0's log is longer and ends in the same term");
            vote(bench, 1, new RequestVote(302, 4, 200), true, 302, "S0's vote is free, and S1's log is longer");
            vote(bench, 2, new RequestVote(303, 9, 199), false, 303, "S0's log ends in a higher term, 200");
            vote(bench, 1, new RequestVote(304, 1, 201), true, 304, "S1's log ends in a higher term than S0's, 200");
        });
    }

    @Test
    @Check(id = "P12", title = "Granting a vote restarts the election timer; denying does not")
    void timerAndVotes(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 3, schedule, new HardState(1, RaftNode.NONE), 1));
            for (long term = 2; term < 14; term++) {
                vote(bench, 1, new RequestVote(term, 1, 1), true, term, "the term is new, and the logs are equal");
                bench.runFor(100);
            }
            // S2's log is empty, so S0 denies these requests. The monitors require a campaign in the meantime.
            for (int round = 0; round < 12; round++) {
                bench.ask(2, new RequestVote(bench.status().term() + 1, 0, 0), RequestVoteReply.class);
                bench.runFor(100);
            }
        });
    }

    @Test
    @Check(id = "P13", title = "A candidate votes for a rival only in a higher term")
    void rivals(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 3, schedule, FRESH));
            long term = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            vote(bench, 1, new RequestVote(term, 0, 0), false, term, "S0 has voted for itself in that term");
            vote(bench, 1, new RequestVote(term + 1, 0, 0), true, term + 1, "a higher term frees S0's vote");
            bench.requireRole(Role.FOLLOWER, term + 1, "it received a vote request of a higher term");
        });
    }

    @Test
    @Check(id = "P14", title = "Denials, duplicates and votes of old terms do not count")
    void counting(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 5, schedule, FRESH).boot();
            long old = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            bench.deliver(1, new RequestVoteReply(old, true));
            long term = bench.awaitCampaign("a campaign without a majority", LATEST_CAMPAIGN_MILLIS);
            bench.deliver(3, new RequestVoteReply(old, true));
            bench.deliver(4, new RequestVoteReply(term, false));
            bench.deliver(2, new RequestVoteReply(term, true));
            bench.deliver(2, new RequestVoteReply(term, true));
            bench.requireRole(Role.CANDIDATE, term, "it has two of five votes and one denial, and no timer expired");
            bench.deliver(3, new RequestVoteReply(term, true));
            bench.requireRole(Role.LEADER, term, "three of five votes are a majority");
        });
    }

    @Test
    @Check(id = "P15", title = "A leader keeps sending heartbeats, even to silent servers")
    void sendsHeartbeats(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 3, schedule, FRESH));
            long term = bench.makeLeader();
            lead(bench, term, 3_300);
            if (schedule.includes("idle leader")) {
                int before = bench.sentCount();
                int writes = bench.cluster().disk(0).writes();
                lead(bench, term, 10_000);
                int[] messages = new int[3];
                bench.sent().stream().skip(before).forEach(sent -> messages[sent.to()]++);
                SteadyState.requireFewMessages(0, Math.max(messages[1], messages[2]), 10, 0);
                SteadyState.requireNoWrites(0, bench.cluster().disk(0).writes() - writes, 10);
            }
        });
    }

    /** S1 replies to the leader S0, and S2 does not. The monitors check that both get heartbeats. */
    private static void lead(Bench bench, long term, long millis) {
        for (long elapsed = 0; elapsed < millis; elapsed += 100) {
            bench.runFor(100).deliver(1, new AppendEntriesReply(term, true));
            bench.requireRole(Role.LEADER, term, "a leader does not campaign, and it has seen no higher term");
        }
    }

    @Test
    @Check(id = "P16", title = "A server follows the heartbeats of its term, and no older ones")
    void followsHeartbeats(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 3, schedule, new HardState(4, RaftNode.NONE)));
            long term = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            // The monitors check each reply, and that S0 does not campaign between the heartbeats.
            for (int beat = 0; beat < 12; beat++) {
                bench.ask(1, new AppendEntries(term), AppendEntriesReply.class);
                bench.runFor(100);
            }
            bench.requireRole(Role.FOLLOWER, term, "S1 leads that term");
            vote(bench, 2, new RequestVote(term, 0, 0), false, term, "S0 has voted for itself in that term");
            bench.ask(2, new AppendEntries(term - 1), AppendEntriesReply.class);
            bench.ask(2, new AppendEntries(term + 1), AppendEntriesReply.class);
            long next = bench.awaitCampaign("its leader's last heartbeat", LATEST_CAMPAIGN_MILLIS) + 1;
            vote(bench, 1, new RequestVote(next, 0, 0), true, next, "the term is new, and S0's leader is silent");
            // Heartbeats of an older term do not restart the timer, so S0 campaigns in the meantime.
            for (long elapsed = 0; elapsed < LATEST_CAMPAIGN_MILLIS; elapsed += 100) {
                bench.deliver(2, new AppendEntries(term - 1)).runFor(100);
            }
            if (!bench.hasSent(0, sent -> sent instanceof RequestVote request && request.term() > next)) {
                throw Violation.of(
                        "timeout",
                        "A server did not campaign in time while it received only heartbeats of an older term.",
                        "S0 did not campaign within " + LATEST_CAMPAIGN_MILLIS + " ms while it received only heartbeats"
                                + " of an older term. They must not restart its election timer.");
            }
            if (schedule.includes("idle follower")) {
                AppendEntries heartbeat = new AppendEntries(bench.status().term() + 1);
                int writes = bench.deliver(1, heartbeat).runFor(100).cluster().disk(0).writes();
                for (int beat = 0; beat < 10; beat++) {
                    bench.deliver(1, heartbeat).runFor(100);
                }
                SteadyState.requireNoWrites(0, bench.cluster().disk(0).writes() - writes, 1);
            }
        });
    }

    @Test
    @Check(id = "P17", title = "A leader steps down for a higher term, and can lead again")
    void stepsDown(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 3, schedule, FRESH));
            long term = bench.makeLeader();
            lead(bench, term, 200);
            bench.deliver(2, new AppendEntriesReply(term + 1, false));
            bench.requireRole(Role.FOLLOWER, term + 1, "a reply to its heartbeat had a higher term");
            bench.awaitCampaign("stepping down as leader", LATEST_CAMPAIGN_MILLIS);
            lead(bench, bench.elect(), 1_200);
        });
    }

    @Test
    @Check(id = "P18", title = "A higher term in a late reply frees the vote")
    void lateReplies(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = monitored(new Bench(solution, 3, schedule, new HardState(2, 2)));
            bench.deliver(2, new RequestVoteReply(4, false));
            vote(bench, 1, new RequestVote(4, 0, 0), true, 4, "S0 has not voted in term 4");
            bench.deliver(1, new AppendEntriesReply(6, false));
            vote(bench, 2, new RequestVote(6, 0, 0), true, 6, "S0 has not voted in term 6");
        });
    }

    @Test
    @Check(
            id = "P19",
            title = "Pre-votes change no term",
            hint = "A PreVote and a granted PreVoteReply are exceptions to the rule of higher terms. If you do not"
                    + " use pre-votes, ignore both messages before you compare terms.",
            hintFor = "role")
    void preVotes(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, FRESH).boot();
            bench.deliver(1, new PreVote(4, 0, 0));
            bench.requireRole(Role.FOLLOWER, 0, "the term of a PreVote must not be adopted");
            bench.deliver(2, new PreVoteReply(4, true));
            bench.requireRole(Role.FOLLOWER, 0, "the term of a granted PreVoteReply must not be adopted");
            vote(bench, 2, new RequestVote(1, 0, 0), true, 1, "a pre-vote does not use up S0's vote");
        });
    }

    /** Boots S0 with monitors that check each of its replies, saves, roles and timeouts against the contract. */
    private static Bench monitored(Bench bench) {
        bench.cluster().checkEachServer();
        return bench.boot();
    }
}
