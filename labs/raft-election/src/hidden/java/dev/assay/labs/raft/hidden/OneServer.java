package dev.assay.labs.raft.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.raft.AppendEntries;
import dev.assay.labs.raft.AppendEntriesReply;
import dev.assay.labs.raft.HardState;
import dev.assay.labs.raft.PreVote;
import dev.assay.labs.raft.PreVoteReply;
import dev.assay.labs.raft.RaftMessage;
import dev.assay.labs.raft.RaftNode;
import dev.assay.labs.raft.RaftSolution;
import dev.assay.labs.raft.RequestVote;
import dev.assay.labs.raft.RequestVoteReply;
import dev.assay.labs.raft.Role;
import dev.assay.labs.raft.testbed.Bench;
import dev.assay.labs.raft.testbed.ElectionTimeouts;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntFunction;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

/** One server by the book: puppets play all the others, and nothing is left to chance but the server's own timers. */
@Part(id = "A", title = "One server by the book")
final class OneServer {
    private static final int NONE = RaftNode.NONE;
    /** The longest legal election timeout, 1,000 ms, and room for the round trip of a pre-vote. */
    private static final long LATEST_CAMPAIGN_MILLIS = 1_200;

    @Test
    @Check(
            id = "A1",
            title = "Boots as a follower from its disk, waits, then campaigns in the next term",
            points = 2,
            schedules = 4)
    void boot(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            bootsQuietly(new Bench(solution, 3, schedule, HardState.INITIAL), HardState.INITIAL, 0, 0);
            HardState kept = new HardState(7, 2);
            bootsQuietly(new Bench(solution, 3, schedule, kept, 1, 7), kept, 2, 7);
            HardState candidacy = new HardState(7, 0);
            bootsQuietly(new Bench(solution, 3, schedule, candidacy), candidacy, 0, 0);
        });
    }

    private static void bootsQuietly(Bench bench, HardState kept, long lastLogIndex, long lastLogTerm) {
        bench.boot();
        bench.requireRole(Role.FOLLOWER, kept.term(), "it has just booted with that term on its disk");
        bench.runFor(149);
        if (bench.sentCount() > 0) {
            throw Violation.of(
                    "timeout",
                    "A server sent a message less than 150 ms after it booted.",
                    "S0 sent " + bench.sent().getFirst().message() + " less than 150 ms after it booted. It must stay"
                            + " silent until its first election timeout.");
        }
        long term = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS, 149);
        requireEqual("term of a server's first campaign after its boot", kept.term() + 1, term);
        for (Bench.Sent sent : bench.sent()) {
            if (sent.message() instanceof RequestVote request
                    && (request.lastLogIndex() != lastLogIndex || request.lastLogTerm() != lastLogTerm)) {
                throw Violation.of(
                        "request",
                        "A candidate's vote request did not have the index and term of the last entry on its disk.",
                        "S0 asks for votes with " + request + ", but lastLogIndex and lastLogTerm must be those of"
                                + " the last entry in its own log.");
            }
        }
    }

    @Test
    @Check(id = "A2", title = "Grants and denies votes by the rules",
            hint = "In receive(), adopt the higher term of a vote request even if you deny it, save a vote"
                    + " before you grant it, and reply with the new term. A pre-vote needs the same log check, but"
                    + " changes no term.",
            hintFor = "value", points = 5, schedules = 2)
    void voteTable(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (long past : new long[] {0, schedule.isRevised("ordinary terms") ? 1_000 : 1L << 40}) {
                votesByTheRules(solution, schedule, past);
            }
            asksBeforeCampaigns(new Bench(solution, 5, schedule, new HardState(5, NONE), 2, 2).boot());
            Bench outrun = new Bench(solution, 5, schedule, new HardState(5, 3));
            outrun.cluster().skipStepDown();
            votesInTermOfReply(outrun.boot());
        });
    }

    /** Asks for one vote after the other, in terms that are counted from {@code past}. */
    private static void votesByTheRules(RaftSolution solution, Schedule schedule, long past) {
        long old = past + 1;
        long own = past + 2;
        Bench bench = new Bench(solution, 5, schedule, new HardState(past + 5, NONE), own, own).boot();
        vote(bench, 1, new RequestVote(past + 4, 3, past + 4), false, past + 5, "the request's term is old");
        vote(bench, 1, new RequestVote(past + 5, 2, own), true, past + 5, "it had not voted and the logs are equal");
        requireEqual(
                "state on a server's disk after it granted its vote",
                new HardState(past + 5, 1),
                bench.cluster().disk(0).hardState());
        vote(bench, 1, new RequestVote(past + 5, 2, own), true, past + 5, "the same candidate asked again");
        vote(bench, 2, new RequestVote(past + 5, 9, past + 5), false, past + 5, "it had already voted in that term");
        vote(bench, 2, new RequestVote(past + 6, 2, own), true, past + 6, "the request's term is new");
        vote(bench, 1, new RequestVote(past + 6, 2, own), false, past + 6, "it had already voted in that term");
        vote(bench, 3, new RequestVote(past + 9, 7, old), false, past + 9, "the candidate's log is older");
        requireEqual(
                "term of a server that had denied a vote request of a higher term",
                past + 9,
                bench.status().term());
        vote(bench, 3, new RequestVote(past + 9, 7, old), false, past + 9, "the candidate's log is still older");
        vote(bench, 4, new RequestVote(past + 9, 2, own), true, past + 9, "it had not voted in that term yet");
        vote(bench, 1, new RequestVote(past + 9, 2, own), false, past + 9, "it had already voted in that term");
    }

    /** Whoever learns of a new term from a reply has not voted in it, whomever it voted for before. */
    private static void votesInTermOfReply(Bench bench) {
        long term = bench.status().term();
        for (int candidate = 1; candidate <= 2; candidate++) {
            term += 3;
            bench.deliver(2, candidate == 1 ? new AppendEntriesReply(term, false) : new RequestVoteReply(term, false));
            vote(bench, candidate, new RequestVote(term, 0, 0), true, term,
                    "it had learned the term from a reply and had not voted in it");
        }
    }

    /** Pre-votes may be ignored. Whoever answers them does so by the rules, and nobody's term changes. */
    private static void asksBeforeCampaigns(Bench bench) {
        PreVoteReply denied = new PreVoteReply(5, false);
        PreVoteReply older = bench.askQuietly(1, new PreVote(8, 9, 1), PreVoteReply.class);
        if (older != null) {
            requireEqual("answer to a pre-vote with an older log", denied, older);
        }
        PreVoteReply equal = bench.askQuietly(1, new PreVote(8, 2, 2), PreVoteReply.class);
        if (equal != null && !equal.equals(denied)) {
            requireEqual("answer to a pre-vote with an equal log", new PreVoteReply(8, true), equal);
        }
        bench.deliver(2, new PreVoteReply(8, true));
        requireEqual("term of a server that had received only pre-votes and their answers", 5L, bench.status().term());
    }

    @Test
    @Check(
            id = "A3",
            title = "Compares logs by last term, then by last index",
            points = 3,
            keeps = "names the broken comparison; C6 shows the same mistakes only as a late symptom")
    void logComparison(RaftSolution solution, Schedules schedules) {
        List<long[]> logs = List.of(
                new long[] {}, new long[] {1}, new long[] {1, 1, 3}, new long[] {2, 2, 2, 2, 2}, new long[] {2, 700});
        schedules.forEach(schedule -> {
            long far = schedule.isRevised("ordinary indexes") ? 1_000 : (1L << 32) - 1;
            for (long[] log : logs) {
                long ownIndex = log.length;
                long ownTerm = log.length == 0 ? 0 : log[log.length - 1];
                for (long term = ownTerm - 1; term <= ownTerm + 1; term++) {
                    for (long step : new long[] {-2, -1, 0, 1, 7, far}) {
                        long index = ownIndex + step;
                        boolean possible = index == 0 && term == 0 || index > 0 && term > 0;
                        if (possible) {
                            boolean newer = term > ownTerm || term == ownTerm && index >= ownIndex;
                            Bench bench = new Bench(solution, 3, schedule, new HardState(999, NONE), log).boot();
                            vote(bench, 1, new RequestVote(1_000, index, term), newer, 1_000,
                                    term == ownTerm
                                            ? "both logs end in the same term, so the last index decides"
                                            : "the logs end in different terms, so the last term decides");
                        }
                    }
                }
            }
        });
    }

    @Test
    @Check(id = "A4", title = "Follows leaders, and steps down for higher terms", points = 3, schedules = 2)
    @AlsoRuns(stress = "ElectionStress#oneServer", schedules = 0)
    void stepDown(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench bench = new Bench(solution, 3, schedule, new HardState(500, NONE)).boot();
            heartbeat(bench, 1, 499, false, 500);
            heartbeat(bench, 1, 500, true, 500);
            heartbeat(bench, 2, 700, true, 700);
            bench.requireRole(Role.FOLLOWER, 700, "it heard the leader of a higher term");

            Bench voter = new Bench(solution, 3, schedule, new HardState(5, NONE)).boot();
            vote(voter, 1, new RequestVote(6, 0, 0), true, 6, "the request's term is new");
            heartbeat(voter, 1, 6, true, 6);
            vote(voter, 2, new RequestVote(6, 0, 0), false, 6, "a heartbeat does not free the term's vote");

            candidates(solution, schedule);
            leaders(solution, schedule);
        });
    }

    private static void candidates(RaftSolution solution, Schedule schedule) {
        Bench beaten = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        long term = beaten.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        heartbeat(beaten, 2, term, true, term);
        beaten.requireRole(Role.FOLLOWER, term, "another server leads its term");
        vote(beaten, 1, new RequestVote(term, 0, 0), false, term, "it had voted for itself in that term");

        Bench denied = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        term = denied.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        denied.deliver(1, new RequestVoteReply(term + 3, false));
        denied.requireRole(Role.FOLLOWER, term + 3, "its request was denied with a higher term");
        denied.awaitCampaign("a denial with a higher term", LATEST_CAMPAIGN_MILLIS);

        Bench outrun = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        outrun.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        votesInTermOfReply(outrun);

        Bench late = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        term = late.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        vote(late, 1, new RequestVote(term + 1, 0, 0), true, term + 1, "the request's term is new");
        late.requireRole(Role.FOLLOWER, term + 1, "it received a vote request of a higher term");

        Bench steady = new Bench(solution, 3, schedule, new HardState(5, NONE)).boot();
        term = steady.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        heartbeat(steady, 1, term - 1, false, term);
        vote(steady, 2, new RequestVote(term - 1, 0, 0), false, term, "the request's term is old");
        vote(steady, 2, new RequestVote(term, 0, 0), false, term, "it had voted for itself in that term");
        steady.deliver(2, new RequestVoteReply(term - 1, false));
        steady.deliver(1, new RequestVoteReply(term, true));
        steady.requireRole(Role.LEADER, term, "old messages and rivals do not end a campaign, and it got a majority");
    }

    private static void leaders(RaftSolution solution, Schedule schedule) {
        Bench deposedByReply = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        long term = deposedByReply.makeLeader();
        deposedByReply.deliver(1, new AppendEntriesReply(term + 1, false));
        requireDeposed(deposedByReply, term + 1, "a reply to its heartbeat had a higher term");

        Bench outrun = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        outrun.makeLeader();
        votesInTermOfReply(outrun);

        Bench deposedByLeader = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        term = deposedByLeader.makeLeader();
        heartbeat(deposedByLeader, 1, term + 2, true, term + 2);
        requireDeposed(deposedByLeader, term + 2, "it received a heartbeat of a higher term");

        for (int log = 1; log <= 2; log++) {
            Bench rivalled = new Bench(solution, 3, schedule, new HardState(5, NONE), 2, 2).boot();
            term = rivalled.makeLeader();
            RequestVote request = new RequestVote(term + 1, log, log);
            RequestVoteReply reply = rivalled.askQuietly(1, request, RequestVoteReply.class);
            if (rivalled.status().role() != Role.LEADER) { // a leader may ignore its rivals
                requireEqual(
                        "answer of a leader that stepped down for a vote request",
                        new RequestVoteReply(term + 1, log == 2), reply);
                requireDeposed(rivalled, term + 1, "it received a vote request of a higher term");
            }
        }

        Bench leader = new Bench(solution, 3, schedule, new HardState(5, NONE)).boot();
        term = leader.makeLeader();
        heartbeat(leader, 1, term - 1, false, term);
        leader.requireRole(Role.LEADER, term, "a heartbeat of an older term changes nothing");
        vote(leader, 1, new RequestVote(term - 1, 0, 0), false, term, "the request's term is old");
        vote(leader, 2, new RequestVote(term, 0, 0), false, term, "it leads that term");
        leader.requireRole(Role.LEADER, term, "a request for votes in its own term changes nothing");
        leader.deliver(1, new AppendEntriesReply(term - 1, false));
        leader.requireRole(Role.LEADER, term, "an answer of an older term changes nothing");
    }

    /** Requires a deposed leader to be silent, to campaign again, and to lead like the first time when it wins. */
    private static void requireDeposed(Bench bench, long term, String because) {
        bench.requireRole(Role.FOLLOWER, term, because);
        bench.runFor(20); // what it decided to send before may still leave
        int before = bench.sentCount();
        bench.runFor(110);
        if (bench.hasSent(before, AppendEntries.class::isInstance)) {
            throw Violation.of(
                    "deposed",
                    FixedText.of("A leader had to step down because ", because, ", but it kept sending heartbeats."),
                    "S0 is no longer leader, because " + because + ", but still sends heartbeats.");
        }
        if (bench.hasSent(before, RequestVote.class::isInstance)) {
            throw Violation.of(
                    "timeout",
                    FixedText.of(
                            "A leader stepped down because ",
                            because,
                            ", and started a campaign less than 150 ms later."),
                    "S0 started a campaign less than 150 ms after it stepped down as leader. It stepped down because"
                            + " " + because + ".");
        }
        bench.awaitCampaign("stepping down as leader", LATEST_CAMPAIGN_MILLIS, 130);
        int elected = bench.sentCount();
        bench.elect();
        requireAnnounced(bench, elected);
        int announced = bench.sentCount();
        bench.runFor(1_000);
        if (!bench.hasSent(announced, AppendEntries.class::isInstance)) {
            throw Violation.of(
                    "heartbeat",
                    "A server that was elected a second time sent one round of heartbeats and then no more.");
        }
    }

    @Test
    @Check(
            id = "A5",
            title = "Re-arms its election timer for the right messages, and for no others",
            points = 3,
            schedules = 3)
    void electionTimer(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream gaps = schedule.stream("gaps");
            Bench quiet = new Bench(solution, 3, schedule, new HardState(3, NONE)).boot();
            for (int beat = 0; beat < 150; beat++) {
                quiet.deliver(1, new AppendEntries(3));
                if (beat < 149) {
                    quiet.runFor(gaps.nextLong(100, 121));
                }
                if (quiet.status().role() != Role.FOLLOWER || quiet.hasSent(0, RequestVote.class::isInstance)) {
                    throw Violation.of(
                            "timeout",
                            "A follower campaigned although its leader sent a heartbeat every 100 to 120 ms.");
                }
            }
            long lastHeartbeat = quiet.now();
            quiet.awaitCampaign("its leader's last heartbeat", 1_050);
            if (quiet.now() - lastHeartbeat < 150) {
                throw Violation.of(
                        "timeout",
                        "A follower started a campaign less than 150 ms after a heartbeat.",
                        "S0 campaigns " + (quiet.now() - lastHeartbeat)
                                + " ms after a heartbeat; it must wait at least 150 ms.");
            }

            requireCampaign(solution, schedule, "heartbeats of an older term", round -> new AppendEntries(3));
            requireCampaign(
                    solution,
                    schedule,
                    "vote requests of ever higher terms with an old log",
                    round -> new RequestVote(5 + round, 1, 1));
            requireCampaign(solution, schedule, "vote requests of an older term", round -> new RequestVote(3, 2, 2));
            requireCampaign(solution, schedule, "vote requests with an old log", round -> new RequestVote(4, 1, 1));
            requireCampaign(solution, schedule, "requests for a used vote", round -> new RequestVote(4, 2, 2));
            requireCampaign(solution, schedule, "late votes", round -> new RequestVoteReply(3, true));
            requireCampaign(solution, schedule, "late answers to heartbeats", round -> new AppendEntriesReply(3, true));
            requireCampaign(solution, schedule, "pre-votes", round -> new PreVote(5, 2, 2));

            requireNextCampaign(solution, schedule, "denials", term -> new RequestVoteReply(term, false));
            requireNextCampaign(solution, schedule, "copies of one vote", term -> new RequestVoteReply(term, true));
            requireNextCampaign(solution, schedule, "vote requests of a rival", term -> new RequestVote(term, 0, 0));

            requireTimeAfter(solution, schedule, "it received a heartbeat of its term", AppendEntries::new);
            requireTimeAfter(solution, schedule, "it granted its vote", term -> new RequestVote(term + 1, 0, 0));
            requireFreeVote(solution, schedule);

            Bench generous = new Bench(solution, 3, schedule, new HardState(4, NONE), 2, 2).boot();
            for (int round = 1; round <= 30; round++) {
                RequestVoteReply reply = generous.ask(1, new RequestVote(4 + round, 2, 2), RequestVoteReply.class);
                requireEqual("answer to a vote request of a new term with an equal log", true, reply.granted());
                generous.runFor(100);
                if (generous.hasSent(0, RequestVote.class::isInstance)) {
                    throw Violation.of(
                            "timeout", "A server started a campaign less than 150 ms after it granted its vote.");
                }
            }
        });
    }

    private static void requireCampaign(
            RaftSolution solution, Schedule schedule, String what, IntFunction<RaftMessage> nuisance) {
        requireCampaign(new Bench(solution, 3, schedule, new HardState(4, 2), 2, 2).boot(), what, nuisance);
    }

    private static void requireNextCampaign(
            RaftSolution solution, Schedule schedule, String what, LongFunction<RaftMessage> nuisance) {
        Bench bench = new Bench(solution, 5, schedule, HardState.INITIAL).boot();
        long term = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        requireCampaign(bench, what, round -> nuisance.apply(term));
    }

    private static void requireCampaign(Bench bench, String what, IntFunction<RaftMessage> nuisance) {
        long term = bench.status().term();
        long rounds = LATEST_CAMPAIGN_MILLIS / 50;
        for (int round = 0; !Conventions.exceeds(round + 1, rounds, 2 * rounds); round++) {
            bench.deliver(1, nuisance.apply(round));
            bench.runFor(50);
            if (bench.hasSent(0, sent -> sent instanceof RequestVote request && request.term() > term)) {
                return;
            }
        }
        throw Violation.of(
                "timeout",
                FixedText.of(
                        "A server did not campaign in time while it received only ",
                        what,
                        ". These messages must not restart the election timer."),
                "S0 did not campaign within " + LATEST_CAMPAIGN_MILLIS + " ms, while all that it received was " + what
                        + ".");
    }

    /** Tells a candidate something just before it would campaign again; its twin has shown when that is. */
    private static void requireTimeAfter(
            RaftSolution solution, Schedule schedule, String what, LongFunction<RaftMessage> event) {
        Bench twin = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        long term = twin.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        twin.awaitCampaign("an unanswered campaign", LATEST_CAMPAIGN_MILLIS);
        Bench bench = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
        bench.runFor(twin.now() - 25); // it may decide to campaign 20 ms before its requests leave
        bench.deliver(1, event.apply(term));
        bench.runFor(149);
        if (bench.hasSent(0, sent -> sent instanceof RequestVote request && request.term() > term)) {
            throw Violation.of(
                    "timeout",
                    FixedText.of(
                            "A server was a candidate, then ",
                            what,
                            ", and it campaigned again less than 150 ms later."),
                    "S0 was a candidate, then " + what + ", and it campaigns again less than 150 ms later.");
        }
    }

    /** Whoever has waited for the shortest of its timeouts may no longer deny votes for the sake of its old leader. */
    private static void requireFreeVote(RaftSolution solution, Schedule schedule) {
        long shortest = Long.MAX_VALUE;
        long longest = 0;
        int patient = 0;
        for (int beats = 1; beats <= 20; beats++) {
            Bench bench = follower(solution, schedule, beats);
            long began = bench.now();
            bench.awaitCampaign("its leader's last heartbeat", LATEST_CAMPAIGN_MILLIS);
            long timeout = bench.now() - began;
            shortest = Math.min(shortest, timeout);
            if (timeout > longest) {
                longest = timeout;
                patient = beats;
            }
        }
        Bench bench = follower(solution, schedule, patient).runFor(shortest);
        vote(bench, 2, new RequestVote(3, 0, 0), true, 3,
                "its leader had been silent for longer than its shortest election timeout");
    }

    /** A server that has heard so many heartbeats of S1 in term 1, the last one just now. */
    private static Bench follower(RaftSolution solution, Schedule schedule, int beats) {
        Bench bench = new Bench(solution, 3, schedule, new HardState(1, NONE)).boot();
        for (int beat = 0; beat < beats; beat++) {
            bench.runFor(20).deliver(1, new AppendEntries(1));
        }
        return bench;
    }

    @Test
    @Check(
            id = "A6",
            title = "Leads exactly when a majority has voted for it",
            points = 5,
            schedules = 4,
            hint = "Count distinct voters instead of replies, and only granted votes of the current term. You need"
                    + " more than half of the whole cluster.",
            hintFor = {"majority", "M4"})
    void counting(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (int size : new int[] {2, 4, 5, 6}) {
                wins(new Bench(solution, size, schedule, new HardState(6, NONE)).boot(), size);
                if (size > 3) {
                    countsOnlyThisTerm(new Bench(solution, size, schedule, new HardState(6, NONE)).boot(), size);
                }
            }
        });
    }

    private static void wins(Bench bench, int size) {
        long term = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        bench.requireRole(Role.CANDIDATE, term, "it asks for votes");
        int needed = size / 2;
        if (size > 2) {
            bench.deliver(size - 1, new RequestVoteReply(term, false));
            requireNoLeader(bench, "one denial", size);
            for (int voter = 1; voter < size - 1; voter++) {
                bench.deliver(voter, new RequestVoteReply(term - 1, true));
            }
            requireNoLeader(bench, "votes of the term before", size);
        }
        for (int voter = 1; voter <= needed; voter++) {
            requireNoLeader(bench, "fewer voters than a majority", size);
            bench.deliver(voter, new RequestVoteReply(term, true));
            if (voter < needed) {
                bench.deliver(voter, new RequestVoteReply(term, true));
                bench.deliver(voter, new RequestVoteReply(term, true));
            }
        }
        bench.requireRole(Role.LEADER, term, "the votes it got and its own are a majority");
        requireAnnounced(bench, 0);
        for (int voter = 1; voter < size; voter++) {
            bench.deliver(voter, new RequestVoteReply(term, true));
        }
        bench.runFor(20); // The monitors check what the late votes make it send.
    }

    /** Gives a new leader 20 ms, and requires heartbeats to all others since it had sent {@code since} messages. */
    private static void requireAnnounced(Bench bench, int since) {
        long toleratedUntil = bench.now() + 300;
        bench.runFor(20);
        for (int other = 1; other < bench.cluster().size(); other++) {
            int follower = other;
            BooleanSupplier isTold = () -> bench.sent().stream()
                    .skip(since)
                    .anyMatch(sent -> sent.to() == follower && sent.message() instanceof AppendEntries);
            if (!isTold.getAsBoolean() && !Conventions.areEnforced()) {
                bench.cluster().world().runUntil(isTold, toleratedUntil - bench.now());
            }
            if (!isTold.getAsBoolean()) {
                throw Violation.of(
                        "announce",
                        "A new leader did not send a heartbeat to every other server within 20 ms.",
                        "S0 has won term " + bench.status().term() + " but did not send a heartbeat to S" + other
                                + " within 20 ms.");
            }
        }
    }

    private static void countsOnlyThisTerm(Bench bench, int size) {
        long first = bench.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
        bench.deliver(1, new RequestVoteReply(first, true));
        long second = bench.awaitCampaign("an unanswered campaign", LATEST_CAMPAIGN_MILLIS);
        requireEqual("term of the campaign that followed a failed campaign", first + 1, second);
        for (int voter = 1; voter < size / 2; voter++) {
            bench.deliver(voter + 1, new RequestVoteReply(second, true));
        }
        for (int voter = 1; voter < size; voter++) {
            bench.deliver(voter, new RequestVoteReply(first, true));
        }
        requireNoLeader(bench, "votes of two terms, a majority only together", size);
    }

    private static void requireNoLeader(Bench bench, String got, int size) {
        if (bench.status().role() == Role.LEADER) {
            throw Violation.of(
                    "majority",
                    FixedText.of("A candidate became leader with ", got, "."),
                    "S0 became leader without a majority, in a cluster of " + size + " with " + got + ".");
        }
    }

    @Test
    @Check(id = "A7", title = "Draws a new random election timeout every time", points = 2, schedules = 1)
    void timeouts(RaftSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Bench alone = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
            alone.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
            ElectionTimeouts.requireRandom("an unanswered campaign", round -> alone);

            Bench restless = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
            ElectionTimeouts.requireRandom("its boot", round -> restless.restart());

            if (!schedule.isRevised("without M5") || stepsDown(solution, schedule)) {
                Bench deposed = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
                deposed.awaitCampaign("its boot", LATEST_CAMPAIGN_MILLIS);
                ElectionTimeouts.requireRandom("stepping down as leader", round -> {
                    long term = deposed.elect();
                    return deposed.deliver(1, new AppendEntriesReply(term + 1, false));
                });
            }

            ElectionTimeouts.requireRandom("its leader's last heartbeat", round -> follower(solution, schedule, round));
            ElectionTimeouts.requireRandom("its last vote", round -> {
                Bench voter = new Bench(solution, 3, schedule, HardState.INITIAL).boot();
                for (int term = 1; term <= round; term++) {
                    voter.runFor(20).deliver(1, new RequestVote(term, 0, 0));
                }
                return voter;
            });
        });
    }

    /** A leader that does not step down has no timeout to measure. A4 charges for that mistake. */
    private static boolean stepsDown(RaftSolution solution, Schedule schedule) {
        Bench bench = new Bench(solution, 3, schedule, HardState.INITIAL);
        bench.cluster().skipStepDown();
        long term = bench.boot().makeLeader();
        return bench.deliver(1, new AppendEntriesReply(term + 1, false)).status().role() != Role.LEADER;
    }

    @Test
    @Check(
            id = "A8",
            title = "Follows the rules under random sequences of messages",
            points = 3,
            schedules = 0,
            keeps = "random histories, which the scripted tests do not reach")
    @AlsoRuns(stress = "ElectionStress#oneServer", schedules = 30)
    @AlsoRuns(stress = "ElectionStress#histories", schedules = 800)
    void randomMessages() {}

    @Test
    @Check(
            id = "A9",
            title = "Handles terms and log indexes that do not fit into an int",
            points = 1,
            schedules = 0)
    @AlsoRuns(stress = "ElectionStress#largeNumbers", schedules = 1)
    void largeNumbers() {}

    private static void vote(Bench bench, int from, RequestVote request, boolean granted, long term, String because) {
        RequestVoteReply reply = bench.askForVote(from, request);
        if (reply == null) {
            return;
        }
        if (reply.granted() != granted) {
            throw Violation.of(
                    "vote",
                    FixedText.of(
                            "A server ",
                            granted ? "refused a vote that it had to grant" : "granted a vote that it had to refuse",
                            ": ",
                            because,
                            "."),
                    "S0 " + (granted ? "denied" : "granted") + " S" + from + "'s " + request + ", but must "
                            + (granted ? "grant" : "deny") + " it: " + because + ".");
        }
        requireEqual("term in the answer to a vote request", term, reply.term());
    }

    private static void heartbeat(Bench bench, int from, long heartbeatTerm, boolean success, long term) {
        AppendEntriesReply reply = bench.ask(from, new AppendEntries(heartbeatTerm), AppendEntriesReply.class);
        requireEqual(
                success ? "answer to a current leader's heartbeat" : "answer to a heartbeat of an older term",
                new AppendEntriesReply(term, success),
                reply);
    }

    private static void requireEqual(String what, Object expected, Object actual) {
        if (!expected.equals(actual)) {
            throw Violation.of(
                    "value",
                    FixedText.of("The ", what, " was wrong."),
                    "The " + what + " must be " + expected + ", but is " + actual + ".");
        }
    }
}
