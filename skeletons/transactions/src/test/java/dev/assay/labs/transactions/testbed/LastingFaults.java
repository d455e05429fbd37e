package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Sweeps in which a fault lasts or repeats. A teller updates two keys in different groups. It also works before and
 * after that, because a coordinator that has given up may do harm only when its client moves on.
 */
public final class LastingFaults {
    static final long DAYS_MILLIS = 200_000_000;

    /** Calls of student code may nest 9,000 deep. */
    private static final int LONG_STREAK = 9_100;

    private static final Fault CRASH = new Fault.CrashAfter();
    private static final Outage REFUSALS = new Outage(Outage.Scope.LINK, new Fault.Refused(), 15_000);
    private static final Outage SILENCE = new Outage(Outage.Scope.LINK, new Fault.LostRequest(), 70_000);
    private static final Outage CUT_OFF = new Outage(Outage.Scope.CALLER, new Fault.Refused(), 8_000);

    private final Schedule schedule;
    private final Deployment deployment;
    private final Sweeps sweeps;
    private final CallSweep sweep;
    private final String[] keys;

    /** The schedule chooses the shards, and starting states without faults. */
    public LastingFaults(Schedule schedule, TransactionsSolution solution) {
        this(schedule, solution, Trouble.NONE);
    }

    /** The schedule chooses the shards, and starting states that have no other trouble than this. */
    public LastingFaults(Schedule schedule, TransactionsSolution solution, Trouble... allowed) {
        sweeps = new Sweeps(schedule, allowed);
        this.schedule = schedule;
        deployment = Deployment.of(solution);
        sweep = new CallSweep(schedule, deployment, 4, 8);
        int shard = schedule.stream("shards").nextInt(Shards.COUNT - 1);
        keys = new String[] {keyIn(shard, 0), keyIn(shard + 1, 0)};
    }

    /** An outage begins at each call. */
    public void outages() {
        sweep(
                sweep,
                (system, call) ->
                        begin(system).outageAt(call, REFUSALS).awaitOutage().awaitDespiteStalls());
        sweep(
                sweep,
                (system, call) ->
                        begin(system).outageAt(call, SILENCE).awaitOutage().awaitDespiteStalls());
        // The refusals say nothing about the first try.
        sweep(sweep, (system, call) -> {
            Execution execution = begin(system).failAt(call, new Fault.LostReply());
            return execution.outageAt(
                    made -> execution.calls() > call && !made.port().equals(ShardedGroups.DIRECTORY), REFUSALS);
        });
        Outage lostReplies = new Outage(Outage.Scope.LINK, new Fault.LostReply(), 15_000);
        sweep(sweep, (system, call) -> begin(system).outageAt(call, lostReplies));
        sweep(sweep, (system, call) -> {
            teller(system).run(get(keys));
            system.client("rival").run(update("blue", keys));
            return teller(system).begin(get(keys)).outageAt(call, CUT_OFF);
        });
        Outage minutes = new Outage(Outage.Scope.CALLER, new Fault.LostRequest(), 450_000);
        sweep(
                new CallSweep(schedule, deployment, 0, 1),
                (system, call) ->
                        begin(system).outageAt(call, minutes).awaitOutage().awaitDespiteStalls());
        if (schedule.isRevised("long streaks")) {
            // A transaction on one key has the shortest time limit, and may have a protocol of its own.
            sweep(
                    sweep,
                    (system, call) ->
                            teller(system).begin(update("red", keys[0])).outageAt(call, SILENCE));
            Explorer.tryOne(schedule, () -> refuseForLong(isToOwnerOf(keys[1])));
            Explorer.tryOne(schedule, () -> refuseForLong(call -> call.port().equals(ShardedGroups.DIRECTORY)));
        }
    }

    /** Refuses enough calls to exhaust a generous retry limit, or the stack of a coordinator that retries by recursion. */
    private void refuseForLong(Predicate<PortCall> isRefused) {
        TransactionSystem.run(schedule, deployment, system -> {
            AtomicInteger left = new AtomicInteger(schedule.size("refusals", LONG_STREAK));
            system.setNetwork(
                    call -> isRefused.test(call) && left.getAndDecrement() > 0 ? new Fault.Refused() : Faults.NONE);
            Execution execution = teller(system).begin(update("red", keys));
            system.world()
                    .runUntilPure(
                            () -> execution.hasEnded() || left.get() <= 0 || execution.calls() > 4 * LONG_STREAK,
                            DAYS_MILLIS);
            system.setNetwork(Faults.none());
            moveOn(system);
        });
    }

    /** A coordinator crashes at each call. The next one, a rival's or the teller's, cannot reach one of the groups. */
    public void outagesInRecovery() {
        for (int away = 0; away < keys.length; away++) {
            Predicate<PortCall> isToGroup = isToOwnerOf(keys[away]);
            Program rival = update("blue", keys[1 - away]);
            afterCrash(system -> system.client("rival").begin(rival).outageAt(isToGroup, SILENCE));
            afterCrash(system -> {
                if (teller(system).isWaiting()) {
                    teller(system).retry().outageAt(isToGroup, REFUSALS);
                }
            });
        }
    }

    /** A coordinator is cut off or paused for days at each call, so a rival takes it for crashed. */
    public void apparentCrashes() {
        sweep(sweep, (system, call) -> {
            Execution execution =
                    begin(system).failAt(call, new Fault.Pause(DAYS_MILLIS)).awaitFault();
            system.world().runFor(DAYS_MILLIS - 60_000);
            system.client("rival").run(update("blue", keys[1]));
            return execution.failAt(execution.calls(), new Fault.LostRequest());
        });
        sweep(sweep, (system, call) -> {
            Execution execution = begin(system).outageAt(call, CUT_OFF).awaitFault();
            system.client("rival").run(update("blue", keys[1]));
            return execution;
        });
    }

    /** One coordinator cleans up after the teller twice: after two attempts, or after two transactions. */
    public void repeatedCrashes() {
        CallSweep.Scenario crash =
                (system, call) -> begin(system).failAt(call, CRASH).await();
        for (int first : sweep.calls(crash)) {
            for (boolean movesOn : List.of(false, true)) {
                sweeps.run(new CallSweep(schedule, deployment, 0, 5), "teller", List.of(keys), (system, call) -> {
                    crash.run(system, first);
                    updateEachKey(system, "blue");
                    if (movesOn) {
                        teller(system).retryIfWaiting();
                    }
                    Execution second = teller(system).isWaiting()
                            ? teller(system).retry()
                            : teller(system).begin(update("grey", keys));
                    second.failAt(call, CRASH).await();
                    updateEachKey(system, "green");
                    return second;
                });
            }
        }
    }

    /** A rival overtakes one execution at every second call, so that it may need dozens of attempts. */
    public void repeatedAborts() {
        TransactionSystem.run(schedule, deployment, system -> {
            Execution execution = begin(system);
            for (int left = schedule.size("rivals", 200); left > 0 && !execution.hasEnded(); left--) {
                execution
                        .failAt(execution.calls() + 1, TransactionSystem.LONG_PAUSE)
                        .awaitFault();
                system.client("rival").run(update("blue" + left, keys));
            }
            moveOn(system);
        });
    }

    /** From each call on, the shards move back and forth between any two calls. */
    public void repeatedMoves() {
        for (int moves : List.of(2, 24)) {
            sweep(sweep, (system, call) -> {
                Execution execution = begin(system);
                for (int move = 0; move < moves && !execution.hasEnded(); move++) {
                    execution.failAt(call + move, new Fault.Pause(100)).awaitFault();
                    system.groups().moveTo(move % 2 == 0 ? newOwners() : deployment.owners());
                }
                return execution;
            });
        }
    }

    /** A group stops answering and then loses its shards: at each call, and while a rival cleans up after a crash. */
    public void retirements() {
        for (Fault fault : List.of(new Fault.Refused(), new Fault.LostRequest())) {
            Outage outage = new Outage(Outage.Scope.TARGET, fault, 4_000);
            sweep(sweep, (system, call) -> retire(system, begin(system).outageAt(call, outage), fault));
            for (int away = 0; away < keys.length; away++) {
                Predicate<PortCall> isToGroup = isToOwnerOf(keys[away]);
                Program rival = update("blue", keys[1 - away]);
                afterCrash(system ->
                        retire(system, system.client("rival").begin(rival).outageAt(isToGroup, outage), fault));
            }
        }
    }

    /** When the outage ends, new groups take over. The old ones answer no call until the execution has ended. */
    private Execution retire(TransactionSystem system, Execution execution, Fault fault) {
        execution.awaitOutage();
        system.groups().moveTo(newOwners());
        system.setNetwork(call -> system.groups().isToRetiredGroup(call) ? fault : Faults.NONE);
        try {
            execution.await();
        } catch (Violation violation) {
            String cause = "after an outage, all shards moved to new groups and the old groups stayed down";
            throw violation.during(cause, cause);
        }
        system.groups().moveTo(deployment.owners());
        return execution;
    }

    private List<Integer> newOwners() {
        return deployment.owners().stream().map(owner -> owner + 1_000).toList();
    }

    private Predicate<PortCall> isToOwnerOf(String key) {
        String group = ShardedGroups.name(deployment.owners().get(Shards.of(key)));
        return call -> call.port().equals(group);
    }

    private void sweep(CallSweep calls, CallSweep.Scenario scenario) {
        sweeps.run(calls, "teller", List.of(keys), (system, call) -> {
            Execution execution = scenario.run(system, call);
            moveOn(system);
            return execution;
        });
    }

    private void afterCrash(Consumer<TransactionSystem> recovery) {
        sweep(sweep, (system, call) -> {
            Execution crashed = begin(system).failAt(call, CRASH).await();
            recovery.accept(system);
            return crashed;
        });
    }

    private Execution begin(TransactionSystem system) {
        teller(system).run(put("first", keys));
        return teller(system).begin(update("red", keys));
    }

    private void updateEachKey(TransactionSystem system, String label) {
        for (String key : keys) {
            system.client("rival").begin(update(label, key)).awaitDespiteStalls();
        }
    }

    /** Replaces what the shards remember about the teller, without touching the keys that it may have left locked. */
    private void moveOn(TransactionSystem system) {
        system.awaitAll();
        teller(system).retryIfWaiting();
        for (String key : keys) {
            teller(system).run(update("next", keyIn(Shards.of(key), 1)));
        }
    }

    private static TransactionClient teller(TransactionSystem system) {
        return system.client("teller");
    }
}
