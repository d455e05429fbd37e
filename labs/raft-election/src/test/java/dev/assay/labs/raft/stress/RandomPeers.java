package dev.assay.labs.raft.stress;

import dev.assay.exam.Require;
import dev.assay.exam.WorkloadPart;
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
import dev.assay.labs.raft.testbed.Disk;
import dev.assay.labs.raft.testbed.ElectionTimeouts;
import dev.assay.labs.raft.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

/**
 * Plays all other servers for one server on a bench: sends it random messages of older, current and higher terms, and
 * crashes it. The testbed's monitors judge what it does.
 */
final class RandomPeers {
    private static final int STEPS = 40;

    private enum Step {
        NONE,
        WAIT,
        RESTART,
        ASK_FOR_VOTE,
        HEARTBEAT,
        GRANT,
        ELECT,
        DENY,
        ANSWER_HEARTBEAT,
        PRE_VOTE
    }

    private final Schedule schedule;
    private final Bench bench;
    private final int size;
    /** A term has one leader, so the server gets either votes or heartbeats in it, never both. */
    private final Set<Long> termsWithVotes = new HashSet<>();

    private final Set<Long> termsWithHeartbeats = new HashSet<>();
    private final List<Long> campaigns = new ArrayList<>();
    /** Unlike {@link #campaigns}, this leaves out the terms in which only peers asked for votes. */
    private final Set<Long> ownCampaigns = new HashSet<>();

    private RandomStream random;
    private boolean hasCrashed;

    RandomPeers(RaftSolution solution, Schedule schedule) {
        this.schedule = schedule;
        random = schedule.stream("server");
        size = 2 + random.nextInt(6);
        long term = Draw.oneOf(random, 0L, 0L, 3L, 5L, 500L, schedule.isRevised("ordinary terms") ? 1_000L : 1L << 40);
        int vote = term == 0 || random.chance(500) ? RaftNode.NONE : random.nextInt(size);
        long[] log = new long[term == 0 ? 0 : random.nextInt(4)];
        Arrays.fill(log, term - 1);
        bench = new Bench(solution, size, schedule, new HardState(term, vote), log);
        bench.cluster().world().watch(new SituationMonitor(bench.cluster()));
        bench.cluster().checkEachServer().world().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, RaftMessage message) {
                if (message instanceof RequestVote && from == 0) {
                    ownCampaigns.add(message.term());
                }
                if (message instanceof RequestVote && !campaigns.contains(message.term())) {
                    campaigns.add(message.term());
                }
            }

            @Override
            public void crashed(int id) {
                hasCrashed = true;
            }
        });
    }

    /** Until its first crash, the server only has to follow the rules of part A. */
    void run() {
        WorkloadPart.run(() -> hasCrashed ? "E" : "A", this::takeSteps);
    }

    /** A short history, followed by a check that the server can still follow or lead. */
    void runAndAudit() {
        WorkloadPart.run(() -> hasCrashed ? "E" : "A", () -> {
            takeFewSteps();
            new FinalAudit(this::pass)
                    .requireProgress(this::audit)
                    .runAfter(random.chance(20) ? 60_000 : Draw.oneOf(random, 0, 0, 1_150));
        });
    }

    private void audit() {
        long term = bench.status().term();
        if (random.chance(200) || bench.status().role() == Role.LEADER) {
            term += term == 0 || termsWithVotes.contains(term) ? 1 : 0;
            RoleAudit.follow(bench, leaderOf(term), term);
        }
        do {
            term = bench.awaitCampaign("the last message that it received", ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
        } while (termsWithHeartbeats.contains(term)); // a crash made it forget that this term has a leader
        bench.runFor(20).elect();
        if (random.chance(200)) {
            RoleAudit.lead(bench, random.chance(150) ? 12 : 2);
        } else {
            pass(25);
        }
    }

    /** Runs a history twice. The second time, messages that must not arm the timer come just before the campaign. */
    static void requireSameDeadline(RaftSolution solution, Schedule schedule) {
        RandomPeers twin = new RandomPeers(solution, schedule);
        WorkloadPart.run(() -> twin.hasCrashed ? "E" : "A", () -> {
            twin.takeFewSteps();
            if (twin.bench.status().role() != Role.LEADER && twin.campaignsWithin(1_200)) {
                new RandomPeers(solution, schedule).distractBefore(twin.bench.now());
            }
        });
    }

    private void distractBefore(long deadlineMillis) {
        takeFewSteps();
        if (bench.now() > deadlineMillis - 40) {
            return;
        }
        pass(deadlineMillis - 40 - bench.now());
        List<String> sent = new ArrayList<>();
        for (int number = 0; number < 4; number++) {
            if (schedule.includes("distraction", number)) {
                random = schedule.stream("distraction", number);
                sent.add(distract());
            }
        }
        Situation.BEFORE_TIMEOUT.reached();
        Require.that(
                "timeout",
                campaignsWithin(140),
                "A message that must not restart the election timer delayed a server's next campaign.",
                "S0 would have campaigned at " + deadlineMillis + " ms. After " + String.join(" and ", sent)
                        + ", it had still not campaigned 100 ms later.");
    }

    /** Delivers a message that must not arm the timer, and returns its description. */
    private String distract() {
        long own = bench.status().term();
        long term = Math.max(0, own + Draw.oneOf(random, -1, -1, 0, 1, 1));
        List<RaftMessage> messages = new ArrayList<>(List.of(
                new RequestVoteReply(term, false), new AppendEntriesReply(term, false), new PreVote(term, 0, 0)));
        int peer = random.chance(500) ? leaderOf(term) : 1 + random.nextInt(size - 1);
        Disk disk = bench.cluster().disk(0);
        if (term < own) {
            messages.add(new AppendEntries(term));
        }
        if (disk.lastLogIndex() > 0 && disk.hardState().votedFor() != peer) {
            messages.add(new RequestVote(term, 0, 0));
        }
        RaftMessage message = Draw.from(random, messages);
        bench.deliver(peer, message);
        return "S" + peer + "'s " + message;
    }

    private boolean campaignsWithin(long millis) {
        int before = ownCampaigns.size();
        return bench.cluster().world().runUntil(() -> ownCampaigns.size() > before, millis);
    }

    /** Uses only some kinds of step, in quick succession, so that several of them fall into one term. */
    private void takeFewSteps() {
        RandomStream swarm = schedule.stream("kinds");
        List<Step> kinds = Stream.of(Step.values())
                .filter(step -> step == Step.ASK_FOR_VOTE || swarm.chance(step == Step.RESTART ? 300 : 600))
                .toList();
        bench.boot();
        for (int number = 3 + swarm.nextInt(14); number > 0; number--) {
            random = schedule.stream("step", number);
            if (!schedule.includes("step", number)) {
                continue;
            }
            Step step = random.chance(campaigns.isEmpty() ? 300 : 50) ? Step.ELECT : Draw.from(random, kinds);
            long term = Math.max(1, bench.status().term() + Draw.oneOf(random, -2, -1, 0, 0, 0, 0, 0, 1, 1, 3));
            int peer = random.chance(300) ? size - 1 : 1 + random.nextInt(size - 1);
            switch (step) {
                case NONE -> {
                    // A late answer to a pre-vote, which is no vote.
                    bench.deliver(
                            peer, new PreVoteReply(term, term <= bench.status().term()));
                }
                case WAIT -> pass(random.nextLong(0, 700));
                case RESTART -> bench.restart();
                case ELECT -> elect(random.chance(600));
                default -> {
                    if (kinds.contains(Step.RESTART)) {
                        maybeCrash();
                    }
                    send(step, peer, term, random);
                }
            }
            pass(Draw.oneOf(random, 0, 25, 25));
        }
        random = schedule.stream("end");
        pass(25);
    }

    private int leaderOf(long term) {
        return 1 + (int) (term % (size - 1));
    }

    private void takeSteps() {
        bench.boot();
        for (int number = 0; number < STEPS; number++) {
            random = schedule.stream("step", number);
            take(Step.values()[schedule.choose(Step.values().length, "step", number)]);
        }
        pass(25);
        if (bench.status().role() != Role.LEADER) {
            bench.awaitCampaign("the last message that it received", ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
        }
    }

    private void take(Step step) {
        switch (step) {
            case NONE -> {}
            case WAIT -> {
                maybeCrash();
                pass(random.nextLong(0, 1_300));
            }
            case RESTART -> bench.restart();
            case ELECT -> elect(false);
            default -> send(step);
        }
    }

    /** Usually one message; sometimes the same kind for longer than any election timeout. */
    private void send(Step step) {
        boolean isRepeated = random.chance(150);
        long termOffset = Draw.oneOf(random, -2, -1, 0, 0, 0, 1, 1, 3);
        int peer = 1 + random.nextInt(size - 1);
        long messageSeed = random.nextBits();
        if (!isRepeated) {
            maybeCrash();
        }
        for (int round = 0; round < (isRepeated ? 13 : 1); round++) {
            long term = bench.status().term() + termOffset;
            if (term > 0) {
                send(step, peer, term, RandomStream.of(messageSeed, "message"));
            }
            pass(isRepeated ? 100 : Draw.oneOf(random, 0, 25, 25, 100, 250));
        }
    }

    private void send(Step step, int peer, long term, RandomStream contents) {
        Disk disk = bench.cluster().disk(0);
        long lastTerm = Math.clamp(disk.lastLogTerm() + Draw.oneOf(contents, -1, 0, 0, 0, 1), 0, term - 1);
        long lastIndex = lastTerm == 0 ? 0 : Math.max(1, disk.lastLogIndex() + Draw.oneOf(contents, -2, -1, 0, 0, 4));
        switch (step) {
            case ASK_FOR_VOTE -> bench.deliver(peer, new RequestVote(term, lastIndex, lastTerm));
            case HEARTBEAT -> {
                if (!termsWithVotes.contains(term)) {
                    termsWithHeartbeats.add(term);
                    bench.deliver(leaderOf(term), new AppendEntries(term));
                }
            }
            case GRANT -> {
                if (!campaigns.isEmpty()) {
                    grant(peer, campaigns.get(Math.max(0, campaigns.size() - 1 - contents.nextInt(2))));
                }
            }
            case DENY -> bench.deliver(peer, new RequestVoteReply(term, false));
            case ANSWER_HEARTBEAT -> {
                boolean success = termsWithVotes.contains(term) && contents.chance(500);
                bench.deliver(peer, new AppendEntriesReply(term, success));
            }
            case PRE_VOTE -> preVote(peer, new PreVote(term, lastIndex, lastTerm));
            default -> throw new IllegalArgumentException(step + " sends no message");
        }
    }

    private void preVote(int peer, PreVote request) {
        Disk disk = bench.cluster().disk(0);
        boolean isOlder = request.lastLogTerm() == disk.lastLogTerm()
                ? request.lastLogIndex() < disk.lastLogIndex()
                : request.lastLogTerm() < disk.lastLogTerm();
        pass(21); // Answers to earlier pre-votes have left after this.
        PreVoteReply reply = bench.askQuietly(peer, request, PreVoteReply.class);
        if (isOlder && reply != null && reply.granted()) {
            throw Violation.of(
                    "vote",
                    "A server granted a pre-vote to a server whose log is older.",
                    "S0 granted S" + peer + "'s " + request + ", although its own log is newer.");
        }
        if (bench.cluster().world().isAlive(0)
                && request.term() > bench.status().term() + 1) {
            bench.deliver(peer, new PreVoteReply(request.term(), true));
        }
    }

    /** Waits for the next campaign, and grants it the votes of some or all peers, or one too few to win. */
    private void elect(boolean isOneShort) {
        if (bench.status().role() == Role.LEADER) {
            return;
        }
        int before = campaigns.size();
        bench.cluster().world().runUntil(() -> campaigns.size() > before, ElectionTimeouts.LATEST_CAMPAIGN_MILLIS);
        pass(0);
        int voters = isOneShort ? size / 2 - 1 : random.chance(600) ? size - 1 : random.nextInt(size);
        for (int peer = size - 1; peer >= size - voters && campaigns.size() > before; peer--) {
            grant(peer, campaigns.getLast());
        }
        pass(25);
    }

    private void grant(int peer, long term) {
        if (!termsWithHeartbeats.contains(term) && bench.cluster().world().isAlive(0)) {
            termsWithVotes.add(term);
            bench.deliver(peer, new RequestVoteReply(term, true));
        }
    }

    private void maybeCrash() {
        if (random.chance(150)) {
            bench.cluster().world().crashInNextHandler(0, random.nextInt(4));
        }
    }

    /** Lets time pass, then boots the server if it has crashed, and cancels a crash that is still planned. */
    private void pass(long millis) {
        bench.runFor(millis).cluster().world().calm();
    }
}
