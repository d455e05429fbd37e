package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Require;
import dev.assay.kit.port.Row;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.labs.leaderboard.SnapshotRow;
import dev.assay.labs.leaderboard.UserRow;
import dev.assay.labs.leaderboard.testbed.Arena.Frame;
import dev.assay.simulator.service.Server;
import java.util.List;

/** The rules for pushed snapshots. Each check takes a description of the situation, which begins its message. */
public final class Pushes {
    private Pushes() {}

    /** How long a change of the board may take until it is pushed. */
    public static long shownAfter(Arena arena) {
        return arena.config().throttleMillis() + 1_000 + 100;
    }

    /** How many milliseconds an appended event may take until it is pushed. */
    public static long pushedAfter(Arena arena) {
        return 3_000 + shownAfter(arena);
    }

    /** What holds for all pushes, whatever happened. */
    public static void requireOrderly(Arena arena, String when) {
        arena.namingFaults(() -> requireSequence(arena, when));
    }

    private static void requireSequence(Arena arena, String when) {
        Frame before = null;
        for (Frame frame : arena.frames()) {
            Require.that(
                    "version",
                    frame.snapshot().version() > 0,
                    "A snapshot was pushed with a version below 1.",
                    when + ", version " + frame.snapshot().version() + " was pushed; 0 is what clients have before"
                            + " the first push.");
            if (before != null) {
                Require.that(
                        "version",
                        frame.snapshot().version() > before.snapshot().version(),
                        frame.life() == before.life()
                                ? "A push did not have a higher version than the push before it."
                                : "After a restart, a push did not have a higher version than the last push before the"
                                        + " restart.",
                        when + ", version went from " + before.snapshot().version() + " to "
                                + frame.snapshot().version()
                                + (frame.life() == before.life() ? "." : " after a restart."));
            }
            if (before != null && frame.life() == before.life()) {
                long gap = frame.calledAt() - before.calledAt();
                Require.that(
                        "throttle",
                        gap >= arena.config().throttleMillis(),
                        "Two pushes were less than the throttle apart.",
                        when + ", two pushes were within " + gap + " ms.");
                boolean isSame = frame.snapshot()
                                .period()
                                .equals(before.snapshot().period())
                        && frame.snapshot().rows().equals(before.snapshot().rows());
                Require.that(
                        "repeated",
                        !isSame,
                        "The same rows of the same period were pushed twice in a row.",
                        when + ", the same rows were pushed twice in a row.");
            }
            before = frame;
        }
    }

    private static List<SnapshotRow> expectedRows(Arena arena, String period) {
        List<Ranked> board = Truth.of(arena).board(period);
        return board.subList(0, Math.min(arena.config().topK(), board.size())).stream()
                .map(one -> {
                    Row<UserRow> user = arena.store().committed(Schema.USERS, one.userId());
                    return new SnapshotRow(
                            one.rank(),
                            one.userId(),
                            user == null ? one.userId() : user.value().nickname(),
                            one.score());
                })
                .toList();
    }

    /** It is quiet: the last push has to be the truth, and what the service itself says is no older. */
    public static void requireTrue(Arena arena, String when) {
        arena.namingFaults(() -> requireLastPush(arena, when));
    }

    private static void requireLastPush(Arena arena, String when) {
        Require.that(
                "pushed",
                !arena.frames().isEmpty(),
                "Nothing had been pushed when the first push was overdue.",
                when + ", nothing has been pushed.");
        String period = Truth.month(arena.now());
        Snapshot last = arena.frames().getLast().snapshot();
        Require.equal(
                "period", "The period of the last push", when + ", the last push's period", period, last.period());
        List<SnapshotRow> expected = expectedRows(arena, period);
        if (!expected.equals(last.rows())) {
            Require.equal(
                    "stale",
                    "When every change had to be published, the list of rows in the last push",
                    when + ", the last push ("
                            + (arena.world().nowMillis()
                                    - arena.frames().getLast().calledAt()) + " ms old) and nothing after it: its rows",
                    expected,
                    last.rows());
        }
        requireCurrent(arena, when);
        Server<LeaderboardService> publisher = arena.servers().getFirst();
        if (publisher.isUp()) {
            Require.equal(
                    "current",
                    "When every change had to be published, the list of rows in current()",
                    when + ", the rows of current()",
                    expected,
                    Truth.ask(arena, publisher, "current", LeaderboardService::current)
                            .rows());
        }
        for (Server<LeaderboardService> server : arena.servers()) {
            Require.that(
                    "loops",
                    server.endedLoops().isEmpty(),
                    "publish() or consume() ended. Both must run forever, even when a port fails.",
                    when + ", publish() or consume() has ended. They run forever.");
        }
    }

    /** Requires that {@code current()} of the first instance is no older than its last push. */
    public static void requireCurrent(Arena arena, String when) {
        Server<LeaderboardService> server = arena.servers().getFirst();
        if (server.isUp()) {
            Snapshot current = Truth.ask(arena, server, "current", LeaderboardService::current);
            Require.that("current", current != null, "current() returned null.", when + ", current() is null.");
            int life = arena.lives() - 1;
            arena.frames().stream()
                    .filter(frame -> frame.life() == life)
                    .reduce((one, other) -> other)
                    .ifPresent(last -> Require.that(
                            "current",
                            current.version() >= last.snapshot().version(),
                            "current() returned an older version than the last push.",
                            when + ", current() has version " + current.version() + ", but version "
                                    + last.snapshot().version() + " was pushed before."));
        }
    }
}
