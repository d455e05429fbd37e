package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Shards;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Outage;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

/**
 * What has happened before a scenario begins. Afterwards, the scenario's client and the client {@code rival} have their
 * answers, and every shard is at its first owner.
 */
public enum StartingState {
    /** Nothing has happened. */
    EMPTY,
    /** The client has written each key alone, so its shards know different numbers. It takes the rival's coordinator. */
    USED,
    /** Both clients have used the same number, which is close to the largest one. */
    LARGE_NUMBERS,
    /** The client's coordinator has been cut off for a while. */
    AFTER_OUTAGE(Trouble.FAILED_CALLS),
    /** Another client is in the middle of reading the keys, and will soon finish. */
    EARLIER_READER(Trouble.PAUSES),
    /** A writer is halfway, and will soon finish. Its name and number, written together, equal the client's. */
    EARLIER_WRITER(Trouble.PAUSES),
    /** A writer has crashed halfway. */
    ABANDONED_WRITER(Trouble.CRASHES),
    /** A writer has crashed before its last call. */
    ABANDONED_COMMIT(Trouble.CRASHES),
    /** The rival has overtaken the client's previous transaction. */
    OVERTAKEN(Trouble.PAUSES),
    /** The client's coordinator has woken up to find that its previous client had retried and moved on. */
    SUPERSEDED(Trouble.PAUSES),
    /** The shards have been at another group, which both clients' coordinators take for their owner. */
    STALE_OWNERS(Trouble.MOVES);

    /** What a solution has to survive. A test uses only the states whose trouble it has anyway. */
    public enum Trouble {
        NONE,
        FAILED_CALLS,
        CRASHES,
        PAUSES,
        MOVES
    }

    private final Trouble trouble;

    StartingState() {
        this(Trouble.NONE);
    }

    StartingState(Trouble trouble) {
        this.trouble = trouble;
    }

    /** The states that have no other trouble than this, beginning with {@link #EMPTY}. */
    static List<StartingState> with(Trouble... allowed) {
        return Stream.of(values())
                .filter(state ->
                        state.trouble == Trouble.NONE || List.of(allowed).contains(state.trouble))
                .toList();
    }

    /**
     * Begins a random workload in a state that has no other trouble than this, and returns the state. Half of the
     * schedules stay {@link #EMPTY}, because faults at random calls hit a short history more often.
     */
    public static StartingState reachRandom(
            TransactionSystem system, String client, List<String> keys, Trouble... allowed) {
        Schedule schedule = system.schedule();
        if (!schedule.isRevised("starting states")) {
            return EMPTY;
        }
        RandomStream random = schedule.stream("random starting state");
        StartingState state = random.chance(500) ? Draw.from(random, with(allowed)) : EMPTY;
        state.reach(system, client, keys.toArray(String[]::new));
        return state;
    }

    /** The scenario, begun in this state and followed by a write of its keys. */
    CallSweep.Scenario before(String client, String[] keys, CallSweep.Scenario scenario) {
        return (system, call) -> {
            reach(system, client, keys);
            Execution execution = scenario.run(system, call);
            system.requireWritable(keys);
            return execution;
        };
    }

    /** Brings a new system into this state, for a scenario in which the named client uses these keys. */
    void reach(TransactionSystem system, String name, String[] keys) {
        TransactionClient client = system.client(name);
        TransactionClient rival = system.client("rival");
        Program old = update("old", keys);
        switch (this) {
            case EMPTY -> {}
            case USED -> {
                Stream.of(keys).forEach(key -> client.run(put("old", key)));
                rival.skipNumbers(keys.length);
                rival.run(get(keys));
                client.useCoordinatorOf(rival);
            }
            case LARGE_NUMBERS -> {
                for (TransactionClient one : List.of(client, rival)) {
                    one.skipNumbers(Long.MAX_VALUE - 1_000);
                    one.run(old);
                }
            }
            case AFTER_OUTAGE ->
                client.begin(old)
                        .outageAt(1, new Outage(Outage.Scope.CALLER, new Fault.LostRequest(), 8_000))
                        .awaitOutage()
                        .await();
            case EARLIER_READER -> stallHalfway(system, "early", get(keys), new Fault.Pause(400));
            case EARLIER_WRITER -> {
                stallHalfway(system, name + "1", old, new Fault.Pause(400));
                client.skipNumbers(10);
            }
            case ABANDONED_WRITER -> stallHalfway(system, "absent", old, new Fault.CrashBefore());
            case ABANDONED_COMMIT -> {
                int last = countCalls(system, old) - 1;
                system.client("absent")
                        .begin(old)
                        .failAt(last, new Fault.CrashBefore())
                        .await();
            }
            case OVERTAKEN -> {
                stallHalfway(system, name, old, TransactionSystem.LONG_PAUSE);
                rival.run(old);
                system.awaitAll();
            }
            case SUPERSEDED -> {
                stallHalfway(system, "rival", old, TransactionSystem.LONG_PAUSE);
                client.useCoordinatorOf(rival);
                rival.retryIfWaiting();
                rival.run(old);
                system.awaitAll();
            }
            case STALE_OWNERS -> {
                system.groups().moveTo(Collections.nCopies(Shards.COUNT, 9));
                client.run(old);
                rival.run(old);
                system.groups().moveTo(system.deployment().owners());
            }
        }
    }

    /** After half of its calls, a transaction holds locks in most protocols. */
    private static void stallHalfway(TransactionSystem system, String client, Program program, Fault fault) {
        int call = (countCalls(system, program) + 1) / 2;
        system.client(client).begin(program).failAt(call, fault).awaitFault();
    }

    private static int countCalls(TransactionSystem system, Program program) {
        return system.client("setup").begin(program).await().calls();
    }
}
