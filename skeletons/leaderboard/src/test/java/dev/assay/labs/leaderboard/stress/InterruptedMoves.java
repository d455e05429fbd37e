package dev.assay.labs.leaderboard.stress;

import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.kit.port.SortedSets.Scored;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.ShardedBoard;
import dev.assay.labs.leaderboard.testbed.ShardBench;
import dev.assay.labs.leaderboard.testbed.Situation;
import dev.assay.labs.leaderboard.testbed.SortedList;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Two processes share the shards. Their calls overlap, and a failed move stays unfinished while others go on. */
final class InterruptedMoves {
    private static final List<Fault> FAULTS = List.of(
            new Fault.Refused(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.CrashAfter(),
            new Fault.Pause(20));

    private final Schedule schedule;
    private final ShardBench bench;
    private final List<String> users;
    private final List<Long> totals;
    /** The new total of each user whose move has not succeeded yet. */
    private final Map<String, Long> pending = new TreeMap<>();

    private ShardedBoard secondBoard;
    private boolean isFailing;

    InterruptedMoves(LeaderboardSolution solution, Schedule schedule) {
        this.schedule = schedule;
        RandomStream random = schedule.stream("shards");
        long width = Draw.oneOf(random, 3L, 1_000L, 1L << 33);
        List<Long> bounds = LongStream.range(0, Draw.oneOf(random, 2, 3, 4, 9))
                .map(band -> band * width)
                .boxed()
                .toList();
        totals = bounds.stream()
                .flatMap(bound -> Stream.of(bound, bound + width - 1))
                .toList();
        users = Draw.shuffled(random, Season.similar("ann")).subList(0, Draw.oneOf(random, 3, 7));
        Faults faults =
                Faults.sometimes(schedule, 350, Draw.shuffled(random, FAULTS).subList(0, 3));
        bench = new ShardBench(
                solution,
                schedule,
                random.chance(350),
                bounds,
                Latency.millis(1, 4),
                call -> isFailing ? faults.at(call) : Faults.NONE);
        secondBoard = bench.newBoard();
        bench.reader().whenDead(() -> secondBoard = bench.newBoard());
        bench.world()
                .onCall((call, outcome) -> (call.operation().startsWith("zadd ")
                                ? Situation.SHARD_WRITE
                                : call.operation().startsWith("zrem ") ? Situation.SHARD_REMOVAL : Situation.SHARD_READ)
                        .reached(outcome));
    }

    void run() {
        for (int step = 0; step < 24; step++) {
            if (schedule.includes("step", step)) {
                RandomStream random = schedule.stream("step", step);
                isFailing = true;
                move(random, Draw.shuffled(random, users).subList(0, 1 + random.nextInt(3)));
                isFailing = random.chance(200);
                read(random);
            }
        }
        isFailing = false;
        RandomStream random = schedule.stream("audit");
        move(random, List.copyOf(pending.keySet()));
        Require.that("answer", pending.isEmpty(), "A repeated move() failed, although no shard failed any longer.");
        bench.requireContent();
        bench.requireOrdinaryAnswers();
        if (random.chance(150)) {
            for (int i = 0; i < 300; i++) {
                bench.move("u" + i, totals.getLast() + random.nextInt(50));
            }
            bench.requireTop(280);
        }
    }

    private <R> Request<R> begin(RandomStream random, String what, Function<ShardedBoard, R> call) {
        return random.chance(500)
                ? bench.mover().begin(what, () -> call.apply(bench.board()))
                : bench.reader().begin(what, () -> call.apply(secondBoard));
    }

    private void finish(List<String> moving) {
        boolean hasEnded = bench.world()
                .runUntil(
                        () -> {
                            for (String user : moving) {
                                if (bench.totals().containsKey(user) && bench.copies(user) == 0) {
                                    throw Violation.of(
                                                    "gone",
                                                    "A user was on no shard at some moment during move().",
                                                    "A user must always be on at least one shard, but '" + user
                                                            + "' was on none.")
                                            .about(user);
                                }
                            }
                            return bench.mover().isIdle() && bench.reader().isIdle();
                        },
                        120_000);
        Require.that("answer", hasEnded, "Overlapping calls on a sharded board did not return.");
    }

    private void move(RandomStream random, List<String> moving) {
        for (String user : moving) {
            long old = bench.totals().getOrDefault(user, -1L);
            long total = pending.computeIfAbsent(user, _ -> Draw.from(random, totals));
            begin(random, "move(" + user + ", " + old + ", " + total + ")", board -> {
                board.move(user, old, total);
                return bench.totals().put(user, pending.remove(user));
            });
        }
        // This answer may miss a moving user, but it must not affect later answers.
        begin(random, "top(2)", board -> board.top(2));
        finish(moving);
    }

    private void read(RandomStream random) {
        Situation.USERS_IN_TWO_BANDS.reachedIf(
                pending.keySet().stream().filter(user -> bench.copies(user) > 1).count() > 1);
        List<Scored> stored = bench.shards().stream()
                .flatMap(shard -> shard.members("lb").stream())
                .toList();
        Map<Integer, Request<List<Ranked>>> tops = new TreeMap<>();
        Map<String, Request<Long>> ranks = new TreeMap<>();
        for (String user : Draw.shuffled(random, users).subList(0, 3)) {
            tops.computeIfAbsent(
                    1 + random.nextInt(users.size()), k -> begin(random, "top(" + k + ")", board -> board.top(k)));
            Long total = bench.totals().get(user);
            if (pending.isEmpty() && total != null) {
                ranks.put(user, begin(random, "rank(" + user + ", " + total + ")", board -> board.rank(user, total)));
            }
        }
        finish(List.of());
        tops.forEach((k, top) -> {
            if (top.isAnswered() || !isFailing) {
                requireTop(k, stored, Returned.list("top()", Ranked.class, top.result()));
            }
        });
        ranks.forEach((user, rank) -> {
            if (rank.isAnswered() || !isFailing) {
                Require.matches(
                        "rank",
                        "While other queries were running, rank() did not return 1 plus the number of higher totals.",
                        rank.what(),
                        bench.sorted().rank(user),
                        rank.result());
            }
        });
        if (pending.isEmpty()) {
            bench.requireContent();
        }
    }

    /** A user in two bands counts with the listed total, or with the lower one if the user is not listed. */
    private static void requireTop(int k, List<Scored> stored, List<Ranked> actual) {
        SortedList list = new SortedList();
        stored.reversed().forEach(one -> list.set(one.member(), (long) one.score()));
        actual.stream()
                .filter(one -> stored.contains(new Scored(one.userId(), (double) one.score())))
                .forEach(one -> list.set(one.userId(), one.score()));
        Require.matches(
                "top",
                "top() did not return the best k different users on the shards. After a failed move, a user can be in two bands.",
                "With " + stored + " on the shards, top(" + k + ")",
                list.range(0, k),
                actual);
    }
}
