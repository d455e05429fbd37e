package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** For {@code assay explore}: one instance that counts the wins of two players. */
public final class Plays implements Playground<LeaderboardSolution> {
    private static final long DAY_MILLIS = 86_400_000;

    @Override
    public void open(LeaderboardSolution solution, Schedule schedule, ClientMoves clients) {
        World world = new World(
                World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 5)));
        Arena arena = new Arena(solution, solution, world, schedule, LeaderboardConfig.standard(), Arena.MID_JANUARY);
        arena.counting("a");
        world.runFor(200);
        List<ScoreEvent> wins = new ArrayList<>();
        for (String user : List.of("ann", "bob")) {
            clients.request(user + " wins", () -> {
                wins.add(new ScoreEvent("e" + wins.size(), user, 1, arena.now()));
                arena.append(wins.getLast());
            });
        }
        clients.request("the last win comes again", () -> !wins.isEmpty(), () -> arena.append(wins.getLast()));
        clients.request("an invalid event comes", () -> arena.win("invalid", "ann", 0));
        clients.request("bob wins in the month before", () -> {
            wins.add(new ScoreEvent("e" + wins.size(), "bob", 1, arena.now() - 30 * DAY_MILLIS));
            arena.append(wins.getLast());
        });
        clients.check("every win counts once", () -> {
            world.runFor(30_000);
            Truth.of(arena).requireAtRest(arena, "30 s after the last fault");
        });
    }

    @Override
    public Map<String, String> labels() {
        return Map.of("a", "leaderboard service", "the last win comes again", "the last win is logged again");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("twice", "A win is in the log twice", """
                        # Ann wins a point.
                        ask ann wins
                        # The instance stores the win, and counts it.
                        run 200
                        # The game server got no reply, and appends the same event again.
                        ask the last win comes again
                        # How does the instance know that it has seen it?
                        run 200
                        # The event was read twice, and Ann has one point.
                        check every win counts once
                        """),
                new PreparedPlay("dies-counting", "The process crashes between the store and its board", """
                        # Ann wins a point.
                        ask ann wins
                        # The instance has read the event, and is about to call the store.
                        until a store
                        # It crashes, and the board in its memory is gone.
                        die-after a store
                        # The next process builds the board again.
                        check every win counts once
                        """));
    }
}
