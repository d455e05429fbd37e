package dev.assay.labs.mapreduce.hidden;

import dev.assay.labs.mapreduce.testbed.Trouble;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.World;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Queue;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A world in which workers die and stand still, and calls of the coordinator fail. Deaths and pauses are drawn as
 * moments and strike at a worker's next call: drawn for each call, they would never let a worker with many small
 * appends finish a task. All is calm after 30 s and four pauses of 23 s at the latest.
 */
final class RandomTrouble {
    private static final List<Fault> DEATHS_AND_PAUSES = Stream.<Fault>concat(
            Trouble.DEATHS.stream(), Stream.of(4_000, 11_000, 23_000).map(Fault.Pause::new)).toList();
    private static final int MOMENTS_A_WORKER = 4;
    private static final long LAST_MOMENT_MILLIS = 30_000;
    private static final int LOSS_PERMILLE = 150;
    private static final long LAST_LOSS_MILLIS = 60_000;

    private final Schedule schedule;
    private final World world;
    private final Faults losses;
    private final Map<String, Queue<Long>> moments = new HashMap<>();

    private RandomTrouble(World.Setup setup) {
        schedule = setup.schedule();
        losses = Faults.sometimes(schedule, LOSS_PERMILLE, Trouble.LOSSES);
        world = new World(setup.withFaults(this::faultAt));
    }

    static World world(World.Setup setup) {
        return new RandomTrouble(setup).world;
    }

    private Fault faultAt(PortCall call) {
        Queue<Long> coming = moments.computeIfAbsent(call.instance(), this::drawMoments);
        if (!coming.isEmpty() && coming.element() <= world.nowMillis()) {
            schedule.trial().faultIsDrawn(call);
            return DEATHS_AND_PAUSES.get(schedule.stream("kind", coming.remove()).nextInt(DEATHS_AND_PAUSES.size()));
        }
        return Trouble.canBeLost(call) && world.nowMillis() < LAST_LOSS_MILLIS ? losses.at(call) : Faults.NONE;
    }

    private Queue<Long> drawMoments(String worker) {
        RandomStream random = schedule.stream("moments " + worker);
        return Stream.generate(() -> random.nextLong(0, LAST_MOMENT_MILLIS))
                .limit(MOMENTS_A_WORKER)
                .collect(Collectors.toCollection(PriorityQueue::new));
    }
}
