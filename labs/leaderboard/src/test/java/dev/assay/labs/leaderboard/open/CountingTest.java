package dev.assay.labs.leaderboard.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardService;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.Ranked;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.testbed.AfterOutages;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Misuse;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Examples of the rules for counting events. {@link Truth} computes the expected rows and boards from the log. */
@Part(id = "P", title = "Public tests")
final class CountingTest {
    private static final String JANUARY = "2026-01";

    /** How many calls to the store are interrupted, each in a run of its own. */
    private static final int STORE_CALLS = 4;

    static Arena arena(LeaderboardSolution solution, Schedule schedule, Faults faults, LeaderboardConfig config) {
        World world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(2, 2))
                .withFaults(faults));
        return new Arena(solution, solution, world, schedule, config, Arena.MID_JANUARY);
    }

    private static Arena arena(LeaderboardSolution solution, Schedule schedule, Faults faults) {
        return arena(solution, schedule, faults, LeaderboardConfig.standard());
    }

    @Test
    @Check(id = "P13", title = "Counting: ties, neighbours and friends")
    void ties(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = arena(solution, schedule, Faults.none());
            Server<LeaderboardService> server = arena.counting("a");
            long noon = Arena.MID_JANUARY;
            arena.append(new ScoreEvent("e1", "dan", 1, noon - 10));
            arena.append(new ScoreEvent("e2", "dan", 1, noon - 90)); // older, but later in the log
            arena.append(new ScoreEvent("e3", "ann", 1, noon - 50));
            arena.append(new ScoreEvent("e4", "ann", 1, noon - 50)); // another win in the same millisecond
            arena.append(new ScoreEvent("e5", "bob", 2, noon - 50));
            arena.world().runFor(3_000);
            Truth.of(arena)
                    .requireAtRest(
                            arena,
                            "With 2 points each, where the latest wins of ann and bob have the same createdAt and dan's is later");
            Require.equal(
                    "around",
                    "On the board bob, ann, dan, around() for dan with 1 above and 1 below",
                    List.of(new Ranked("ann", 2, 1), new Ranked("dan", 2, 3)),
                    Truth.ask(arena, server, "around", service -> service.around(JANUARY, "dan", 1, 1)));
            Require.equal(
                    "friends",
                    "friends() for bob, dan and eve, who has no points,",
                    List.of(new Ranked("bob", 2, 1), new Ranked("dan", 2, 2)),
                    Truth.ask(
                            arena,
                            server,
                            "friends",
                            service -> service.friends(JANUARY, Set.of("bob", "dan", "eve"), 5)));
            Require.equal(
                    "rank",
                    "rank() for a user without points",
                    -1L,
                    Truth.ask(arena, server, "rank", service -> service.rank(JANUARY, "eve")));
            Require.equal(
                    "month",
                    "top() for a month without wins",
                    List.of(),
                    Truth.ask(arena, server, "top", service -> service.top("2025-06", 5)));
            if (schedule.includes("invalid arguments")) {
                Truth.ask(arena, server, "with invalid arguments", Misuse::ofService);
            }
        });
    }

    @Test
    @Check(id = "P14", title = "Counting: a late event, invalid events, and copies with other points")
    void whatCounts(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = arena(solution, schedule, Faults.none());
            arena.counting("a");
            arena.append(new ScoreEvent("december", "ann", 7, Arena.MID_JANUARY - 20 * 86_400_000L));
            arena.win("copied", "ann", 1);
            arena.win("copied", "ann", 20);
            arena.world().runFor(3_000);
            Truth.of(arena).requireAtRest(arena, "3 s after an event from December and two events with the same id");
            arena.win("copied", "ann", 300);
            arena.world().runFor(3_000);
            Truth.of(arena).requireAtRest(arena, "3 s after another copy of an event that was already stored");
            arena.win("zero", "ann", 0);
            arena.win(null, "ann", 5);
            arena.win("nobody", null, 5);
            arena.win("valid", "ann", 2);
            arena.world().runFor(3_000);
            Truth.of(arena).requireAtRest(arena, "3 s after three invalid events and a valid one");
        });
    }

    @Test
    @Check(id = "P15", title = "Counting: queries never wait, and every event shows within 3 seconds")
    void steadyTraffic(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = arena(solution, schedule, Faults.none());
            Server<LeaderboardService> server = arena.counting("a");
            arena.world().runFor(1_000);
            for (int i = 0; i < 12; i++) {
                arena.win("e" + i, "u" + i % 4, 1);
                arena.world().runFor(7);
                Truth.ask(arena, server, "top", service -> service.top(JANUARY, 5));
            }
            arena.world().runFor(3_000);
            Truth.of(arena).requireAtRest(arena, "3 s after 12 events in several partitions");
        });
    }

    @Test
    @Check(id = "P16", title = "Counting: events that arrive while the instance is down")
    void whileDown(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = arena(solution, schedule, Faults.none());
            Server<LeaderboardService> server = arena.counting("a").restartAfter(() -> 500);
            for (int i = 0; i < 3; i++) {
                arena.win("before" + i, "u0", 1);
            }
            if (schedule.includes("other months")) {
                arena.append(new ScoreEvent("!", "u0", 5_000, 1_767_225_599_999L)); // the last millisecond of 2025
                arena.append(new ScoreEvent("~".repeat(100), "u0", 1, 4_102_444_799_999L)); // and that of 2099
            }
            arena.world().runFor(3_000);
            server.crash();
            for (int i = 0; i < 4; i++) {
                arena.win("during" + i, "u" + i, 10);
            }
            arena.world().runFor(5_500);
            Truth.of(arena)
                    .requireAtRest(arena, "5 s after a restart, with events that arrived while the instance was down");
        });
    }

    @Test
    @Check(id = "P17", title = "Counting: a crash after each call to the store")
    void crashes(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> interruptEachCall(solution, schedule, new Fault.CrashAfter()));
    }

    @Test
    @Check(id = "P18", title = "Counting: each call to the store loses its request or its reply")
    void timeouts(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            interruptEachCall(solution, schedule, new Fault.LostRequest());
            interruptEachCall(solution, schedule, new Fault.LostReply());
        });
    }

    @Test
    @Check(id = "P28", title = "Counting: a backlog is stored in batches")
    void backlog(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Arena arena = arena(solution, schedule, Faults.none());
            for (int i = 0; i < 240; i++) {
                arena.win("e" + i, "u" + (i % 4), 1);
            }
            arena.counting("a");
            arena.world().runFor(6_000);
            Truth.of(arena).requireAtRest(arena, "6 s after 240 events at once");
            arena.requireBatches();
        });
    }

    private static void interruptEachCall(LeaderboardSolution solution, Schedule schedule, Fault fault) {
        for (int call = 1; call <= STORE_CALLS; call++) {
            int number = call;
            schedule.trial().runCase(() -> {
                OneFault faults = new OneFault(fault);
                Arena arena = arena(solution, schedule, faults);
                arena.counting("a").restartAfter(() -> 500);
                arena.world().runFor(500);
                faults.callsLeft = number;
                arena.win("e1", "ann", 5);
                arena.world().runFor(9_000); // 3 s to reach the store, a timeout or restart, and 5 s to recover
                Truth.of(arena).requireAtRest(arena, "9 s after one event, with a fault at " + faults.place);
            });
        }
    }

    /** Injects a fault into one call to the store. */
    private static final class OneFault implements Faults {
        private final Fault fault;
        private int callsLeft;
        private String place = "no call";

        OneFault(Fault fault) {
            this.fault = fault;
        }

        @Override
        public Fault at(PortCall call) {
            if (!call.port().equals("store") || --callsLeft != 0) {
                return NONE;
            }
            place = "the store call \"" + call.operation() + "\"";
            return fault;
        }
    }

    @Test
    @Check(id = "P29", title = "Counting: as good as new after many outages")
    void recovery(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.counting(solution, solution, schedule));
    }
}
