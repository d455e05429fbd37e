package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.exam.Conventions;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import java.util.List;

/** Scenarios for the time limits in the Javadoc of {@link Coordinator}. */
public final class ProgressLimits {
    private static final long OUTAGE_MILLIS = 60_000;
    /** Enough for a pause that doubles after each abort to exceed the limit. */
    private static final int OVERTAKINGS = 8;

    private ProgressLimits() {}

    /**
     * Pauses a transaction on some shards at each of its calls. Meanwhile, transactions on other keys of each shard
     * must be fast, with only their own group reachable.
     */
    public static void requireIndependence(Schedule schedule, Deployment deployment, List<Integer> shards) {
        String[] keys = shards.stream().map(shard -> keyIn(shard, 0)).toArray(String[]::new);
        long graceMillis = graceMillis(schedule, deployment);
        new Sweeps(schedule).run(new CallSweep(schedule, deployment), "teller", List.of(keys), (system, call) -> {
            Execution paused = system.client("teller").begin(update("red", keys));
            paused.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
            for (int shard : shards) {
                int owner = deployment.owners().get(shard);
                system.disconnect(deployment.owners().stream()
                        .filter(group -> group != owner)
                        .toList());
                system.client("bystander" + shard)
                        .begin(update("blue", keyIn(shard, 1)))
                        .awaitUndelayed(graceMillis);
            }
            system.disconnect(List.of());
            return paused;
        });
    }

    /**
     * Makes all calls of a transaction fail for a minute, and requires that it ends soon afterwards.
     *
     * @param fault how the calls fail
     * @param firstCall the first call that fails, counted from 0
     */
    public static Execution requireRecoveryFromOutage(
            TransactionSystem system, Program program, Fault fault, int firstCall) {
        Execution execution = system.client("teller").begin(program);
        system.setNetwork(_ -> execution.calls() > firstCall ? fault : Faults.NONE);
        system.world().runFor(OUTAGE_MILLIS);
        system.setNetwork(Faults.none());
        return execution.awaitDespiteStalls();
    }

    /** Requires that no earlier trouble holds up a transaction on unused keys, or makes it need other groups. */
    public static void requireIndependenceInEveryState(Schedule schedule, TransactionsSolution solution) {
        Deployment deployment = Deployment.of(solution);
        String[] used = {"a", "b"};
        Explorer.everyCase(
                schedule,
                StartingState.with(Trouble.values()),
                state -> TransactionSystem.run(schedule, deployment, system -> {
                    state.reach(system, "teller", used);
                    system.disconnect(List.of(1));
                    system.client("teller").begin(update("red", "h")).awaitWithOwnGroups();
                    system.disconnect(List.of());
                }));
        // The limit of 200 ms does not apply just after an outage or a move.
        Explorer.everyCase(
                schedule,
                StartingState.with(Trouble.CRASHES, Trouble.PAUSES),
                state -> TransactionSystem.run(schedule, deployment, system -> {
                    int rounds = state == StartingState.OVERTAKEN ? schedule.size("overtakings", OVERTAKINGS) : 1;
                    for (int round = 0; round < rounds; round++) {
                        state.reach(system, "teller", used);
                    }
                    system.client("teller").begin(update("red", "g")).awaitRoughlyUncontended();
                    system.client("rival").begin(update("blue", "h")).awaitRoughlyUncontended();
                }));
    }

    /**
     * The extra time that a graded test of independence gives a slow solution, since another test charges for speed. It
     * is measured on an idle system, because a fixed tolerance would also hide a wait for a lock.
     */
    private static long graceMillis(Schedule schedule, Deployment deployment) {
        if (Conventions.areEnforced()) {
            return 0;
        }
        long[] slowestMillis = {0};
        TransactionSystem.run(schedule.part("idle system"), deployment, system -> {
            for (int shard = 0; shard < deployment.owners().size(); shard++) {
                long began = system.world().nowMillis();
                system.client("teller" + shard)
                        .begin(update("red", keyIn(shard, 0)))
                        .await();
                slowestMillis[0] = Math.max(slowestMillis[0], system.world().nowMillis() - began);
            }
        });
        return Math.clamp(slowestMillis[0] - 200, 0, 800);
    }

    /** Requires that neither earlier transactions, nor waiting ones, nor those on similar keys hold up a transaction. */
    public static void requireIndependenceWhenBusy(Schedule schedule, TransactionsSolution solution) {
        if (!schedule.isRevised("busy shards")) {
            return;
        }
        Deployment deployment = Deployment.of(solution);
        Explorer.everyCase(
                schedule,
                List.of(update("red", "a", "b"), get("a", "b"), put("red", "a")),
                earlier -> TransactionSystem.run(schedule, deployment, system -> {
                    system.client("teller").run(earlier);
                    system.disconnect(List.of(1));
                    system.client("teller").begin(update("blue", "c", "e")).awaitWithOwnGroups();
                    system.disconnect(List.of());
                }));
        // Both clients write the same values, so that mistakes in isolation do not show here.
        Program same = put("red", "Aa", "b");
        long graceMillis = graceMillis(schedule, deployment);
        Sweeps sweeps = new Sweeps(schedule);
        for (String similar : List.of("BB", "Aa0")) {
            sweeps.run(new CallSweep(schedule, deployment), "teller", List.of("Aa", "b"), (system, call) -> {
                Execution paused = system.client("teller").begin(same);
                paused.failAt(call, new Fault.Pause(700)).awaitFault();
                system.client("rival").begin(same);
                system.world().runFor(50);
                system.client("bystander").begin(update("blue", similar)).awaitUndelayed(graceMillis);
                return paused;
            });
        }
        Explorer.everyCase(
                schedule,
                List.of(5, 15, 25, 35),
                delayMillis -> TransactionSystem.run(schedule, deployment, system -> {
                    system.client("teller").begin(same);
                    system.world().runFor(delayMillis);
                    system.client("rival").begin(put("red", "b"));
                    system.awaitAll();
                    for (String name : List.of("bystander", "rival", "teller")) {
                        system.client(name).begin(update(name, "b")).awaitUndelayed(graceMillis);
                    }
                }));
    }
}
