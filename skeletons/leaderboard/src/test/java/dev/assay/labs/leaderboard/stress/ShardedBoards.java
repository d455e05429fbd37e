package dev.assay.labs.leaderboard.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Returned;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.SortedSets;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.testbed.Misuse;
import dev.assay.labs.leaderboard.testbed.ShardBench;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Client;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Both sharded boards under random moves, with a concurrent reader and failing shards. */
@Part(id = Part.STRESS, title = "Stress")
final class ShardedBoards {
    private static final long MAX_TOTAL = 1L << 53;

    /** A valid name whose {@link String#hashCode} is {@link Integer#MIN_VALUE}. */
    private static final String LOWEST_HASH = "polygenelubricants";

    @Test
    @Check(id = "X7", title = "Random moves on bands and on hashed shards", schedules = 4)
    void moves(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("shards");
            long maxTotal = Draw.oneOf(random, 12L, 1_000L, MAX_TOTAL);
            List<Long> bounds = LongStream.concat(
                            LongStream.of(0),
                            LongStream.generate(() -> random.nextLong(1, maxTotal))
                                    .limit(random.nextInt(6)))
                    .distinct()
                    .sorted()
                    .boxed()
                    .toList();
            FaultSwarm swarm = new FaultSwarm(schedule);
            for (int shard = 0; shard < bounds.size(); shard++) {
                swarm.on(
                        "shard " + shard,
                        400,
                        List.of(
                                new Fault.Refused(),
                                new Fault.LostRequest(),
                                new Fault.LostReply(),
                                new Fault.CrashBefore(),
                                new Fault.CrashAfter(),
                                new Fault.Pause(30)));
            }
            boolean isHashed = random.chance(500);
            ShardBench bench = new ShardBench(solution, schedule, isHashed, bounds, Latency.millis(1, 4), swarm);
            bench.ask("invalid arguments", 0, Misuse::ofBoard);
            requireBoundsChecked(solution, bench, bounds, random);
            List<String> users = new ArrayList<>(Libraries.names(random, Draw.oneOf(random, 4, 20)));
            users.add(LOWEST_HASH);
            for (int step = 0; step < 40; step++) {
                if (schedule.choose(8, "move", step) == 0) {
                    continue;
                }
                RandomStream own = schedule.stream("move", step);
                String user = Draw.from(own, users);
                long total = own.chance(400)
                        ? Math.max(0, Draw.from(own, bounds) - own.nextInt(2))
                        : Draw.oneOf(own, 0L, maxTotal, own.nextLong(0, maxTotal), own.nextLong(0, maxTotal));
                if (own.chance(500)) {
                    bench.move(user, total);
                } else {
                    swarm.start();
                    moveDespiteFaults(bench, user, total, 1 + own.nextInt(users.size()));
                    bench.world().runFor(swarm.stop());
                }
                bench.requireContent();
                bench.requireTop(own.nextInt(7));
            }
            bench.requireAnswers();
            if (schedule.includes("largest k")) {
                bench.requireTop(Integer.MAX_VALUE);
            }
            if (!isHashed && !bench.totals().isEmpty()) {
                bench.requireNobodyBehindGhost();
            }
        });
    }

    @Test
    @Check(id = "X18", title = "Two processes move and read users while other moves are unfinished", schedules = 4)
    void interrupted(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new InterruptedMoves(solution, schedule).run());
    }

    private static void requireBoundsChecked(
            LeaderboardSolution solution, ShardBench bench, List<Long> bounds, RandomStream random) {
        List<SortedSets> shards = List.copyOf(bench.shards());
        List<Long> invalid = new ArrayList<>(bounds);
        int index = random.nextInt(bounds.size());
        switch (random.nextInt(3)) {
            case 0 -> invalid.remove(index);
            case 1 -> invalid.add(MAX_TOTAL);
            default -> invalid.set(index, index == 0 ? -1 : bounds.get(index - 1) - random.nextInt(2));
        }
        Require.refused(
                "bands() with invalid bounds",
                shards.size() + " shards with the bounds " + invalid,
                IllegalArgumentException.class,
                () -> solution.bands(shards, invalid));
        Require.refused(
                "bands() without shards", IllegalArgumentException.class, () -> solution.bands(List.of(), List.of()));
        Require.refused("hashed() without shards", IllegalArgumentException.class, () -> solution.hashed(List.of()));
    }

    /** Repeats a move until it succeeds while another process reads, and then asks that process for the result. */
    private static void moveDespiteFaults(ShardBench bench, String user, long total, int k) {
        long old = bench.totals().getOrDefault(user, -1L);
        String call = "move(" + user + ", " + old + ", " + total + ")";
        Client client = new Client(bench.world(), 1_000, 5);
        Client.Conversation<Boolean> move = client.ask(() -> bench.mover().begin(call, () -> {
            bench.board().move(user, old, total);
            return true;
        }));
        List<Request<List<Ranked>>> reads = new ArrayList<>();
        for (int millis = 0; millis < 60_000 && move.answer().isEmpty(); millis++) {
            if (millis < 12 && millis % 4 == 0) {
                reads.add(bench.reader()
                        .begin("top(" + k + ")", () -> bench.newBoard().top(k)));
            }
            bench.world().runFor(1);
            if (old >= 0 && bench.copies(user) == 0) {
                throw Violation.of(
                                "gone",
                                "A user was on no shard at some moment during move().",
                                "A user must always be on at least one shard, but '" + user + "' was on none during "
                                        + call + ".")
                        .about(user);
            }
        }
        Require.that(
                "answer",
                move.answer().isPresent(),
                "A move that was repeated after failures never succeeded.",
                call + " never succeeded, although it was retried after each failure.");
        bench.totals().put(user, total);
        Request<List<Ranked>> top =
                bench.reader().begin("top(" + k + ")", () -> bench.newBoard().top(k));
        Request<Long> rank = bench.reader()
                .begin("rank(" + user + ")", () -> bench.newBoard().rank(user, total));
        bench.world().runUntil(bench.reader()::isIdle, 60_000);
        for (Request<List<Ranked>> read : reads) {
            List<Ranked> listed = read.isAnswered() ? Returned.list("top()", Ranked.class, read.result()) : List.of();
            Require.that(
                    "twice",
                    listed.stream().map(Ranked::userId).distinct().count() == listed.size(),
                    "top() listed a user twice while that user was being moved.",
                    "During " + call + ", " + read.what() + " must list each user only once, but was " + listed + ".");
        }
        if (top.isAnswered()) {
            Require.matches(
                    "top",
                    "After a move, top() did not return the k highest totals in order, with their ranks.",
                    "After " + call + ", " + top.what(),
                    bench.sorted().range(0, k),
                    top.result());
        }
        if (rank.isAnswered()) {
            Require.matches(
                    "rank",
                    "After a move, rank() did not return 1 plus the number of higher totals.",
                    "After " + call + ", " + rank.what(),
                    bench.sorted().rank(user),
                    rank.result());
        }
    }
}
