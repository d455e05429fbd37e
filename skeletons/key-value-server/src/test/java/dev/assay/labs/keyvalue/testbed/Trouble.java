package dev.assay.labs.keyvalue.testbed;

import dev.assay.simulator.RandomStream;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;

/** The faults of this lab, and worlds in which they occur. */
public final class Trouble {
    /** Everything that the network can do to a call. */
    public static final List<Fault> LOSSES = List.of(
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.LateEffect(250),
            new Fault.LateEffect(1_000),
            new Fault.Refused());

    private static final int MAX_FAULTS_PERMILLE = 500;

    private final World world;

    private Trouble(World.Setup setup, Faults faults, LongSupplier endMillis) {
        world = new World(setup.withFaults(call -> isBefore(endMillis.getAsLong()) ? faults.at(call) : Faults.NONE));
    }

    private boolean isBefore(long millis) {
        return world.nowMillis() < millis;
    }

    /** A world in which every call suffers the given fault until the given time, in milliseconds. */
    public static World outage(World.Setup setup, Fault fault, long endMillis) {
        return outage(setup, fault, () -> endMillis);
    }

    /** The same with an end that the test can move, so that the outage begins after a {@link StartingState}. */
    public static World outage(World.Setup setup, Fault fault, LongSupplier endMillis) {
        return new Trouble(setup, _ -> fault, endMillis).world;
    }

    /**
     * A world with random faults until the given time, in milliseconds. The schedule decides the latency, which kinds
     * of fault occur at all, and how often.
     */
    public static World random(World.Setup setup, long endMillis) {
        return random(setup, () -> endMillis);
    }

    /** The same with an end that the test can move, so that the faults begin after a {@link StartingState}. */
    public static World random(World.Setup setup, LongSupplier endMillis) {
        RandomStream random = setup.schedule().stream("swarm");
        List<Fault> kinds = new ArrayList<>(LOSSES);
        kinds.add(new Fault.LateEffect(random.nextLong(1, 1_001)));
        kinds.add(new Fault.Pause(random.nextLong(1, 1_500)));
        kinds.removeIf(_ -> random.chance(500));
        Faults faults = kinds.isEmpty()
                ? Faults.none()
                : Faults.sometimes(setup.schedule(), 1 + random.nextInt(MAX_FAULTS_PERMILLE), kinds);
        return new Trouble(setup.withLatency(Latency.millis(1, random.nextLong(1, 21))), faults, endMillis).world;
    }
}
