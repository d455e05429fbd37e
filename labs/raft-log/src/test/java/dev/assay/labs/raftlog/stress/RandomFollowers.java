package dev.assay.labs.raftlog.stress;

import dev.assay.labs.raftlog.AppendEntries;
import dev.assay.labs.raftlog.AppendEntriesReply;
import dev.assay.labs.raftlog.HardState;
import dev.assay.labs.raftlog.RaftMessage;
import dev.assay.labs.raftlog.RaftNode;
import dev.assay.labs.raftlog.RaftSolution;
import dev.assay.labs.raftlog.testbed.Bench;
import dev.assay.labs.raftlog.testbed.RaftCluster;
import dev.assay.labs.raftlog.testbed.StartingState;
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
    private static final int DELAYED_PERMILLE = 200;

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
        inbox = new AppendEntries[size];
        long[] log = new long[Draw.scaled(random, 0, 150)];
        Arrays.fill(log, 1);
        Arrays.setAll(stored, id -> Draw.scaled(random, 0, log.length));
        bench = new Bench(solution, size, schedule, new HardState(1, RaftNode.NONE), log);
        StartingState.draw(schedule).ifPresent(this::leaveBehind);
        bench.cluster().checkEachServer().world().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, RaftMessage message) {
                if (from == 0 && message instanceof AppendEntries request) {
                    inbox[to] = request;
                }
            }
        });
    }

    /** The followers have only the shared entries. The leader has a backlog of its own, or what they have missed. */
    private void leaveBehind(StartingState state) {
        bench.cluster().disk(0, StartingState.HARD_STATE, state.conflicting() > 0 ? state.log() : state.majorityLog());
        Arrays.fill(stored, state.shared());
    }

    void run() {
        bench.boot();
        for (int number = 0; number < STEPS; number++) {
            random = schedule.stream("step", number);
            elect();
            take(Step.values()[schedule.choose(Step.values().length, "step", number)]);
        }
        requireProgress();
    }

    private void elect() {
        if (!bench.cluster().leads(0)) {
            term = bench.makeLeader();
        }
    }

    /** From now on a bare majority answers everything, so a new command has to be committed. */
    private void requireProgress() {
        long index = 0;
        for (int round = 0; round < RaftCluster.PROGRESS_WITHIN_MILLIS / 10; round++) {
            if (index == 0 || !bench.cluster().leads(0)) {
                elect();
                index = bench.submit(bench.cluster().command());
            }
            IntStream.rangeClosed(1, size / 2).forEach(follower -> serve(follower, 0));
            bench.runFor(10);
            if (bench.cluster().applied(0) >= index) {
                return;
            }
        }
        throw Violation.of("progress", "A leader did not apply a new command in 30 s, although a majority answered.");
    }

    private void take(Step step) {
        switch (step) {
            case NONE -> {}
            case SUBMIT -> bench.submit(bench.cluster().command());
            case SERVE_ONE -> serve(1 + random.nextInt(size - 1), DELAYED_PERMILLE);
            case SERVE_SOME ->
                IntStream.range(1, size)
                        .filter(follower -> random.chance(500))
                        .forEach(follower -> serve(follower, DELAYED_PERMILLE));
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
            case WAIT -> bench.runFor(random.nextLong(0, 250));
        }
        requireSafeCommit();
    }

    private void serve(int follower, int delayedPermille) {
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
        if (!random.chance(delayedPermille)) {
            deliver(answers.getLast());
        }
    }

    private void deliver(Answer answer) {
        bench.deliver(answer.follower(), answer.reply());
        requireSafeCommit();
    }

    /** A rival wins the next term, and replaces entries that no majority has with one of its own. */
    private void depose() {
        long kept = Math.max(bench.status().commitIndex(), majorityIndex());
        long rivalTerm = bench.status().term() + 1;
        bench.deliver(1, Bench.append(rivalTerm, kept, bench.disk().termAt(kept), 0, rivalTerm));
        Arrays.setAll(stored, id -> Math.min(stored[id], kept));
    }

    /** The highest index that a majority has; the leader has everything. */
    private long majorityIndex() {
        long[] followers = Arrays.copyOfRange(stored, 1, size);
        Arrays.sort(followers);
        return followers[followers.length - size / 2];
    }

    private void requireSafeCommit() {
        long index = bench.status().commitIndex();
        long majority = majorityIndex();
        boolean isEverywhere = Arrays.stream(stored).skip(1).allMatch(has -> has >= index);
        if (index > committed
                && !isEverywhere
                && (index > majority || bench.disk().termAt(majority) != term)) {
            throw Violation.of(
                    "commit",
                    "A leader committed an entry before a majority had it together with an entry of the leader's term.",
                    "S0 leads term " + term + " and has committed entry " + index + ", but a majority has its log only"
                            + " up to entry " + majority + ", which is of term "
                            + bench.disk().termAt(majority) + ".");
        }
        committed = index;
    }
}
