package dev.assay.labs.leaderboard.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.GradedIn;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.WorkloadPart;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardPorts;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.Schema;
import dev.assay.labs.leaderboard.Snapshot;
import dev.assay.labs.leaderboard.UserRow;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Misuse;
import dev.assay.labs.leaderboard.testbed.Pushes;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LastQuery;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.FaultSwarm;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The service under random events and faults, compared with what the log says. */
@Part(id = Part.STRESS, title = "Stress")
final class LiveBoards {
    private static final long MID_MONTH_MILLIS = 15 * 86_400_000L;
    private static final List<Fault> LOST = List.of(new Fault.LostRequest(), new Fault.LostReply());

    /** The faults that every port can have. */
    private static List<Fault> faults(RandomStream random, List<Fault> more) {
        List<Fault> faults = new ArrayList<>(more);
        faults.addAll(List.of(
                new Fault.Refused(),
                new Fault.CrashBefore(),
                new Fault.CrashAfter(),
                new Fault.Pause(random.nextLong(50, 2_000))));
        return faults;
    }

    /** Stops the faults, and returns how long it may take until every event is on every board. */
    private static long recoveryMillis(FaultSwarm swarm, Arena arena) {
        long timeoutMillis = 1_000;
        boolean isUp = arena.servers().stream().allMatch(Server::isUp);
        return swarm.stop() + timeoutMillis + (isUp ? 0 : 4_000) + 5_000;
    }

    @Test
    @Check(id = "X4", title = "Random events on several instances, with and without faults", schedules = 5)
    @GradedIn(part = "C9", others = true)
    @GradedIn(part = "C12")
    void counting(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("counting");
            boolean hasFaults = random.chance(700);
            // A lost read blocks for as long as its caller chose to wait, so those runs get more time to recover.
            boolean losesReads = hasFaults && random.chance(200);
            FaultSwarm swarm = new FaultSwarm(schedule)
                    .on("store", 150, faults(random, LOST))
                    .on("log", 150, faults(random, losesReads ? LOST : List.of()));
            Games games = new Games(
                    solution,
                    Games.setup(solution, schedule, swarm),
                    LeaderboardConfig.standard(),
                    Draw.oneOf(random, 3_000L, MID_MONTH_MILLIS));
            Arena arena = games.arena;
            for (String name : List.of("a", "b").subList(0, 1 + random.nextInt(2))) {
                arena.counting(name).restartAfter(() -> 700);
            }
            arena.world().runFor(1_000);
            if (hasFaults) {
                swarm.start();
            }
            for (int step = 0; step < 50; step++) {
                if (schedule.choose(8, "event", step) > 0) {
                    RandomStream own = schedule.stream("event", step);
                    games.any(own);
                    arena.world().runFor(Draw.scaled(own, 0, 600));
                }
                if (!hasFaults && step % 10 == 9) {
                    Truth.requireFresh(arena, Truth.month(arena.now()));
                }
            }
            long millis = !hasFaults ? 3_000 : recoveryMillis(swarm, arena) + (losesReads ? 30_000 : 0);
            arena.world().runFor(millis);
            Truth truth = Truth.of(arena);
            truth.requireAtRest(arena, millis + " ms after the last event");
            Server<LeaderboardService> server = Draw.from(random, arena.servers());
            server.crash();
            arena.world().runFor(5_700);
            truth.requireAtRest(arena, "After a restart");
            List<String> months = Stream.concat(truth.monthsWithWins().stream(), Stream.of("1999-12"))
                    .toList();
            WorkloadPart.run("C12", () -> {
                queries(arena, games.users, truth, server, random, months);
                Truth.ask(arena, server, "invalid queries", Misuse::ofService);
            });
        });
    }

    @Test
    @Check(id = "X14", title = "Queries are repeated after each change of the board", schedules = 2)
    void repeatedQueries(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("events");
            Season season = new Season(solution, new World(Season.setup(solution, schedule, Faults.none())), schedule);
            Arena arena = season.arena;
            Server<LeaderboardService> server = arena.counting("a");
            List<String> users = new ArrayList<>(Season.similar("ann"));
            for (int i = Draw.oneOf(random, 0, 0, 150); i > 0; i--) {
                users.add("u" + i);
                season.win(random, "first" + i, users.getLast());
            }
            arena.world().runFor(3_000);
            LastQuery last = new LastQuery();
            for (int step = 0; step < 20; step++) {
                season.win(random, "e" + step, Draw.from(random, users));
                arena.world().runFor(3_100);
                last.repeat();
                int number = step;
                String month = Draw.oneOf(random, "2026-12", "2026-12", "2027-01", "2025-12");
                last.ask(() -> queries(
                        arena, users, Truth.of(arena), server, schedule.stream("query", number), List.of(month)));
            }
        });
    }

    private static void queries(
            Arena arena,
            List<String> users,
            Truth truth,
            Server<LeaderboardService> server,
            RandomStream random,
            List<String> months) {
        for (String month : months) {
            List<Ranked> board = truth.board(month);
            int k = Libraries.count(random);
            Require.matches(
                    "top",
                    "top() did not return the month's first k users by score, then time, then larger id,"
                            + " with their ranks.",
                    "top(" + month + ", " + k + ")",
                    board.stream().limit(k).toList(),
                    Truth.ask(arena, server, "top", service -> service.top(month, k)));
            Set<String> friends = new TreeSet<>(
                    users.stream().filter(user -> random.chance(500)).toList());
            friends.add("no-wins");
            Require.matches(
                    "friends",
                    "friends() did not return the best k of the given users who have won, ranked only"
                            + " against each other.",
                    "friends(" + month + ", " + friends + ", " + k + ")",
                    truth.board(month, friends::contains).stream().limit(k).toList(),
                    Truth.ask(arena, server, "friends", service -> service.friends(month, friends, k)));
            String user = Draw.from(random, users);
            int own = board.stream().map(Ranked::userId).toList().indexOf(user);
            int above = Libraries.count(random);
            Require.matches(
                    "rank",
                    "rank() did not return 1 plus the number of users who are better by score and time, or"
                            + " -1 for a user without wins.",
                    "rank(" + month + ", " + user + ")",
                    own < 0 ? -1 : board.get(own).rank(),
                    Truth.ask(arena, server, "rank", service -> service.rank(month, user)));
            Require.matches(
                    "around",
                    "around() did not return the user and the requested neighbours in the board's order,"
                            + " or an empty list for a user without wins.",
                    "around(" + month + ", " + user + ", " + above + ", " + k + ")",
                    own < 0
                            ? List.of()
                            : board.stream()
                                    .limit(own + 1L + k)
                                    .skip(Math.max(0, own - above))
                                    .toList(),
                    Truth.ask(arena, server, "around", service -> service.around(month, user, above, k)));
        }
    }

    @Test
    @Check(id = "X5", title = "A large backlog, and restarts while events keep coming")
    void backlog(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("backlog");
            boolean[] isStarting = {false};
            Faults refusals = Faults.sometimes(schedule, 400, List.of(new Fault.Refused()));
            Faults faults =
                    call -> isStarting[0] && call.operation().contains("scan") ? refusals.at(call) : Faults.NONE;
            Games games = new Games(
                    solution, Games.setup(solution, schedule, faults), LeaderboardConfig.standard(), MID_MONTH_MILLIS);
            Arena arena = games.arena;
            // No instance is running, so a constructor that calls a port fails here.
            solution.service(
                    new LeaderboardPorts(
                            arena.store(),
                            arena.log(),
                            (to, frame) -> {},
                            arena.world().instance("idle").time(),
                            arena.config()),
                    solution);
            int events = 1_201 + random.nextInt(200);
            for (int i = 0; i < events; i++) {
                games.win(random);
            }
            Server<LeaderboardService> first = arena.counting("a").restartAfter(() -> 100);
            arena.world().runUntil(() -> arena.entriesRead() >= events, 100_000);
            arena.requireBatches();
            arena.world().runFor(12_000);
            arena.counting("b");
            arena.world().runFor(3_000);
            int calls = arena.world().calls().size();
            isStarting[0] = true;
            for (int step = 0; step < schedule.size("events", 120); step++) {
                if (step % 60 == 10) {
                    first.crash();
                }
                games.win(random);
                arena.world().runFor(random.nextInt(12));
            }
            arena.world().runFor(2_000);
            isStarting[0] = false;
            arena.world().runUntil(first::isUp, 60_000);
            if (first.isUp()) {
                Truth.requireFresh(arena, Truth.month(arena.now()));
                arena.requirePages(calls);
            }
            arena.world().runFor(6_000);
            Truth.of(arena).requireAtRest(arena, "After restarts in which scans failed");
        });
    }

    @Test
    @Check(id = "X6", title = "Pushes under random settings, wins, nicknames and faults", schedules = 3)
    void publishing(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            RandomStream random = schedule.stream("publishing");
            LeaderboardConfig config = new LeaderboardConfig(
                    1 + random.nextInt(12), random.nextLong(300, 2_000), random.nextLong(1_000, 8_000));
            FaultSwarm swarm = new FaultSwarm(schedule)
                    .on("store", 400, faults(random, LOST))
                    .on("push", 1_000, faults(random, List.of(new Fault.Refused())));
            boolean monthEnds = random.chance(500);
            Games games = new Games(
                    solution,
                    Games.setup(solution, schedule, swarm),
                    config,
                    monthEnds ? random.nextLong(3_000, 25_000) : MID_MONTH_MILLIS);
            Arena arena = games.arena;
            Server<LeaderboardService> server = arena.publishing("a").restartAfter(() -> 700);
            arena.world().runUntil(server::isUp, 5_000);
            requirePushed(arena, Pushes.shownAfter(arena), "After the start");
            for (int step = 0; step < 7; step++) {
                if (schedule.choose(6, "step", step) > 0) {
                    change(games, swarm, schedule.stream("step", step), step);
                }
            }
            if (!monthEnds) {
                server.downFor(MID_MONTH_MILLIS);
                arena.publishing("b", random.nextLong(-600_000, 600_000));
                requirePushed(arena, Pushes.pushedAfter(arena), "After a machine with another clock took over");
            }
            requireInitialSnapshot(arena);
        });
    }

    private static void requireInitialSnapshot(Arena arena) {
        Server<LeaderboardService> server = arena.counting("c");
        arena.world().runFor(5_000);
        Require.that("start", server.isUp(), "start() had not returned after 5 s, although nothing failed.");
        Snapshot expected = new Snapshot(0, Truth.month(arena.now()), List.of());
        Snapshot actual = Truth.ask(arena, server, "current", LeaderboardService::current);
        if (!expected.equals(actual) && Conventions.areEnforced()) {
            Require.matches(
                    "current",
                    "On an instance that has never pushed, current() did not return version 0, the current"
                            + " month and no rows.",
                    "current() on an instance that has never pushed",
                    expected,
                    actual);
        }
    }

    /** Each change leaves the publisher the time that the contract allows, and no more. */
    private static void change(Games games, FaultSwarm swarm, RandomStream random, int step) {
        Arena arena = games.arena;
        int kind = random.nextInt(4);
        if (kind == 0) {
            swarm.start();
        }
        int pushes = arena.frames().size();
        for (int wins = Draw.oneOf(random, 1, 2, 14); wins > 0; wins--) {
            games.win(random);
            arena.world().runFor(Draw.scaled(random, 0, 400));
        }
        if (kind == 0) {
            arena.world().runFor(2_000);
            requirePushed(arena, recoveryMillis(swarm, arena) + Pushes.shownAfter(arena), "After faults");
            return;
        }
        // The worst moment for a change is right after a push.
        arena.world().runUntil(() -> arena.frames().size() > pushes, Pushes.pushedAfter(arena));
        if (kind == 1) {
            for (int round = 0; round < 2; round++) {
                int before = arena.frames().size();
                for (String user : games.users) {
                    if (random.chance(600)) {
                        arena.store().seed(Schema.USERS, user, new UserRow("Nickname " + step + "." + round));
                    }
                }
                if (round == 0) {
                    arena.world()
                            .runUntil(
                                    () -> arena.frames().size() > before,
                                    arena.config().nicknameTtlMillis());
                }
            }
            requirePushed(
                    arena,
                    Math.max(3_000, arena.config().nicknameTtlMillis()) + Pushes.shownAfter(arena),
                    "After nicknames changed");
            return;
        }
        arena.win("step" + step, Draw.from(random, games.users), 1);
        String month = Truth.month(arena.now());
        List<Ranked> expected = Truth.of(arena).board(month);
        Server<LeaderboardService> server = arena.servers().getFirst();
        for (int waited = 0;
                waited < 3_000 && !expected.equals(Truth.ask(arena, server, "top", service -> service.top(month, 100)));
                waited += 50) {
            arena.world().runFor(50);
        }
        boolean isNewMonth = !month.equals(Truth.month(arena.now() + Pushes.shownAfter(arena)));
        requirePushed(
                arena,
                isNewMonth ? Pushes.pushedAfter(arena) : Pushes.shownAfter(arena),
                "After a win had reached the board");
    }

    static void requirePushed(Arena arena, long millis, String when) {
        arena.world().runFor(millis);
        if (!Truth.month(arena.now()).equals(Truth.month(arena.now() - Pushes.shownAfter(arena)))) {
            arena.world().runFor(Pushes.shownAfter(arena));
        }
        String situation = when + " (" + millis + " ms later, with " + arena.config() + ")";
        Pushes.requireOrderly(arena, situation);
        Pushes.requireTrue(arena, situation);
        Require.that(
                "first push",
                arena.frames().getLast().life() == arena.lives() - 1,
                "publish() pushed nothing after a restart. The first push after a start is due even if nothing has"
                        + " changed.");
    }
}
