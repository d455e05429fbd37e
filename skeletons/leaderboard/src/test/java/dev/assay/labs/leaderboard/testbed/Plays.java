package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Expect;
import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** For {@code assay explore}: one instance that counts the wins of two players. */
public final class Plays implements Playground<LeaderboardSolution> {
    @Override
    public void open(LeaderboardSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        Arena arena = new Arena(solution, solution, world, schedule, LeaderboardConfig.standard(), Arena.MID_JANUARY);
        Server<LeaderboardService> server = arena.counting("a");
        world.runFor(200);
        List<ScoreEvent> wins = new ArrayList<>();
        for (String user : List.of("ann", "bob")) {
            clients.request(user + " wins", () -> {
                wins.add(new ScoreEvent("e" + wins.size(), user, 1, arena.now()));
                arena.append(wins.getLast());
            });
        }
        clients.request("the last win comes again", () -> !wins.isEmpty(), () -> arena.append(wins.getLast()));
        clients.check("every win counts once", () -> {
            world.runFor(30_000);
            Request<List<Ranked>> top = server.request("top ten", service -> service.top("2026-01", 10));
            world.runFor(0);
            Map<String, Long> expected = new TreeMap<>();
            wins.forEach(win -> expected.merge(win.userId(), 1L, Long::sum));
            Map<String, Long> board = new TreeMap<>();
            top.result().forEach(ranked -> board.put(ranked.userId(), ranked.score()));
            Expect.equal("board", "The board", expected, board);
        });
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("twice", "A win is in the log twice", """
                        # Ann wins a point.
                        ask ann wins
                        # The instance stores the win, and counts it.
                        run 200
                        # The game server had no answer, and appends the same event again.
                        ask the last win comes again
                        # How does the instance know that it has seen it?
                        run 200
                        check every win counts once
                        """),
                new PreparedPlay("dies-counting", "The process dies between the store and its board", """
                        # Ann wins a point.
                        ask ann wins
                        # The instance has read the event, and turns to the store.
                        until a store
                        # It dies, and the board in its memory is gone.
                        die-after a store
                        # The next process builds the board again.
                        check every win counts once
                        """));
    }
}
