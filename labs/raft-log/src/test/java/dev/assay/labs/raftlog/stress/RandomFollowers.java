package dev.assay.labs.raftlog.stress;

import dev.assay.exam.Require;
import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Plays correct followers for one leader, and a rival that takes over now and then. Their answers may arrive late, in
 * another order, twice or never, so the leader often has an answer that no longer says what a follower has.
 */
final class RandomFollowers {
    private static final int STEPS = 60;

    private enum Step {
        NONE,
        SUBMIT,
        SERVE_ONE,
        SERVE_SOME,
        OLD_ANSWER,
        RIVAL,
        WAIT
    }

    private record Answer(int follower, AppendEntriesReply reply) {}

    private final Schedule schedule;
    private final Bench bench;
    private final int size;
    /** For each follower, how much of the leader's log it has. */
    private final long[] stored;
    /** For each follower, the highest index that it has acknowledged in the current term and that has arrived. */
    private final long[] acknowledged;
    /** For each follower, the latest request that it has not handled; null if there is none. */
    private final AppendEntries[] inbox;

    private final List<Answer> answers = new ArrayList<>();
    private long term;
    private long committed;
    private RandomStream random;

    RandomFollowers(RaftSolution solution, Schedule schedule) {
        this.schedule = schedule;
        random = schedule.stream("followers");
        size = 2 + random.nextInt(5);
        stored = new long[size];
        acknowledged = new long[size];
        inbox = new AppendEntries[size];
        long[] log = new long[Draw.scaled(random, 0, 150)];
        Arrays.fill(log, 1);
        Arrays.setAll(stored, id -> Draw.scaled(random, 0, log.length));
        bench = new Bench(solution, size, schedule, new HardState(1, RaftNode.NONE), log);
        bench.cluster().checkEachServer().world().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, RaftMessage message) {
                if (from == 0 && message instanceof AppendEntries request) {
                    inbox[to] = request;
                }
            }
        });
    }

    void run() {
        bench.boot();
        for (int number = 0; number < STEPS; number++) {
            random = schedule.stream("step", number);
            if (!bench.cluster().leads(0)) {
                term = bench.makeLeader();
                Arrays.fill(acknowledged, 0);
            }
            take(Step.values()[schedule.choose(Step.values().length, "step", number)]);
        }
    }

    private void take(Step step) {
        switch (step) {
            case NONE -> {}
            case SUBMIT -> bench.submit(bench.cluster().command());
            case SERVE_ONE -> serve(1 + random.nextInt(size - 1));
            case SERVE_SOME -> IntStream.range(1, size).filter(id -> random.chance(500)).forEach(this::serve);
            case OLD_ANSWER -> {
                if (!answers.isEmpty()) {
                    deliver(answers.get(answers.size() - 1 - Draw.scaled(random, 0, answers.size() - 1)));
                }
            }
            case RIVAL -> {
                if (random.chance(500)) {
                    depose();
                }
            }
            case WAIT -> {
                long due = majorityOf(acknowledged);
                bench.cluster().world().runUntil(() -> !isCommittable(due), 1_000);
                Require.that(
                        "commit",
                        !isCommittable(due),
                        "A leader did not commit an entry of its term that a majority had acknowledged.");
                bench.runFor(random.nextLong(0, 120));
            }
        }
        requireSafeCommit();
    }

    private void serve(int follower) {
        AppendEntries request = inbox[follower];
        inbox[follower] = null;
        if (request == null || request.term() != term) {
            return;
        }
        AppendEntriesReply reply = request.prevLogIndex() <= stored[follower]
                ? Bench.accepted(request)
                : new AppendEntriesReply(term, false, request.prevLogIndex(), 0, 0, stored[follower] + 1);
        stored[follower] = Math.max(stored[follower], reply.matchIndex());
        answers.add(new Answer(follower, reply));
        if (random.chance(800)) { // The others are delayed.
            deliver(answers.getLast());
        }
    }

    private void deliver(Answer answer) {
        AppendEntriesReply reply = answer.reply();
        if (reply.term() == term) {
            acknowledged[answer.follower()] = Math.max(acknowledged[answer.follower()], reply.matchIndex());
        }
        bench.deliver(answer.follower(), reply);
        requireSafeCommit();
    }

    /** A rival wins the next term, and replaces entries that no majority has with one of its own. */
    private void depose() {
        long kept = Math.max(bench.status().commitIndex(), majorityOf(stored));
        long rivalTerm = bench.status().term() + 1;
        bench.deliver(1, Bench.append(rivalTerm, kept, bench.disk().termAt(kept), 0, rivalTerm));
        Arrays.setAll(stored, id -> Math.min(stored[id], kept));
    }

    /** The highest index that a majority has, if the followers have so much and the leader has everything. */
    private long majorityOf(long[] indexes) {
        long[] followers = Arrays.copyOfRange(indexes, 1, size);
        Arrays.sort(followers);
        return followers[followers.length - size / 2];
    }

    private boolean isCommittable(long index) {
        return bench.cluster().leads(0) && index > bench.status().commitIndex() && bench.disk().termAt(index) == term;
    }

    private void requireSafeCommit() {
        long index = bench.status().commitIndex();
        long majority = majorityOf(stored);
        boolean isEverywhere = Arrays.stream(stored).skip(1).allMatch(has -> has >= index);
        if (index > committed && !isEverywhere && (index > majority || bench.disk().termAt(majority) != term)) {
            throw Violation.of(
                    "commit",
                    "A leader committed an entry before a majority had it together with an entry of the leader's term.",
                    "S0 leads term " + term + " and has committed entry " + index + ", but a majority has its log only"
                            + " up to entry " + majority + ", which is of term " + bench.disk().termAt(majority) + ".");
        }
        committed = index;
    }
}
