package dev.assay.labs.leaderboard.stress;

import dev.assay.labs.leaderboard.LeaderboardConfig;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.ScoreEvent;
import dev.assay.labs.leaderboard.testbed.Arena;
import dev.assay.labs.leaderboard.testbed.Situation;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;

/** Game servers that append random events: new ones of any month, copies, and invalid ones. */
final class Games {
    private static final long YEAR_2000 = 946_684_800_000L;
    private static final long YEAR_2100 = 4_102_444_800_000L;
    private static final String ID_CHARACTERS = "!#-/09:AZ_az|~";

    final Arena arena;
    final List<String> users;
    private final long monthEnd;
    private final List<ScoreEvent> sent = new ArrayList<>();

    /** An arena without instances, whose clocks start so many milliseconds before the end of a random month. */
    Games(LeaderboardSolution solution, World.Setup setup, LeaderboardConfig config, long untilMonthEnd) {
        RandomStream random = setup.schedule().stream("games");
        monthEnd = LocalDate.of(2020 + random.nextInt(30), 1 + random.nextInt(12), 1)
                        .toEpochDay()
                * 86_400_000;
        users = Libraries.names(random, Draw.oneOf(random, 3, 8, 16));
        arena = new Arena(solution, solution, new World(setup), setup.schedule(), config, monthEnd - untilMonthEnd);
        Situation.watch(arena);
    }

    static World.Setup setup(LeaderboardSolution solution, Schedule schedule, Faults faults) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(1, 6))
                .withFaults(faults);
    }

    /** Appends a new valid event. Points and times are often equal, so that there are ties. */
    void win(RandomStream random) {
        String id = Draw.text(random, ID_CHARACTERS, Draw.scaled(random, 0, 94)) + "." + (10_000 + sent.size());
        long createdAt = switch (random.nextInt(16)) {
            case 0 -> Draw.oneOf(random, YEAR_2000, YEAR_2100 - 1, random.nextLong(YEAR_2000, YEAR_2100));
            case 1 -> monthEnd - random.nextInt(2);
            default -> (arena.now() - random.nextInt(3_000)) / 1_000 * 1_000;
        };
        sent.add(new ScoreEvent(
                id,
                Draw.from(random, users),
                random.chance(50) ? 1 + random.nextInt(5_000) : 1 + random.nextInt(2),
                createdAt));
        arena.append(sent.getLast());
    }

    /** Appends a new event, a copy of an earlier one, or invalid ones. */
    void any(RandomStream random) {
        int kind = sent.isEmpty() ? 9 : random.nextInt(10);
        if (kind < 2) {
            ScoreEvent old = random.chance(500) ? sent.getLast() : Draw.from(random, sent);
            arena.append(
                    new ScoreEvent(old.eventId(), old.userId(), old.points() + random.nextInt(3), old.createdAt()));
        } else if (kind < 3) {
            String user = Draw.from(random, users);
            String id = "invalid" + random.nextInt(1_000) + user;
            ScoreEvent invalid = Draw.oneOf(
                    random,
                    new ScoreEvent(null, user, 1, arena.now()),
                    new ScoreEvent(id, null, 1, arena.now()),
                    new ScoreEvent(id, user, -random.nextInt(2), arena.now()));
            for (int copies = random.chance(50) ? 110 : 1; copies > 0; copies--) {
                arena.append(invalid);
            }
            if (random.chance(300)) {
                arena.win(id, user, 1);
            }
        } else {
            win(random);
        }
    }
}
