package dev.assay.labs.leaderboard.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.labs.leaderboard.UserRow;
import dev.assay.labs.leaderboard.testbed.AfterOutages;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Pushes;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Server;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Examples of the rules for pushes. {@link Pushes} checks versions, the throttle, the last push and current(). */
@Part(id = "P", title = "Public tests")
final class PublishingTest {
    /** Two rows, a throttle of 700 ms, and nicknames that may be cached for 2 s. */
    private static final LeaderboardConfig CONFIG = new LeaderboardConfig(2, 700, 2_000);

    private static void requirePushed(Arena arena, long millis, String after) {
        arena.world().runFor(millis);
        Pushes.requireOrderly(arena, "In the " + millis + " ms after " + after);
        Pushes.requireTrue(arena, millis + " ms after " + after);
    }

    @Test
    @Check(id = "P19", title = "Publishing: the first push, a change right after a push, and a new nickname")
    void changes(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = CountingTest.arena(solution, schedule, Faults.none(), CONFIG);
            Server<LeaderboardService> server = arena.publishing("a");
            arena.world().runUntil(server::isUp, 5_000);
            requirePushed(arena, Pushes.shownAfter(arena), "the start");
            int pushes = arena.frames().size();
            arena.win("e1", "ann", 5);
            arena.world().runUntil(() -> arena.frames().size() > pushes, Pushes.pushedAfter(arena));
            Pushes.requireCurrent(arena, "At the moment when a push reached the clients");
            arena.win("e2", "bob", 3);
            arena.win("e3", "cid", 1);
            requirePushed(arena, Pushes.pushedAfter(arena), "two wins that came right after a push, with topK 2");
            arena.store().seed(Schema.USERS, "ann", new UserRow("Annie"));
            requirePushed(arena, CONFIG.nicknameTtlMillis() + Pushes.shownAfter(arena), "ann got a new nickname");
            if (schedule.includes("deadline")) {
                int before = arena.frames().size();
                arena.win("e4", "cid", 10);
                arena.world().runUntil(() -> arena.frames().size() > before, Pushes.pushedAfter(arena));
                arena.win("e5", "dan", 20);
                for (int i = 0;
                        i < 150 && Truth.ask(arena, server, "rank", service -> service.rank("2026-01", "dan")) != 1;
                        i++) {
                    arena.world().runFor(20);
                }
                requirePushed(arena, Pushes.shownAfter(arena), "a win that followed a push had reached the board");
            }
        });
    }

    @Test
    @Check(id = "P20", title = "Publishing: refused pushes, and a restart")
    void failures(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            boolean[] isRefusing = {false};
            Faults faults = call -> isRefusing[0] && call.port().equals("push") ? new Fault.Refused() : Faults.NONE;
            Arena arena = CountingTest.arena(solution, schedule, faults, CONFIG);
            Server<LeaderboardService> server = arena.publishing("a").restartAfter(() -> 500);
            arena.world().runFor(2_000);
            isRefusing[0] = true;
            arena.win("e1", "ann", 5);
            arena.world().runFor(2_000);
            isRefusing[0] = false;
            requirePushed(
                    arena, 2_000 + Pushes.pushedAfter(arena), "an outage of the push service, during which ann won");
            int pushes = arena.frames().size();
            server.crash();
            arena.world().runFor(500 + Pushes.pushedAfter(arena));
            Require.that(
                    "first push",
                    arena.frames().size() > pushes,
                    "publish() must push once after every start, even if nothing has changed, but it pushed nothing after a restart.");
            Pushes.requireOrderly(arena, "In a run with one crash");
            Pushes.requireTrue(arena, "After a restart");
        });
    }

    @Test
    @Check(id = "P21", title = "Publishing: current() before the first push")
    void beforeFirstPush(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = CountingTest.arena(solution, schedule, Faults.none(), CONFIG);
            Server<LeaderboardService> server = arena.counting("a");
            arena.world().runFor(1_000);
            Require.equal(
                    "current",
                    "current() on an instance that does not run publish()",
                    new Snapshot(0, "2026-01", List.of()),
                    Truth.ask(arena, server, "current", LeaderboardService::current));
        });
    }

    @Test
    @Check(id = "P30", title = "Publishing: as good as new after many outages")
    void recovery(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.publishing(solution, solution, schedule));
    }
}
