package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.get;
import static dev.assay.labs.transactions.testbed.Programs.keyIn;
import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.labs.transactions.Program;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import java.util.Collections;
import java.util.List;

/**
 * A few transactions stall on the same keys, often as readers, and resume in any order. In between, single shards move,
 * replicas are replaced and requests arrive again. Then a rival writes, which shows whether a lock was lost.
 */
public final class OverlapWorkload {
    /** The first and the last key are in one shard. They are unrelated, have one hash code, or share a prefix. */
    private static final List<List<String>> KEYS =
            List.of(List.of("a", "b", "g"), List.of("Aa", "b", "BB"), List.of("b", "a", "b0"));

    /** The same for the names of clients. */
    private static final List<List<String>> CLIENTS =
            List.of(List.of("ann", "bob", "eve"), List.of("AaAa", "AaBB", "BBBB"), List.of("c", "c:1", "c0"));

    private final TransactionSystem system;
    private final List<String> keys;

    private OverlapWorkload(TransactionSystem system, List<String> keys) {
        this.system = system;
        this.keys = keys;
    }

    /** Runs one short history. */
    public static void run(Schedule schedule, TransactionsSolution solution) {
        RandomStream random = schedule.stream("settings");
        Deployment spread = Deployment.of(solution).withSnapshots(Draw.oneOf(random, 0, 0, 0, 0, 0, 4));
        Deployment deployment = random.chance(300) ? spread.withOwners(Collections.nCopies(Shards.COUNT, 1)) : spread;
        List<String> keys = Draw.from(random, KEYS);
        TransactionSystem.run(schedule, deployment, system -> new OverlapWorkload(system, keys).run(random));
    }

    private void run(RandomStream random) {
        Schedule schedule = system.schedule();
        List<String> clients = Draw.from(random, CLIENTS);
        String[] shared = {keys.get(0), keys.get(1)};
        Draw.oneOf(random, StartingState.values()).reach(system, clients.getFirst(), shared);
        int readerPermille = Draw.oneOf(random, 0, 500, 900);
        for (int step = 0; step < 4; step++) {
            if (schedule.includes("step", step)) {
                RandomStream draws = schedule.stream("step", step);
                TransactionClient client = system.client(clients.get(step % clients.size()));
                Program program = draws.chance(readerPermille) ? get(shared) : program(draws, "v" + step);
                stall(client.isWaiting() ? client.retry() : client.begin(program), draws);
                disturbGroups(draws);
                if (draws.chance(250 * step)) {
                    system.client("rival").run(update("blue" + step, shared));
                }
            }
        }
        system.awaitAll();
        for (String name : clients) {
            if (random.chance(400)) {
                system.client(name).retryIfWaiting();
                system.client(name).run(update("next", keyIn(Shards.of(Draw.from(random, keys)), 2)));
            }
        }
        disturbGroups(random);
        system.requireWritable(keys.toArray(String[]::new));
    }

    private Program program(RandomStream random, String label) {
        return random.chance(250) ? update(label, keys.getLast()) : Programs.random(random, keys, label);
    }

    private static void stall(Execution execution, RandomStream random) {
        int call = 2 + random.nextInt(Draw.oneOf(random, 3, 6, 16));
        if (random.chance(300)) {
            execution.failAt(random.nextInt(call), Draw.from(random, TransactionSystem.NETWORK_FAULTS));
            call += 2;
        }
        Fault fault = Draw.oneOf(
                random, new Fault.Pause(20_000), new Fault.Pause(3_000), new Fault.Pause(300), new Fault.CrashAfter());
        execution.failAt(call, fault).awaitFault();
    }

    private void disturbGroups(RandomStream random) {
        ShardedGroups groups = system.groups();
        if (random.chance(250)) {
            groups.move(Shards.of(Draw.from(random, keys)), 1 + random.nextInt(3));
        }
        if (random.chance(150)) {
            groups.replaceReplicas();
        }
        if (random.chance(300)) {
            int count = groups.requestCount();
            for (int left = Math.min(count, 1 + random.nextInt(16)); left > 0; left--) {
                groups.repeat(count - 1 - random.nextInt(Math.min(count, 30)));
            }
        }
    }
}
