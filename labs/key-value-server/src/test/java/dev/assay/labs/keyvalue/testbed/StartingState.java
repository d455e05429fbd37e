package dev.assay.labs.keyvalue.testbed;

import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.IntConsumer;
import java.util.function.Predicate;

/** What a clerk, a lock or a session has been through before a sweep injects its faults. */
public enum StartingState {
    FRESH,
    AFTER_LOST_REPLY,
    LATE_REQUEST_IN_FLIGHT,
    AFTER_OUTAGE,
    AFTER_MANY_TIMEOUTS,
    /** Versions and numbers are above 127, where equal boxed numbers are different objects. */
    MUCH_USED,
    IDLE_FOR_A_DAY;

    private static final long DAY_MILLIS = 86_400_000;

    /**
     * Chooses a state. A trace without this choice, and a failure that does not need it, get {@link #FRESH}.
     *
     * @param keys distinguish several choices in one schedule
     */
    public static StartingState draw(Schedule schedule, long... keys) {
        return values()[schedule.choose(values().length, "starting state", keys)];
    }

    /** Like {@link #draw}, among the states that take only a few calls. Use it where a sweep has many runs. */
    public static StartingState drawShort(Schedule schedule, long... keys) {
        List<StartingState> states = List.of(FRESH, AFTER_LOST_REPLY, LATE_REQUEST_IN_FLIGHT, IDLE_FOR_A_DAY);
        return states.get(schedule.choose(states.size(), "short starting state", keys));
    }

    /** The client's earlier operations, each as the faults of its first attempts. */
    public List<List<Fault>> operations() {
        return switch (this) {
            case FRESH -> List.of();
            case AFTER_LOST_REPLY -> List.of(List.of(new Fault.LostReply()));
            case LATE_REQUEST_IN_FLIGHT -> List.of(List.of(new Fault.LateEffect(1_000)));
            case AFTER_OUTAGE -> List.of(Collections.nCopies(70, new Fault.Refused()));
            case AFTER_MANY_TIMEOUTS -> Collections.nCopies(20, List.of(new Fault.LostReply()));
            case MUCH_USED -> Collections.nCopies(130, List.of());
            case IDLE_FOR_A_DAY -> List.of(List.of());
        };
    }

    /** For how long the client has been unused since those operations. */
    public long idleMillis() {
        return this == IDLE_FOR_A_DAY ? DAY_MILLIS : 0;
    }

    /**
     * Brings a client into this state, before any other client has begun. The faults strike its writes.
     *
     * @param steps make up one operation; each gets the operation's number, from 0
     */
    void establish(World world, Instance client, IntConsumer... steps) {
        if (this == FRESH) {
            return;
        }
        List<List<Fault>> operations = operations();
        Request<String> request = client.begin("earlier operations", () -> {
            for (int number = 0; number < operations.size(); number++) {
                for (IntConsumer step : steps) {
                    failNextWrites(world, operations.get(number));
                    step.accept(number);
                }
            }
            return "";
        });
        long deadlineMillis = steps.length
                * operations.stream().mapToLong(FailedAttempts::deadlineMillis).sum();
        Pacing.awaitEnd(world, client::isIdle, deadlineMillis);
        KeyValueSystem.requireEnded(world, request, deadlineMillis);
        world.runFor(idleMillis());
    }

    /** Uses an outage, because the faults of the world's setup belong to the sweep. The given faults must be equal. */
    private static void failNextWrites(World world, List<Fault> faults) {
        if (!faults.isEmpty()) {
            AtomicInteger writes = new AtomicInteger();
            Predicate<PortCall> fails =
                    call -> !call.operation().startsWith("get ") && writes.getAndIncrement() < faults.size();
            world.outages().begin(fails, faults.getFirst(), FailedAttempts.deadlineMillis(faults));
        }
    }
}
