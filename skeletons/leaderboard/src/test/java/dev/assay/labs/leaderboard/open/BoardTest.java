package dev.assay.labs.leaderboard.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Server;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Tests for the tasks of step C that fill an instance's board: from the log, and from the stored rows. */
@Part(id = "P", title = "Public tests")
final class BoardTest {
    @Test
    @Check(id = "P26", title = "Counting: three events reach the board")
    void fromTheLog(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = CountingTest.arena(solution, schedule, Faults.none(), LeaderboardConfig.standard());
            Server<LeaderboardService> server = arena.counting("a");
            arena.world().runFor(1_000);
            arena.win("e1", "ann", 3);
            arena.win("e2", "bob", 4);
            arena.win("e3", "ann", 2);
            arena.world().runFor(3_000);
            Require.equal(
                    "board",
                    "3 s after ann won 3 and 2 points and bob won 4, top()",
                    List.of(new Ranked("ann", 5, 1), new Ranked("bob", 4, 2)),
                    Truth.ask(arena, server, "top", service -> service.top("2026-01", 10)));
            Require.equal(
                    "rank",
                    "rank() for bob, who is behind ann,",
                    2L,
                    Truth.ask(arena, server, "rank", service -> service.rank("2026-01", "bob")));
        });
    }

    @Test
    @Check(
            id = "P27",
            title = "Counting: a restart does not read the whole log again",
            hint = "Store each partition's position with its rows, and load both in start().",
            hintFor = "positions")
    void fromTheRows(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = CountingTest.arena(solution, schedule, Faults.none(), LeaderboardConfig.standard());
            Server<LeaderboardService> server = arena.counting("a").restartAfter(() -> 500);
            for (int i = 0; i < 320; i++) {
                arena.win("e" + i, "u" + (i % 4), 1);
            }
            arena.world().runFor(10_000);
            int before = arena.entriesRead();
            server.crash();
            arena.world().runFor(5_500);
            Truth.of(arena).requireAtRest(arena, "5 s after a restart");
            int reread = arena.entriesRead() - before;
            Require.that(
                    "positions",
                    reread <= 300,
                    "After a restart, more than 300 entries of the log were read again.",
                    "After a restart, 300 entries of the log may be read again, but " + reread + " were.");
        });
    }
}
