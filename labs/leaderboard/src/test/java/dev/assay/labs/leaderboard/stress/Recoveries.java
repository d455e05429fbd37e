package dev.assay.labs.leaderboard.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.testbed.Situation;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Counting when faults coincide or last long, and when the history is long. */
@Part(id = Part.STRESS, title = "Stress")
final class Recoveries {
    @Test
    @Check(id = "X9", title = "Short histories with many faults", schedules = 8)
    void shortHistories(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("history");
            // A restart repairs a wrong board, and a rival repairs missing rows, so many histories have neither.
            List<Fault> kinds = Draw.shuffled(random, Season.STORE_FAULTS).subList(0, 2);
            Faults commits =
                    Faults.sometimes(schedule, 500, random.chance(100) ? List.of(new Fault.LateEffect(1_700)) : kinds);
            Faults statements = Faults.sometimes(schedule, Draw.oneOf(random, 0, 100, 200), kinds);
            Faults reads = Faults.sometimes(schedule, Draw.oneOf(random, 0, 0, 150), kinds);
            Set<String> failing = new HashSet<>(Draw.oneOf(random, List.of("a"), List.of("a", "b")));
            World world = new World(Games.setup(
                    solution,
                    schedule,
                    call -> !failing.contains(call.instance())
                            ? Faults.NONE
                            : (call.port().equals("log") ? reads : Season.commits(call) ? commits : statements)
                                    .at(call)));
            Season season = new Season(solution, world, schedule);
            season.boot(1 + random.nextInt(2));
            int crashStep = random.nextInt(30);
            for (int step = 0; step < 14; step++) {
                RandomStream own = schedule.stream("event", step);
                if (schedule.includes("event", step)) {
                    season.any(own);
                }
                if (step == crashStep) {
                    season.arena.servers().getFirst().crash();
                }
                world.runFor(Draw.oneOf(own, 0, 10, 150, 1_200));
            }
            failing.clear();
            // A read whose reply is lost first waits for an entry, and then for its timeout.
            long lostReadMillis = 2 * Math.min(season.arena.maxReadWaitMillis(), Season.DAY_MILLIS);
            season.requireCounted(Season.RECOVERY_MILLIS + lostReadMillis, "the last fault");
            season.audit(random);
        });
    }

    @Test
    @Check(id = "X10", title = "A commit times out, and the recovery fails too")
    void pairs(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean[] isFailing = {false};
            Predicate<PortCall> calls = call ->
                    isFailing[0] && call.instance().equals("a") && call.port().equals("store");
            new Explorer(Season.setup(solution, schedule, Faults.none()))
                    .everyPair(
                            16,
                            Disturbance.of(
                                    calls.and(Season::commits),
                                    List.of(new Fault.LostRequest(), new Fault.LostReply())),
                            Disturbance.of(calls, Season.STORE_FAULTS),
                            world -> {
                                RandomStream random = schedule.stream("events");
                                Season season = new Season(solution, world, schedule);
                                season.boot(1 + random.nextInt(2));
                                isFailing[0] = true;
                                for (int i = 0; i < 2; i++) {
                                    season.win(random, "e" + i, "ann");
                                    world.runFor(900);
                                }
                                isFailing[0] = false;
                                season.requireCounted(Season.RECOVERY_MILLIS, "the last fault");
                            });
        });
    }

    @Test
    @Check(id = "X11", title = "A backlog builds up during a long outage", schedules = 2)
    void outage(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("outage");
            Outage outage = new Outage();
            World world = new World(Season.setup(solution, schedule, outage));
            Season season = new Season(solution, world, schedule);
            season.boot(Draw.oneOf(random, 1, 1, 2));
            world.runFor(500);
            String user = season.users.getFirst();
            String read = "read game_score/" + Schema.GAME_SCORE.partitionOf(user);
            for (String kind : Draw.shuffled(random, List.of("log reads", "commits", "store calls"))) {
                if (!schedule.includes(kind)) {
                    continue;
                }
                for (int i = kind.equals("commits") ? 2 : Draw.oneOf(random, 2, 2, 130); i > 0; i--) {
                    world.after(5L * i, () -> season.win(random, "w" + season.sent.size(), user));
                }
                if (random.chance(200)) {
                    season.arena.servers().getFirst().crash();
                }
                Predicate<PortCall> calls = switch (kind) {
                    case "log reads" -> call -> call.operation().startsWith(read);
                    case "commits" -> Season::commits;
                    default -> call -> call.port().equals("store");
                };
                Fault fault = Season.STORE_FAULTS.get(kind.equals("commits") ? random.nextInt(3) : 0);
                Situation.COUNTING_OUTAGE.reachedIf(
                        outage.run(world, calls.and(call -> call.instance().equals("a")), fault));
                // The contract's 5 s, a timeout or a repeated start, and time for the backlog.
                world.runFor(7_500);
                Truth.of(season.arena).requireCaughtUp(season.arena, "7500 ms after a long run of failed " + kind);
            }
        });
    }

    @Test
    @Check(id = "X12", title = "A rebuild of several pages is disturbed while another instance writes")
    void rebuilds(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("rebuilds");
            Faults[] faults = {Faults.none()};
            World world = new World(Season.setup(solution, schedule, call -> faults[0].at(call)));
            Season season = new Season(solution, world, schedule);
            load(season, random, 1_000, 12);
            season.arena.counting("b");
            world.runFor(1_000);
            for (Fault fault : List.of(new Fault.Pause(600), new Fault.Refused(), new Fault.LostReply())) {
                int page = Draw.oneOf(random, 0, 1, 1, 1);
                faults[0] = Faults.streak(
                        call -> call.instance().equals("a") && call.operation().contains("scan user_score"),
                        scan -> scan == page,
                        fault);
                season.arena.servers().getFirst().crash();
                for (int i = 0; i < 12; i++) {
                    // These ids sort before and after the rows that have been read.
                    season.win(random, Draw.oneOf(random, "!", "~") + season.sent.size(), "u" + random.nextInt(12));
                    world.runFor(100);
                }
                season.requireCounted(Season.RECOVERY_MILLIS, "a restart with a disturbed scan");
            }
        });
    }

    @Test
    @Check(id = "X13", title = "Copies arrive 12,000 events after their originals")
    void longHistory(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("history");
            Season season = new Season(solution, new World(Season.setup(solution, schedule, Faults.none())), schedule);
            if (schedule.includes("batches without news")) {
                for (int i = 0; i < 1_100; i++) {
                    season.arena.win("invalid" + i, "u0", 0);
                }
                season.win(random, "repeated", "u1");
                for (int i = 0; i < 210; i++) {
                    season.arena.append(season.sent.getLast());
                }
            }
            load(season, random, schedule.includes("long") ? 12_000 : 20, 300);
            season.audit(random);
        });
    }

    /** Has one instance count a backlog, mostly in one partition. Nearly every id is a prefix of the next one. */
    private static void load(Season season, RandomStream random, int events, int users) {
        for (int i = 0; i < events; i++) {
            season.win(random, (i / 23) + "!".repeat(i % 23), "u" + (random.chance(900) ? 0 : random.nextInt(users)));
        }
        season.boot(1);
        season.arena
                .world()
                .runUntil(() -> season.arena.storedEvents() >= season.sent.size(), 60L * Math.max(events, 2_000));
        season.arena.world().runFor(3_000);
    }
}
