package dev.assay.labs.leaderboard.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.labs.leaderboard.LeaderboardSolution;
import dev.assay.labs.leaderboard.testbed.Misuse;
import dev.assay.labs.leaderboard.testbed.ShardBench;
import dev.assay.labs.leaderboard.testbed.ShardsAfterOutages;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Examples of the rules for sharded boards. {@link ShardBench} checks contents, answers and the number of calls. */
@Part(id = "P", title = "Public tests")
final class ShardingTest {
    private static ShardBench bench(LeaderboardSolution solution, Schedule schedule, boolean isHashed, Faults faults) {
        return new ShardBench(solution, schedule, isHashed, List.of(0L, 10L, 20L), Latency.millis(2, 2), faults);
    }

    @Test
    @Check(id = "P22", title = "Shards: ties, moves in both directions, and the number of calls")
    void answers(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (boolean isHashed : new boolean[] {false, true}) {
                ShardBench bench = bench(solution, schedule, isHashed, Faults.none());
                bench.move("ann", 0);
                bench.move("ann", 25);
                bench.move("bob", 22);
                bench.move("bob", 12);
                bench.move("bob", 15);
                bench.move("cid", 15);
                bench.move("ada_lovelace_1815", 15);
                bench.move("dorothy", 4);
                bench.move("polygenelubricants", 4); // the hash code of this name is Integer.MIN_VALUE
                bench.requireContent();
                bench.requireAnswers();
                if (!isHashed) {
                    bench.requireNobodyBehindGhost();
                }
                if (schedule.includes("invalid arguments")) {
                    bench.ask("invalid arguments", 0, Misuse::ofBoard);
                }
            }
        });
    }

    @Test
    @Check(id = "P23", title = "Shards: a move is interrupted after its first call, and retried")
    void retries(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (boolean isHashed : new boolean[] {false, true}) {
                for (Fault fault : List.of(new Fault.CrashAfter(), new Fault.LostRequest(), new Fault.LostReply())) {
                    boolean[] isArmed = {false};
                    ShardBench bench = bench(solution, schedule, isHashed, _ -> {
                        Fault next = isArmed[0] ? fault : Faults.NONE;
                        isArmed[0] = false;
                        return next;
                    });
                    bench.move("ann", 5);
                    isArmed[0] = true;
                    interruptedMove(bench);
                }
            }
        });
    }

    private static void interruptedMove(ShardBench bench) {
        Request<Boolean> first = bench.mover().begin("move(ann, 5, 15)", () -> {
            bench.board().move("ann", 5, 15);
            return true;
        });
        bench.world().runFor(1_000);
        Require.that(
                "gone",
                bench.copies("ann") > 0,
                "A user must always be on at least one shard, but 'ann' was on none after move(ann, 5, 15) was interrupted at its first call.");
        if (first.isAnswered()) {
            bench.totals().put("ann", 15L);
        } else {
            bench.move("ann", 15);
        }
        bench.requireContent();
    }

    @Test
    @Check(id = "P31", title = "Shards: as good as new after many outages")
    void recovery(LeaderboardSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            ShardsAfterOutages.check(solution, schedule, false);
            ShardsAfterOutages.check(solution, schedule, true);
        });
    }
}
