package dev.assay.labs.leaderboard.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.SnapshotRow;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Pushes;
import dev.assay.labs.leaderboard.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Disturbance;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Publishing when changes are barely visible, when they coincide with faults, and over a long time. */
@Part(id = Part.STRESS, title = "Stress")
final class Publishers {
    @Test
    @Check(id = "X15", title = "One small change at a time is pushed", schedules = 2)
    void smallChanges(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("settings");
            LeaderboardConfig config = new LeaderboardConfig(
                    Draw.oneOf(random, 1, 2, 4), Draw.oneOf(random, 200, 700, 6_000), Draw.oneOf(random, 300, 4_000));
            Audience audience = new Audience(
                    solution,
                    new World(Season.setup(solution, schedule, Faults.none())),
                    schedule,
                    config,
                    Season.DAY_MILLIS);
            audience.win("ann", 2, audience.arena.now());
            audience.win("no-nickname", 1, audience.arena.now());
            audience.requirePushed(Pushes.pushedAfter(audience.arena), "After the start");
            for (int step = 1; step <= 12; step++) {
                if (schedule.includes("change", step)) {
                    change(audience, schedule.stream("change", step), step);
                }
            }
        });
    }

    @Test
    @Check(
            id = "X19",
            title = "The leader's nickname comes after a full page of other users",
            hint = "Read the nicknames of the top users with get(), or continue the scan until a page is not full.",
            hintFor = {"nickname", "stale", "snapshot"})
    void manyUsers(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = new World(Season.setup(solution, schedule, Faults.none()));
            Audience audience =
                    new Audience(solution, world, schedule, new LeaderboardConfig(2, 500, 500), Season.DAY_MILLIS);
            audience.win("ann", 1, audience.arena.now());
            audience.requirePushed(Pushes.pushedAfter(audience.arena), "After the start");
            for (int i = audience.arena.store().maxScanLimit(10_000); i > 0; i--) {
                audience.rename("u" + i, "Player");
            }
            audience.rename("zoe", "Champion");
            audience.win("zoe", 2, audience.arena.now());
            audience.requirePushed(
                    audience.renameMillis() + Pushes.pushedAfter(audience.arena), "After the last of many users won");
        });
    }

    private static void change(Audience audience, RandomStream random, int step) {
        Arena arena = audience.arena;
        List<SnapshotRow> rows = arena.frames().getLast().snapshot().rows();
        String user = Draw.from(random, rows).userId();
        long start = Season.NEW_YEAR - Season.DAY_MILLIS;
        int kind = random.nextInt(7);
        switch (kind) {
            case 0, 1 ->
                audience.rename(
                        user, Draw.oneOf(random, "Player", "PlayfS", "player")); // one hash code, or one spelling
            case 2 -> {
                audience.rename(rows.getFirst().userId(), rows.getLast().nickname());
                audience.rename(rows.getLast().userId(), rows.getFirst().nickname());
            }
            case 3, 4 -> {
                // A namesake has reached the last row's score earlier, or at the same time.
                audience.rename("u" + step, rows.getLast().nickname());
                audience.win("u" + step, rows.getLast().score(), start - Draw.oneOf(random, 0, step, step));
            }
            default -> {
                String winner = Draw.oneOf(random, user, "ann", "bob");
                audience.win(winner, 1, start);
                audience.win(winner, 1, Draw.oneOf(random, start, Season.NEW_YEAR, start - 40 * Season.DAY_MILLIS));
            }
        }
        audience.requirePushed(
                kind < 3 ? audience.renameMillis() : Math.max(audience.renameMillis(), Pushes.pushedAfter(arena)),
                kind < 3 ? "After a nickname changed" : "After a win");
        List<SnapshotRow> after = arena.frames().getLast().snapshot().rows();
        Situation.ONLY_USER_CHANGES.reachedIf(
                !rows.equals(after) && withoutIds(rows).equals(withoutIds(after)));
    }

    private static List<SnapshotRow> withoutIds(List<SnapshotRow> rows) {
        return rows.stream()
                .map(row -> new SnapshotRow(row.rank(), "", row.nickname(), row.score()))
                .toList();
    }

    @Test
    @Check(id = "X16", title = "A call of the publisher fails or is overtaken by a win, and then another one fails")
    void pairs(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Audience[] audience = new Audience[1];
            // A silently dropped push cannot be noticed, so pushes are only refused.
            Predicate<PortCall> calls = call -> !call.port().equals("log")
                    && audience[0].arena.world().nowMillis() < 3_000
                    && (call.port().equals("push")
                            || Season.commits(call)
                            || call.operation().contains(" users "));
            String[] port = {""};
            Disturbance any = new Disturbance(
                    call -> {
                        port[0] = call.port();
                        return calls.test(call);
                    },
                    world -> List.of(
                            new Fault.Refused(),
                            new Fault.CrashAfter(),
                            port[0].equals("push") ? new Fault.CrashBefore() : new Fault.LostRequest(),
                            port[0].equals("push") ? new Fault.Pause(1_500) : new Fault.LostReply(),
                            new Fault.PauseFor(() -> overtake(audience[0]), 1_500)));
            new Explorer(Season.setup(solution, schedule, Faults.none())).everyPair(20, any, any, world -> {
                RandomStream random = schedule.stream("settings");
                audience[0] = new Audience(
                        solution,
                        world,
                        schedule,
                        new LeaderboardConfig(2, 500, Draw.oneOf(random, 1_500, 60_000)),
                        Draw.oneOf(random, 1_000L, 1_400L, Season.DAY_MILLIS));
                audience[0].win("ann", 3, Season.NEW_YEAR - 1);
                audience[0].win("bob", 2, Season.NEW_YEAR - random.nextInt(2));
                audience[0].requirePushed(3_000 + Season.RECOVERY_MILLIS, "After the faults");
                audience[0].requireTakeover();
            });
        });
    }

    private static Request<?> overtake(Audience audience) {
        Instance game = audience.arena
                .world()
                .instance("game" + audience.arena.world().injectedFaults().size());
        return game.begin("eve wins", () -> {
            Situation.WIN_DURING_CALL.reached();
            audience.win("eve", 5, audience.arena.now());
            game.time().sleep(1_200);
            return true;
        });
    }

    @Test
    @Check(id = "X17", title = "Publishing resumes after long outages, and moves to a running instance")
    void longRuns(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("outages");
            Outage outage = new Outage();
            World world = new World(Season.setup(solution, schedule, outage));
            Audience audience = new Audience(
                    solution,
                    world,
                    schedule,
                    new LeaderboardConfig(3, 100, 2_000),
                    Draw.oneOf(random, 4_000L, Season.DAY_MILLIS));
            Arena arena = audience.arena;
            world.runFor(1_500);
            for (String kind : Draw.shuffled(random, List.of("pushes", "nickname reads", "commits"))) {
                if (!schedule.includes(kind)) {
                    continue;
                }
                audience.win("ann", 1, arena.now());
                world.runFor(20);
                world.after(1_000, () -> audience.win("bob", 1, arena.now()));
                Predicate<PortCall> calls = Season::commits;
                // A publisher may hold its rows while it waits for a version, so no nickname expires during that
                // outage.
                if (!kind.equals("commits")) {
                    world.after(1_000, () -> audience.rename("ann", "Ann " + world.nowMillis()));
                    calls = call -> kind.equals("pushes")
                            ? call.port().equals("push")
                            : call.operation().contains(" users ");
                }
                Situation.PUBLISHING_OUTAGE.reachedIf(outage.run(world, calls, new Fault.Refused()));
                audience.requirePushed(5_000 + Pushes.shownAfter(arena), "After a long run of refused " + kind);
            }
            for (int wins = schedule.includes("streak") ? Draw.oneOf(random, 20, 140, 1_050) : 0; wins > 0; wins--) {
                audience.win("ann", 1, arena.now());
                world.runFor(120);
            }
            audience.requirePushed(Pushes.pushedAfter(arena), "After many wins");
            audience.requireStandbyTakeover();
        });
    }
}
