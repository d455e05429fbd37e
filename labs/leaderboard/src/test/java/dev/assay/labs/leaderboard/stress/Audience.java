package dev.assay.labs.leaderboard.stress;

import dev.assay.exam.Conventions;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.SnapshotRow;
import dev.assay.labs.leaderboard.UserRow;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Pushes;
import dev.assay.labs.leaderboard.testbed.Situation;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.World;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The users of a publishing instance. They win, change their nicknames, and check every push, not only the last. */
final class Audience {
    final Arena arena;
    /** For each user and nickname, the virtual time at which that nickname was last replaced. */
    private final Map<List<String>, Long> replacedAt = new HashMap<>();

    private final Map<String, String> nicknames = new HashMap<>();
    private int wins;
    private int checkedPushes;

    Audience(
            LeaderboardSolution solution,
            World world,
            Schedule schedule,
            LeaderboardConfig config,
            long untilNewYearMillis) {
        arena = new Arena(solution, solution, world, schedule, config, Season.NEW_YEAR - untilNewYearMillis);
        Situation.watch(arena);
        List.of("ann", "bob", "eve").forEach(user -> rename(user, "Player"));
        arena.publishing("a").restartAfter(() -> 100);
    }

    void win(String user, long points, long createdAt) {
        arena.append(new ScoreEvent("e" + wins++, user, points, createdAt));
    }

    String nickname(String user) {
        return nicknames.getOrDefault(user, user);
    }

    void rename(String user, String nickname) {
        if (!arena.servers().isEmpty()) {
            replacedAt.put(List.of(user, nickname(user)), arena.world().nowMillis());
        }
        nicknames.put(user, nickname);
        arena.store().seed(Schema.USERS, user, new UserRow(nickname));
    }

    /** How long a new nickname may take to be pushed, with time for the calls. */
    long renameMillis() {
        return arena.config().nicknameTtlMillis() + Pushes.shownAfter(arena) + 400;
    }

    /** Replaces the publisher, which must continue with higher versions. */
    void requireTakeover() {
        arena.servers().getLast().downFor(Season.DAY_MILLIS);
        arena.publishing("b");
        requirePushed(Pushes.pushedAfter(arena), "After another instance took over");
    }

    /** Replaces the publisher with an instance that started before the last changes were pushed. */
    void requireStandbyTakeover() {
        long overlapMillis = Pushes.pushedAfter(arena);
        arena.standby("b", overlapMillis + 1_000);
        arena.world().runFor(500);
        int pushes = arena.frames().size();
        win("eve", 1, arena.now());
        rename("ann", "Champion");
        arena.world().runFor(overlapMillis);
        Situation.STANDBY_TAKES_OVER.reachedIf(arena.frames().size() > pushes);
        arena.servers().getFirst().downFor(Season.DAY_MILLIS);
        requirePushed(500 + Pushes.pushedAfter(arena), "After an instance that was already running took over");
    }

    void requirePushed(long millis, String when) {
        LiveBoards.requirePushed(arena, millis, when);
        Truth truth = Truth.of(arena);
        for (List<Arena.Frame> frames = arena.frames(); checkedPushes < frames.size(); checkedPushes++) {
            Arena.Frame frame = frames.get(checkedPushes);
            arena.namingFaults(
                    () -> requirePossible(frame, truth.board(frame.snapshot().period())));
        }
    }

    private void requirePossible(Arena.Frame frame, List<Ranked> board) {
        long sentAt = arena.now() - arena.world().nowMillis() + frame.calledAt();
        Situation.PUSH_AFTER_MONTH_END.reachedIf(
                !Truth.month(sentAt).equals(frame.snapshot().period()));
        List<SnapshotRow> rows = frame.snapshot().rows();
        Set<String> listed = new HashSet<>();
        for (int i = 0; i < rows.size(); i++) {
            SnapshotRow row = rows.get(i);
            SnapshotRow above = rows.get(Math.max(0, i - 1));
            boolean isTied = i > 0 && row.rank() == above.rank() && row.score() == above.score();
            if (!listed.add(row.userId())
                    || row.score() > above.score()
                    || (row.rank() != i + 1 && !isTied)
                    || board.stream()
                            .noneMatch(one -> one.userId().equals(row.userId()) && one.score() >= row.score())) {
                throw Violation.of(
                        "snapshot",
                        "publish() pushed rows that the board of the snapshot's month never had.",
                        "publish() pushed " + frame.snapshot()
                                + ", but that month's board never had these rows. It is now " + board + ".");
            }
            Long replaced = replacedAt.get(Arrays.asList(row.userId(), row.nickname()));
            if (!nickname(row.userId()).equals(row.nickname())
                    && (replaced == null
                            || Conventions.exceeds(
                                    frame.calledAt() - replaced,
                                    renameMillis(),
                                    renameMillis() + Pushes.shownAfter(arena)))) {
                throw Violation.of(
                                "nickname",
                                "publish() pushed a nickname that the user did not have within the last time to live + throttle + 1 s.",
                                "publish() pushed " + row + " in version "
                                        + frame.snapshot().version() + ", but that user had no such nickname in the "
                                        + renameMillis() + " ms before.")
                        .about(row.userId());
            }
        }
    }
}
