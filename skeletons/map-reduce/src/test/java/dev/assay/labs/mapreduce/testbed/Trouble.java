package dev.assay.labs.mapreduce.testbed;

import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.PortCall;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** The faults of this lab, and ways to inject them. Each leaves a correct solution ample time to finish its job. */
public final class Trouble {
    /** A worker can die at any call. */
    public static final List<Fault> DEATHS = List.of(new Fault.CrashBefore(), new Fault.CrashAfter());

    /** What the network can do to a call of the coordinator. */
    public static final List<Fault> LOSSES =
            List.of(new Fault.LostRequest(), new Fault.LostReply(), new Fault.Refused(), new Fault.LateEffect(1_000));

    private static final int MAX_DEATHS_AND_PAUSES = 4;
    private static final int MAX_LOSSES = 6;

    private Trouble() {}

    /** Whether a call goes over the network. The files always answer. */
    public static boolean canBeLost(PortCall call) {
        return call.port().equals(MapReduceSystem.COORDINATOR);
    }

    /** The first so many calls of one method of the coordinator fail. For one run only. */
    public static Faults outage(String method, Fault fault, int calls) {
        return limited(calls, call -> call.operation().startsWith(method) ? fault : Faults.NONE);
    }

    /** A few random losses. For one run only. */
    public static Faults randomLosses(Schedule schedule) {
        Faults losses = swarm(schedule.part("losses"), LOSSES, 500);
        return limited(MAX_LOSSES, call -> canBeLost(call) ? losses.at(call) : Faults.NONE);
    }

    /** A few random deaths, pauses and losses. For one run only. */
    public static Faults random(Schedule schedule) {
        RandomStream random = schedule.stream("pauses");
        List<Fault> kinds = new ArrayList<>(DEATHS);
        kinds.add(new Fault.Pause(random.nextLong(1, 10_000)));
        kinds.add(new Fault.Pause(random.nextLong(10_000, 12_000)));
        kinds.add(new Fault.Pause(random.nextLong(12_000, 25_000)));
        Faults stops = limited(MAX_DEATHS_AND_PAUSES, swarm(schedule.part("stops"), kinds, 300));
        Faults losses = random.chance(300) ? randomLosses(schedule) : Faults.none();
        return call -> {
            Fault stop = stops.at(call);
            return stop instanceof Fault.None ? losses.at(call) : stop;
        };
    }

    /** Draws which of the kinds occur at all, and how often. */
    private static Faults swarm(Schedule schedule, List<Fault> kinds, int maxPermille) {
        RandomStream random = schedule.stream("swarm");
        List<Fault> enabled = Draw.shuffled(random, kinds).subList(0, 1 + random.nextInt(kinds.size()));
        return Faults.sometimes(schedule, maxPermille >> random.nextInt(3), enabled);
    }

    private static Faults limited(int count, Faults faults) {
        AtomicInteger left = new AtomicInteger(count);
        return call -> {
            Fault fault = left.get() > 0 ? faults.at(call) : Faults.NONE;
            if (!(fault instanceof Fault.None)) {
                left.decrementAndGet();
            }
            return fault;
        };
    }
}
