package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Require;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.ShardedBoard;
import java.util.Set;

/** Calls with invalid arguments, which must be refused. Each method returns true, so that it can be a request. */
public final class Misuse {
    private static final String JANUARY = "2026-01";

    private Misuse() {}

    /** Requires that every query refuses null and negative numbers. */
    public static boolean ofService(LeaderboardService service) {
        Require.refused("top() with a null period", IllegalArgumentException.class, () -> service.top(null, 1));
        Require.refused("top(-1)", IllegalArgumentException.class, () -> service.top(JANUARY, -1));
        Require.refused("rank() with a null period", IllegalArgumentException.class, () -> service.rank(null, "u1"));
        Require.refused("rank() with a null user", IllegalArgumentException.class, () -> service.rank(JANUARY, null));
        Require.refused(
                "around() with a null period", IllegalArgumentException.class, () -> service.around(null, "u1", 1, 1));
        Require.refused(
                "around() with a null user", IllegalArgumentException.class, () -> service.around(JANUARY, null, 1, 1));
        Require.refused(
                "around() with -1 above", IllegalArgumentException.class, () -> service.around(JANUARY, "u1", -1, 1));
        Require.refused(
                "around() with -1 below", IllegalArgumentException.class, () -> service.around(JANUARY, "u1", 1, -1));
        Require.refused(
                "friends() with a null period",
                IllegalArgumentException.class,
                () -> service.friends(null, Set.of(), 1));
        Require.refused(
                "friends() with a null set", IllegalArgumentException.class, () -> service.friends(JANUARY, null, 1));
        Require.refused(
                "friends() with -1", IllegalArgumentException.class, () -> service.friends(JANUARY, Set.of("u1"), -1));
        return true;
    }

    /** Requires that a board refuses invalid names and numbers. */
    public static boolean ofBoard(ShardedBoard board) {
        for (String name : new String[] {null, "", "a b", "x".repeat(65)}) {
            Require.refused(
                    "move() with an invalid name",
                    "move() of '" + name + "'",
                    IllegalArgumentException.class,
                    () -> board.move(name, -1, 1));
            Require.refused(
                    "rank() with an invalid name",
                    "rank() of '" + name + "'",
                    IllegalArgumentException.class,
                    () -> board.rank(name, 1));
        }
        long tooMuch = (1L << 53) + 1;
        Require.refused("move() from -2", IllegalArgumentException.class, () -> board.move("u", -2, 1));
        Require.refused("move() from 2^53 + 1", IllegalArgumentException.class, () -> board.move("u", tooMuch, 1));
        Require.refused("move() to -1", IllegalArgumentException.class, () -> board.move("u", 1, -1));
        Require.refused("move() to 2^53 + 1", IllegalArgumentException.class, () -> board.move("u", 1, tooMuch));
        Require.refused("rank() with -1", IllegalArgumentException.class, () -> board.rank("u", -1));
        Require.refused("rank() with 2^53 + 1", IllegalArgumentException.class, () -> board.rank("u", tooMuch));
        Require.refused("top(-1)", IllegalArgumentException.class, () -> board.top(-1));
        return true;
    }
}
