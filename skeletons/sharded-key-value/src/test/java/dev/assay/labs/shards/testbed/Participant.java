package dev.assay.labs.shards.testbed;

import dev.assay.simulator.Lease;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * A process with one controller or one clerk, and what is to go wrong with its calls.
 *
 * @param <T> what runs in it
 */
public final class Participant<T> {
    private record PlannedFault(Predicate<PortCall> isDue, Fault fault, Runnable meanwhile) {}

    private final ShardedSystem system;
    private final Instance process;
    private final T role;
    private final Deque<PlannedFault> planned = new ArrayDeque<>();
    private final Lease firstLife;

    Participant(ShardedSystem system, Instance process, T role) {
        this.system = system;
        this.process = process;
        this.role = role;
        firstLife = process.lease();
    }

    /** Begins something now. It runs when time passes. */
    public Request<?> begin(String what, Consumer<T> work) {
        return system.track(process.begin(what, () -> {
            work.accept(role);
            return "done";
        }));
    }

    /** Begins something, and lets time pass until it has ended or the process has died. */
    public void run(String what, Consumer<T> work) {
        system.await(begin(what, work));
    }

    /** Lets time pass, from within what it has begun. */
    public void sleep(long millis) {
        process.time().sleep(millis);
    }

    /** How many calls it has made, of the store and of groups. */
    public int calls() {
        return process.calls();
    }

    /**
     * Plans a fault. Several strike in the order in which they were planned.
     *
     * @param call counted from 0, which is the next one
     */
    public Participant<T> failAt(int call, Fault fault) {
        return failAt(call, fault, () -> {});
    }

    /** The same, with something that begins at the moment of the call. */
    public Participant<T> failAt(int call, Fault fault, Runnable meanwhile) {
        int index = calls() + call;
        planned.add(new PlannedFault(made -> made.index() == index, fault, meanwhile));
        return this;
    }

    /**
     * Plans a fault for the next call of a kind.
     *
     * @param beginning how the call begins in a trace, such as {@code install} or {@code put config}
     */
    public Participant<T> failAt(String beginning, Fault fault) {
        return failAt(beginning, fault, () -> {});
    }

    /** The same, with something that begins at the moment of the call. */
    public Participant<T> failAt(String beginning, Fault fault, Runnable meanwhile) {
        planned.add(new PlannedFault(made -> made.operation().startsWith(beginning), fault, meanwhile));
        return this;
    }

    /** Whether it is alive, has nothing to do, and has no planned fault left. */
    public boolean isAvailable() {
        return !firstLife.isOver() && process.isIdle() && planned.isEmpty();
    }

    /** Drops the planned faults that have not been injected. */
    public void cancelFaults() {
        planned.clear();
    }

    /** Lets time pass until the planned faults have been injected, or the request has ended without them. */
    void awaitFaults(Request<?> request) {
        system.await(request, planned::isEmpty);
        cancelFaults();
    }

    Instance process() {
        return process;
    }

    Optional<Fault> faultAt(PortCall call) {
        if (planned.isEmpty() || !planned.peek().isDue().test(call)) {
            return Optional.empty();
        }
        PlannedFault due = planned.remove();
        due.meanwhile().run();
        return Optional.of(due.fault());
    }
}
