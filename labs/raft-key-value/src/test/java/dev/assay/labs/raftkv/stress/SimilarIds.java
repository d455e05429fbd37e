package dev.assay.labs.raftkv.stress;

import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.open.RunningTotal;
import dev.assay.labs.raftkv.open.RunningTotal.Plus;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.labs.raftkv.testbed.RequestId;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** Lets requests wait together whose client and id collide if they are joined, packed or hashed into one key. */
final class SimilarIds {
    /** Without client 0, which the group uses for its own requests. */
    private static final List<Integer> CLIENTS = List.of(1, 11, 2, 3, 65_538);

    private static final List<Long> IDS = Stream.of(
                    LongStream.of(1, 11, 0, -1, 31, 37, 1_000_003, 1_000_000_007, Long.MAX_VALUE - 1, Long.MAX_VALUE),
                    LongStream.iterate(100, id -> id * 10).limit(11),
                    LongStream.iterate(1 << 8, id -> id << 4).limit(13))
            .flatMap(LongStream::boxed)
            .toList();

    private enum Ending {
        COMMITTED,
        ABANDONED,
        HALF_REPLACED
    }

    private SimilarIds() {}

    static void run(RaftKeyValueSolution solution, Schedule schedule) {
        SituationLog.everyCase(
                List.of(Ending.values()),
                ending -> schedule.trial().runCase(() -> {
                    if (schedule.includes("similar ids " + ending)) {
                        play(RunningTotal.group(solution, schedule), schedule, ending);
                    }
                }));
    }

    private static void play(ReplicaGroup<Plus, Long> group, Schedule schedule, Ending ending) {
        int old = group.boot();
        int leader = ending == Ending.COMMITTED ? old : group.replaceLeader(old);
        // With many entries, the old leader would get a snapshot instead.
        for (long id : ending == Ending.HALF_REPLACED ? IDS.subList(0, 5) : IDS) {
            for (int client : CLIENTS) {
                if (schedule.includes("request", client, id)) {
                    boolean asksNext = ending == Ending.HALF_REPLACED && CLIENTS.indexOf(client) % 2 == 1;
                    group.ask(asksNext ? leader : old, new RequestId(client, id), new Plus(1));
                }
            }
        }
        if (leader != old) {
            group.execute(leader, new Plus(1));
            group.depose(old, leader);
        }
        group.settle(new Plus(1));
    }
}
