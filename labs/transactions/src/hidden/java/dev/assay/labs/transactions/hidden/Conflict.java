package dev.assay.labs.transactions.hidden;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.put;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Program.Swap;
import dev.assay.labs.transactions.Program.Update;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.CallSweep;
import dev.assay.labs.transactions.testbed.Deployment;
import dev.assay.labs.transactions.testbed.Execution;
import dev.assay.labs.transactions.testbed.Sweeps;
import dev.assay.labs.transactions.testbed.TransactionClient;
import dev.assay.labs.transactions.testbed.TransactionSystem;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * A transaction that gets a fault, and the transactions that another client then runs on its keys.
 *
 * @param keys the keys that the victim uses, in the order of their shards
 */
record Conflict(Deployment deployment, List<String> keys, Program victim, List<Program> rivals) {
    /** Enough calls to read two shards several times. */
    private static final int INTERRUPTED_CALLS = 12;

    private static final String VICTIM = "victim";

    /** The victim updates three shards in three groups, and the rival updates two of them. */
    static Conflict overlap(Schedule schedule, TransactionsSolution solution) {
        return all(schedule, solution).getFirst();
    }

    /** Both clients update the same two shards. */
    static Conflict twoShards(Schedule schedule, TransactionsSolution solution) {
        return all(schedule, solution).get(1);
    }

    /** The victim writes without reading, so validating its reads does not protect against its old requests. */
    static Conflict blindWrites(Schedule schedule, TransactionsSolution solution) {
        return all(schedule, solution).get(3);
    }

    /** The victim updates two shards, and the rival only the second. The victim's reads of the first stay valid. */
    static Conflict secondShardOnly(Schedule schedule, TransactionsSolution solution) {
        Conflict both = twoShards(schedule, solution);
        return of(both.deployment, both.victim, update("blue", both.keys.getLast()));
    }

    /** The victim reads two shards, and the rival swaps their values. Every second swap restores the old values. */
    static Conflict readDuringSwaps(Schedule schedule, TransactionsSolution solution) {
        Conflict both = twoShards(schedule, solution);
        String first = both.keys.getFirst();
        String last = both.keys.getLast();
        return of(both.deployment, get(first, last), new Swap(first, last));
    }

    /** The conflicts that are the most sensitive to lost and repeated writes, and those that invite a shorter protocol. */
    static List<Conflict> basic(Schedule schedule, TransactionsSolution solution) {
        List<Conflict> writers = all(schedule, solution).subList(0, 4);
        return Stream.concat(writers.stream(), shortcuts(schedule, solution).stream())
                .toList();
    }

    /** The victim only reads, writes a single key, or reads one shard and writes another in the same group. */
    static List<Conflict> shortcuts(Schedule schedule, TransactionsSolution solution) {
        if (!schedule.isRevised("shortcuts")) {
            return List.of();
        }
        Conflict both = blindWrites(schedule, solution);
        String x = both.keys.getFirst();
        String y = both.keys.getLast();
        Deployment oneGroup = both.deployment.withOwners(Collections.nCopies(Shards.COUNT, 1));
        return List.of(
                of(both.deployment, get(x, y), update("blue", x, y)),
                of(both.deployment, put("red", x), update("blue", x)),
                of(oneGroup, new Update("red", Set.of(x), Set.of(y)), update("blue", x, y)));
    }

    static List<Conflict> all(Schedule schedule, TransactionsSolution solution) {
        // Three consecutive shards belong to three different groups.
        int lowest = schedule.stream("shards").nextInt(Shards.COUNT - 2);
        String x = keyIn(lowest, 0);
        String y = keyIn(lowest + 1, 0);
        String z = keyIn(lowest + 2, 0);
        String nextToX = keyIn(lowest, 1);
        String nextToY = keyIn(lowest + 1, 1);
        Deployment spread = Deployment.of(solution);
        Deployment oneGroup = spread.withOwners(Collections.nCopies(Shards.COUNT, 1));
        return List.of(
                of(spread, update("red", x, y, z), update("blue", y, z)),
                of(spread, update("red", x, z), update("blue", x, z)),
                of(spread, update("red", y, nextToY), update("blue", x, y), update("green", nextToY)),
                of(spread, put("red", x, y), get(x, y), update("blue", x, y)),
                of(oneGroup, update("red", x, y), update("blue", y), update("green", x)),
                // Write skew: each transaction reads what the other one writes.
                of(spread, new Update("red", Set.of(x), Set.of(z)), new Update("blue", Set.of(z), Set.of(x))),
                of(spread, new Update("red", Set.of(z), Set.of(x)), new Update("blue", Set.of(x), Set.of(z))),
                of(spread, get(x, z), get(x, z), put("blue", x, z)),
                of(spread, get(x, z), put("blue", x), put("green", z), put("grey", x)),
                of(spread, put("red", x, z), put("blue", x, z)),
                // In each shard, only some of the rival's keys are locked.
                of(spread, update("red", x, nextToY), get(x, nextToX, y, nextToY)));
    }

    private static Conflict of(Deployment deployment, Program victim, Program... rivals) {
        List<String> keys = Stream.concat(victim.reads().stream(), victim.writes().stream())
                .distinct()
                .sorted(Comparator.comparingInt(Shards::of).thenComparing(Comparator.naturalOrder()))
                .toList();
        return new Conflict(deployment, keys, victim, List.of(rivals));
    }

    Conflict withSnapshots(int interval) {
        return new Conflict(deployment.withSnapshots(interval), keys, victim, rivals);
    }

    /** Injects the fault at each of the victim's calls in turn, and then runs the rest of the scenario. */
    void sweep(Sweeps sweeps, Fault fault, Consumer<TransactionSystem> rest) {
        sweep(sweeps, (system, call) -> {
            Execution execution = strike(system, call, fault);
            rest.accept(system);
            return execution;
        });
    }

    /** Runs a scenario on the victim's keys for each call in turn. */
    void sweep(Sweeps sweeps, CallSweep.Scenario scenario) {
        sweeps.run(new CallSweep(sweeps.schedule(), deployment), VICTIM, keys, scenario);
    }

    /** Gives the keys different values. Then pauses the victim before each of its first calls, all in one run. */
    void betweenCalls(Schedule schedule, Consumer<TransactionSystem> duringPause) {
        betweenCalls(schedule, keys, duringPause);
        if (schedule.isRevised("empty values")) {
            // A solution may drop the version of a key together with its empty value.
            betweenCalls(schedule, List.of(keys.getFirst()), duringPause);
            betweenCalls(schedule, List.of(keys.getLast()), duringPause);
        }
    }

    private void betweenCalls(Schedule schedule, List<String> written, Consumer<TransactionSystem> duringPause) {
        TransactionSystem.run(schedule, deployment, system -> {
            system.client("setup").run(put("first", written.toArray(String[]::new)));
            Execution execution = victimClient(system).begin(victim);
            for (int call = 0; call < INTERRUPTED_CALLS && !execution.hasEnded(); call++) {
                execution.failAt(call, TransactionSystem.LONG_PAUSE).awaitFault();
                duringPause.accept(system);
            }
        });
    }

    /** What follows the victim's fault in a sweep over pairs of calls. */
    interface SecondFault {
        /** Begins another execution, injects a fault at the given call, and returns the execution. */
        Execution inject(TransactionSystem system, Execution victim, int call);
    }

    /** The same for each pair of a call of the victim and a call of a second execution. */
    void sweepPairs(Sweeps sweeps, Fault fault, SecondFault second) {
        var victimCalls =
                new CallSweep(sweeps.schedule(), deployment, 7, 7).calls((system, call) -> strike(system, call, fault));
        for (int victimCall : victimCalls) {
            sweeps.run(
                    new CallSweep(sweeps.schedule(), deployment, 5, 8),
                    VICTIM,
                    keys,
                    (system, call) -> second.inject(system, strike(system, victimCall, fault), call));
        }
    }

    Execution strike(TransactionSystem system, int call, Fault fault) {
        return victimClient(system).begin(victim).failAt(call, fault).awaitFault();
    }

    static TransactionClient victimClient(TransactionSystem system) {
        return system.client(VICTIM);
    }

    /** Runs the rival's transactions, while the victim's coordinator is paused or has crashed. */
    void runRivalsInTime(TransactionSystem system) {
        rivals.forEach(program -> system.client("rival").begin(program).awaitDespiteStalls());
    }

    /** The same without the time limit, which does not apply to lost or repeated requests and to moves. */
    void runRivals(TransactionSystem system) {
        rivals.forEach(system.client("rival")::run);
    }

    /** Gets the victim an answer from a new coordinator, if it has none. */
    static void retry(TransactionSystem system) {
        if (victimClient(system).isWaiting()) {
            victimClient(system).retry().await();
        }
    }

    /**
     * Runs two more transactions of the victim on other keys of its lowest and highest shard. They overwrite what these
     * shards remember about the client, but release no lock on the earlier keys.
     */
    void runNext(TransactionSystem system) {
        victimClient(system).run(update("next", keyIn(Shards.of(keys.getFirst()), 2)));
        victimClient(system).run(update("last", keyIn(Shards.of(keys.getLast()), 2)));
    }
}
