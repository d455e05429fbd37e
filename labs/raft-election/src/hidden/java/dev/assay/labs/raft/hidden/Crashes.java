package dev.assay.labs.raft.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Feedback;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.labs.raft.testbed.Bench;
import dev.assay.labs.raft.testbed.KeptVotes;
import dev.assay.labs.raft.testbed.RaftCluster;
import dev.assay.simulator.Act;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Plan;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** What a server has promised must survive the end of its process, wherever in a handler that end comes. */
@Part(id = "D", title = "Crashes and the disk")
final class Crashes {
    private static final int NONE = RaftNode.NONE;
    /** More outside effects than any sane handler of one vote or one campaign of three servers has. */
    private static final int EFFECTS = 8;

    private static final long LATEST_CAMPAIGN_MILLIS = 1_200;

    @Test
    @Check(
            id = "D1",
            title = "Random crashes and restarts violate no safety rule",
            points = 2,
            schedules = 15,
            feedback = Feedback.TRACE,
            keeps = "random restarts, for crash mistakes that nobody thought of")
    void storm(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RaftCluster cluster = new RaftCluster(solution, 5, schedule).checkSavedVotes().skipStepDown().boot();
            boolean[] down = new boolean[5];
            Plan.draw(schedule, 30, 600, draw -> {
                        int id = draw.nextInt(5);
                        down[id] = !down[id];
                        return down[id] ? new Act.Crash(id) : new Act.Boot(id);
                    })
                    .run(cluster.world());
            cluster.world().calm();
            cluster.awaitLeader("the last of many crashed servers booted");
        });
    }

    /**
     * A voter about to be asked.
     *
     * @param kept what is on its disk
     * @param candidate who asks
     * @param term for which term
     */
    private record Question(HardState kept, int candidate, long term) {}

    @Test
    @Check(
            id = "D2",
            title = "A crash at any point during or after a vote does not lead to a second vote",
            hint = "Save the term and the vote in one write, because a crash between two writes leaves a vote"
                    + " with the wrong term. After a restart, a vote that is free or belongs to the same candidate"
                    + " must be granted.",
            hintFor = "vote",
            points = 6,
            schedules = 2,
            feedback = Feedback.TRACE)
    void crashWhileVoting(RaftSolution solution, Schedules schedules) {
        List<Question> questions = List.of(
                new Question(HardState.INITIAL, 1, 1),
                new Question(new HardState(3, NONE), 1, 3),
                new Question(new HardState(3, NONE), 1, 5),
                new Question(new HardState(4, 2), 1, 5),
                new Question(new HardState(4, 2), 2, 4));
        schedules.forEach(schedule -> {
            for (Question question : questions) {
                requireGrant(bench(solution, schedule, question).boot(), question.candidate(), question.term());
                for (int effects = 0; effects <= EFFECTS; effects++) {
                    Bench bench = crashed(solution, schedule, question, effects);
                    if (bench.status().role() != Role.FOLLOWER) {
                        throw Violation.of("role", "A server must be a follower when it boots, but its status()"
                                + " reported another role.");
                    }
                    for (long term = question.kept().term(); term <= question.term(); term++) {
                        for (int other : new int[] {3, 1, 2}) {
                            bench.askQuietly(other, new RequestVote(term, 0, 0), RequestVoteReply.class);
                        }
                    }
                    requireVoteKept(crashed(solution, schedule, question, effects), question);
                }
            }
            if (schedule.includes("kept votes")) {
                KeptVotes.require(solution, schedule);
            }
        });
    }

    /** A voter that has crashed after so many effects of its answer, and boots again. */
    private static Bench crashed(RaftSolution solution, Schedule schedule, Question question, int effects) {
        Bench bench = bench(solution, schedule, question).boot();
        bench.cluster().world().crashInNextHandler(0, effects);
        return bench.deliver(question.candidate(), new RequestVote(question.term(), 0, 0)).boot();
    }

    /** Whoever asks again after the crash has the vote, or can have it: nobody else was ever given it. */
    private static void requireVoteKept(Bench bench, Question question) {
        RequestVote again = new RequestVote(question.term(), 0, 0);
        if (!bench.ask(question.candidate(), again, RequestVoteReply.class).granted()) {
            throw Violation.of(
                    "vote",
                    "A server crashed while it answered a vote request. After its restart it refused the same"
                            + " request, although no other candidate had the vote.",
                    "S0 crashed while it answered S" + question.candidate() + ", which retries. S0 denies it the"
                            + " vote of term " + question.term() + ", which nobody else has; its disk says "
                            + bench.cluster().disk(0).hardState() + ".");
        }
    }

    private static Bench bench(RaftSolution solution, Schedule schedule, Question question) {
        return bench(solution, 5, schedule, question.kept());
    }

    private static Bench bench(RaftSolution solution, int size, Schedule schedule, HardState kept, long... logTerms) {
        Bench bench = new Bench(solution, size, schedule, kept, logTerms);
        bench.cluster().checkSavedVotes().skipStepDown();
        return bench;
    }

    @Test
    @Check(
            id = "D3",
            title = "Terms and votes that were sent to other servers survive crashes",
            hint = "Save a higher term as soon as you learn of it, whether from a request, a heartbeat or a"
                    + " reply, and before you send anything. Read it again in start().",
            hintFor = "value",
            points = 2,
            schedules = 2,
            feedback = Feedback.TRACE,
            keeps = "the only deterministic test of terms learnt from others; D1 and E3 need luck")
    void memory(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = bench(solution, 5, schedule, new HardState(5, 3)).boot();
            AppendEntriesReply reply = bench.ask(1, new AppendEntries(9), AppendEntriesReply.class);
            if (reply.term() != 9 || !reply.success()) {
                throw Violation.of(
                        "value",
                        "A server did not answer a heartbeat of a new term with that term and success.",
                        "S0 must answer a heartbeat of the new term 9 with " + new AppendEntriesReply(9, true)
                                + ", but sent " + reply + ".");
            }
            bench.restart();
            requireTerm(bench, 9, "it had sent that term to its leader");
            requireGrant(bench, 2, 11);
            bench.restart();
            requireTerm(bench, 11, "it had voted in that term");
            RequestVoteReply other = bench.ask(3, new RequestVote(11, 4, 9), RequestVoteReply.class);
            if (other.granted()) {
                throw Violation.of(
                        "vote", "A server voted, crashed, and then voted for another candidate in the same term.");
            }
            requireGrant(bench, 2, 11);
            long campaign = bench.awaitCampaign("its last vote", LATEST_CAMPAIGN_MILLIS);
            if (campaign != 12) {
                throw Violation.of(
                        "value",
                        "A server did not campaign in the term after the one that it had saved.",
                        "S0 is in term 11 and campaigns in term " + campaign + " instead of 12.");
            }

            remembers(solution, schedule, new AppendEntries(9));
            remembers(solution, schedule, new AppendEntriesReply(9, false));
            remembers(solution, schedule, new RequestVoteReply(9, false));
            remembers(solution, schedule, new RequestVote(9, 1, 1));

            Bench voter = bench(solution, 5, schedule, new HardState(5, 3), 2, 2).boot();
            voter.ask(1, new RequestVote(9, 1, 1), RequestVoteReply.class);
            requireGrant(voter.restart(), 2, new RequestVote(9, 2, 2));
        });
    }

    /**
     * Lets S0 learn of term 9, and answer, with a crash after every effect. What it has told anybody must stay, and the
     * vote of term 9 be free.
     */
    private static void remembers(RaftSolution solution, Schedule schedule, RaftMessage news) {
        for (RaftMessage last : new RaftMessage[] {news, new RequestVote(6, 2, 2)}) {
            for (int effects = 0; effects <= EFFECTS; effects++) {
                Bench bench = bench(solution, 5, schedule, new HardState(5, 3), 2, 2).boot();
                if (last != news) {
                    bench.deliver(1, news).runFor(20);
                }
                bench.cluster().world().crashInNextHandler(0, effects);
                bench.deliver(1, last);
                bench.boot();
                if (bench.hasSent(0, told -> told.term() == 9)) {
                    requireTerm(bench, 9, "it had sent that term to another server");
                }
                requireGrant(bench, 1, new RequestVote(9, 2, 2)); // S3 had the vote of term 5
            }
        }
    }

    private static void requireTerm(Bench bench, long term, String because) {
        if (bench.status().term() != term) {
            throw Violation.of(
                    "value",
                    FixedText.of("A server forgot its term in a crash, although ", because, "."),
                    "S0 boots in term " + bench.status().term() + "; it must remember term " + term + ", because "
                            + because + ".");
        }
    }

    private static void requireGrant(Bench bench, int candidate, long term) {
        requireGrant(bench, candidate, new RequestVote(term, 0, 0));
    }

    private static void requireGrant(Bench bench, int candidate, RequestVote request) {
        if (!bench.ask(candidate, request, RequestVoteReply.class).granted()) {
            throw Violation.of(
                    "vote",
                    "After a restart, a server refused a vote that it had to grant: no other candidate had its vote"
                            + " in that term.",
                    "After a restart, S0 denied S" + candidate + "'s " + request + ". It must grant it, because no"
                            + " other candidate has its vote in that term.");
        }
    }

    @Test
    @Check(
            id = "D4",
            title = "A crash at any point while starting a campaign does not lead to a second vote",
            points = 2,
            schedules = 4,
            feedback = Feedback.TRACE,
            keeps = "deterministic; E3 finds requests sent before the save only by luck")
    void crashWhileCampaigning(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench whole = bench(solution, 3, schedule, new HardState(2, NONE)).boot();
            long term = whole.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            long handler = whole.cluster().world().handlers(0) - 1;
            for (int effects = 0; effects <= EFFECTS; effects++) {
                Bench bench = bench(solution, 3, schedule, new HardState(2, NONE)).boot();
                bench.cluster().world().crashInHandler(0, handler, effects);
                bench.cluster().world().runUntil(() -> !bench.cluster().world().isAlive(0), 2 * LATEST_CAMPAIGN_MILLIS);
                bench.restart();
                boolean campaigned = bench.hasSent(0, RequestVote.class::isInstance);
                for (int other = 1; other < 3; other++) {
                    RequestVoteReply reply =
                            bench.askQuietly(other, new RequestVote(term, 0, 0), RequestVoteReply.class);
                    if (campaigned && reply != null && reply.granted()) {
                        throw Violation.of(
                                "M2",
                                "A server asked for votes, crashed, and then voted for another candidate in the same"
                                        + " term.",
                                "S0 asked for votes in term " + term + ", crashed, and then voted for S" + other
                                        + " in term " + term + ".");
                    }
                }
            }
        });
    }

    @Test
    @Check(
            id = "D5",
            title = "Terms and votes are saved in time and kept, under random messages and crashes",
            points = 4,
            feedback = Feedback.TRACE,
            keeps = "random histories, which the scripted tests do not reach")
    @AlsoRuns(stress = "ElectionStress#oneServer", schedules = 30)
    @AlsoRuns(stress = "ElectionStress#histories", schedules = 800)
    @AlsoRuns(stress = "ElectionStress#faults", schedules = 24)
    void randomCrashes(RaftSolution solution, Schedules schedules) {
        // Failures of other parts end the workloads silently, so a server that never votes would pass them.
        schedules.forEach(schedule -> requireGrant(bench(solution, 3, schedule, HardState.INITIAL).boot().restart(), 1, 1));
    }
}
