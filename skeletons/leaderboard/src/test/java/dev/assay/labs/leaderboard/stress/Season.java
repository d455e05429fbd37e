package dev.assay.labs.leaderboard.stress;

import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Situation;
import dev.assay.labs.leaderboard.testbed.Truth;
import dev.assay.simulator.Draw;
import dev.assay.simulator.FinalAudit;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Server;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** A few users with confusable ids, who win around the turn of a year. Each event can be sent again later. */
final class Season {
    static final long DAY_MILLIS = 86_400_000;
    /** 2027-01-01T00:00Z. */
    static final long NEW_YEAR = 1_798_761_600_000L;
    /** Enough for the last pause, a timeout, a repeated start, and the 5 s that the contract allows. */
    static final long RECOVERY_MILLIS = 9_000;

    static final List<Fault> STORE_FAULTS = List.of(
            new Fault.Refused(),
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.CrashAfter(),
            new Fault.Pause(1_500));

    final Arena arena;
    final List<String> users;
    final List<ScoreEvent> sent = new ArrayList<>();
    private final List<String> ids;

    Season(LeaderboardSolution solution, World world, Schedule schedule) {
        RandomStream random = schedule.stream("season");
        arena = new Arena(
                solution,
                solution,
                world,
                schedule,
                LeaderboardConfig.standard(),
                NEW_YEAR - Draw.oneOf(random, 1_500L, DAY_MILLIS));
        users = Draw.shuffled(random, similar("ann")).subList(0, Draw.oneOf(random, 1, 2, 6));
        ids = Draw.shuffled(random, similar(Draw.oneOf(random, "win", "~".repeat(90) + "win", "!/:win")));
        Situation.watch(arena);
    }

    /** The text, and confusable ones that are valid wherever it is. */
    static List<String> similar(String text) {
        return Stream.concat(
                        Stream.of(text),
                        Draw.confusables(text, "").stream()
                                .filter(other -> !other.startsWith(" ") && other.matches(".*[\\w-]")))
                .toList();
    }

    static World.Setup setup(LeaderboardSolution solution, Schedule schedule, Faults faults) {
        return Games.setup(solution, schedule, faults).withLatency(Latency.millis(1, 1));
    }

    /** Whether a call makes a change to the store durable. */
    static boolean commits(PortCall call) {
        return Stream.of("tx commit", "transact", "insert ", "replace ").anyMatch(call.operation()::startsWith);
    }

    void boot(int instances) {
        List.of("a", "b")
                .subList(0, instances)
                .forEach(name -> arena.counting(name).restartAfter(() -> 100));
    }

    void win(RandomStream random, String id, String user) {
        long time = NEW_YEAR + Draw.oneOf(random, -1L, -1L, -2L, -2L, -DAY_MILLIS, 0L, -366 * DAY_MILLIS);
        sent.add(new ScoreEvent(id, user, 1 + random.nextInt(2), time));
        arena.append(sent.getLast());
    }

    /** Appends a copy or a new event, sometimes after an invalid event with its id. */
    void any(RandomStream random) {
        if (!sent.isEmpty() && random.chance(200)) {
            copy(random, Draw.from(random, sent));
            return;
        }
        String id = sent.size() < ids.size() ? ids.get(sent.size()) : "e" + sent.size();
        String user = Draw.from(random, users);
        if (random.chance(150)) {
            arena.win(Draw.oneOf(random, id, null), user, 0);
        }
        win(random, id, user);
    }

    private void copy(RandomStream random, ScoreEvent event) {
        long later = Draw.oneOf(random, 0L, 0L, 1L, 32 * DAY_MILLIS);
        Situation.COPY_IN_OTHER_MONTH.reachedIf(later > 1 && arena.storedEvents() == sent.size());
        arena.append(new ScoreEvent(
                event.eventId(),
                event.userId(),
                Draw.oneOf(random, event.points(), 1L, 7L),
                event.createdAt() + later));
    }

    void requireCounted(long millis, String after) {
        arena.world().runFor(millis);
        Truth.of(arena).requireAtRest(arena, millis + " ms after " + after);
    }

    /** Months later, and again after a restart, new events must count and copies of old ones must not. */
    void audit(RandomStream random) {
        new FinalAudit(arena::skip)
                .requireProgress(() -> {
                    resend(random);
                    requireCounted(3_100, "old events were sent again");
                    arena.servers().forEach(Server::crash);
                    resend(random);
                    requireCounted(5_200, "a restart");
                })
                .runAfter(Draw.oneOf(random, 0L, 100 * DAY_MILLIS));
    }

    private void resend(RandomStream random) {
        ScoreEvent fresh = new ScoreEvent("audit" + sent.size(), users.getFirst(), 1, arena.now());
        arena.append(fresh);
        for (int i = 0; i < sent.size(); i += 1 + sent.size() / 40) {
            copy(random, sent.get(i));
        }
        sent.add(fresh);
    }
}
