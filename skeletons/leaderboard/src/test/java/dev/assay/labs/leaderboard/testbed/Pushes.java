package dev.assay.labs.leaderboard.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.Row;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.labs.leaderboard.SnapshotRow;
import dev.assay.labs.leaderboard.UserRow;
import dev.assay.labs.leaderboard.testbed.Arena.Frame;
import dev.assay.simulator.Violation;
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
                    frame.snapshot().version() > 0 || !Conventions.areEnforced(),
                    "publish() pushed a snapshot with a version below 1.",
                    when + ", publish() pushed version " + frame.snapshot().version()
                            + ". Versions must be at least 1.");
            if (before != null
                    && frame.snapshot().version() <= before.snapshot().version()) {
                boolean isRestarted = frame.life() != before.life();
                throw Violation.of(
                                "version",
                                isRestarted
                                        ? "After a restart, publish() pushed a version that was not higher than the last one before it."
                                        : "publish() pushed a version that was not higher than the one before it.",
                                when + ", publish() pushed version "
                                        + frame.snapshot().version() + " after version "
                                        + before.snapshot().version() + (isRestarted ? " and a restart" : "")
                                        + ". Each version must be higher than all earlier ones.")
                        .withHint(
                                "Push a version only after the store has confirmed that it is saved. It must not depend on a clock, or on memory that a restart loses.");
            }
            if (before != null && frame.life() == before.life()) {
                long gap = frame.calledAt() - before.calledAt();
                long throttle = arena.config().throttleMillis();
                Require.that(
                        "throttle",
                        !Conventions.fallsBelow(gap, throttle, arena.chargesCosts() ? throttle * 3 / 4 : 0),
                        "publish() pushed twice within less than config().throttleMillis().",
                        when + ", publish() pushed twice within " + gap
                                + " ms. Pushes must be at least the throttle of "
                                + arena.config().throttleMillis() + " ms apart.");
                boolean isSame = frame.snapshot()
                                .period()
                                .equals(before.snapshot().period())
                        && frame.snapshot().rows().equals(before.snapshot().rows());
                Require.that(
                        "repeated",
                        !isSame || (!arena.chargesCosts() && !Conventions.areEnforced()),
                        "publish() pushed the same rows of the same period twice in a row.",
                        when + ", publish() pushed the same rows as versions "
                                + before.snapshot().version() + " and "
                                + frame.snapshot().version() + ". It must push only when they change.");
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
        awaitLatePush(arena, when);
        arena.namingFaults(() -> requireLastPush(arena, when));
    }

    /** In a graded test, gives a push that is due the time of {@link #shownAfter} once more. */
    public static void awaitLatePush(Arena arena, String when) {
        if (isPushDue(arena) && !Conventions.areEnforced()) {
            for (long waited = 0; waited < shownAfter(arena) && isPushDue(arena); waited += 100) {
                arena.world().runFor(100);
            }
            requireOrderly(arena, when);
        }
    }

    private static boolean isPushDue(Arena arena) {
        List<Frame> frames = arena.frames();
        if (frames.isEmpty() || frames.getLast().life() != arena.lives() - 1) {
            return true;
        }
        String period = Truth.month(arena.now());
        Snapshot last = frames.getLast().snapshot();
        return !period.equals(last.period()) || !expectedRows(arena, period).equals(last.rows());
    }

    private static void requireLastPush(Arena arena, String when) {
        for (Server<LeaderboardService> server : arena.servers()) {
            Require.that(
                    "loops",
                    server.endedLoops().isEmpty(),
                    "publish() or consume() ended. Both must run forever, even when a port fails.",
                    when + ", publish() or consume() had ended. Both must run forever.");
        }
        Require.that(
                "pushed",
                !arena.frames().isEmpty(),
                "publish() had pushed nothing by its deadline. The first push is due even if the board is empty.",
                when
                        + ", publish() had pushed nothing. The first push is due throttle + 1 s after a start, even if the board is empty.");
        String period = Truth.month(arena.now());
        Snapshot last = arena.frames().getLast().snapshot();
        Require.matches(
                "period",
                "After the deadline for publishing every change, the last push of publish() was not for"
                        + " the current month. A new month is a change, even if the rows are the same.",
                when + ", the last push's period",
                period,
                last.period());
        List<SnapshotRow> expected = expectedRows(arena, period);
        if (!expected.equals(last.rows())) {
            requireCounted(arena, period, when);
            Require.matches(
                    "stale",
                    "After the deadline for publishing every change, the last push of publish() did not"
                            + " have the current top rows and nicknames.",
                    when + ", publish() had last pushed "
                            + (arena.world().nowMillis()
                                    - arena.frames().getLast().calledAt()) + " ms ago. The list of rows in that push",
                    expected,
                    last.rows());
        }
        requireCurrent(arena, when);
        Server<LeaderboardService> publisher = arena.servers().getFirst();
        if (publisher.isUp()) {
            Require.matches(
                    "current",
                    "After the deadline for publishing every change, current() did not have the current"
                            + " top rows and nicknames.",
                    when + ", the rows of current()",
                    expected,
                    Truth.ask(arena, publisher, "current", LeaderboardService::current)
                            .rows());
        }
    }

    /** A push can only be as right as the board that it is made from, so a wrong board is reported as the cause. */
    private static void requireCounted(Arena arena, String period, String when) {
        int k = arena.config().topK();
        for (Server<LeaderboardService> server : arena.servers()) {
            if (server.isUp()) {
                Require.matches(
                        "board",
                        "top(), which pushes are built from, did not return the board that the distinct"
                                + " valid events in the log give.",
                        when + ", top() for " + period + " on instance "
                                + server.instance().name(),
                        Truth.of(arena).board(period).stream().limit(k).toList(),
                        Truth.ask(arena, server, "top", service -> service.top(period, k)));
            }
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
                            when + ", current() must have at least version "
                                    + last.snapshot().version() + ", which was already pushed, but had version "
                                    + current.version() + "."));
        }
    }
}
