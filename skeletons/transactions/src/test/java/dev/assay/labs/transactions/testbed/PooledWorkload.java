package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.ActorPool;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Outage;
import java.util.List;

/**
 * Clients with similar names and large numbers share long-lived coordinators. Most executions get a fault, and between
 * them shards move away and back, and old requests arrive again.
 */
public final class PooledWorkload {
    private static final String SEPARATORS = ":/#,|";

    private PooledWorkload() {}

    /** Runs one short history. */
    public static void run(Schedule schedule, TransactionsSolution solution) {
        RandomStream random = schedule.stream("settings");
        List<String> keys = names(random, "key");
        List<String> clients = names(random, "client");
        Deployment deployment =
                Deployment.of(solution).withRandomOwners(random).withSnapshots(Draw.oneOf(random, 0, 0, 0, 3, 5, 8));
        TransactionSystem.run(schedule, deployment, system -> {
            ActorPool<CoordinatorProcess> pool = new ActorPool<>(
                    2,
                    number -> new CoordinatorProcess(system, "shared-" + (number + 1)),
                    CoordinatorProcess::isAvailable);
            StartingState state =
                    StartingState.reachRandom(system, clients.getFirst(), keys.subList(0, 2), Trouble.values());
            // Numbers that are already close to the largest one would overflow.
            long gap = state == StartingState.LARGE_NUMBERS ? 0 : Draw.oneOf(random, 0L, 200L, 1L << 32, 1L << 58);
            for (int step = 0; step < 10; step++) {
                if (schedule.includes("step", step)) {
                    RandomStream draws = schedule.stream("step", step);
                    TransactionClient client = system.client(Draw.from(draws, clients));
                    client.skipNumbers(client.isWaiting() ? 0 : gap);
                    disturb(client.continueAt(pool.next(draws), Programs.random(draws, keys, "v" + step)), draws);
                    moveAndRepeat(system, Shards.of(Draw.from(draws, keys)), draws);
                }
            }
        });
    }

    private static List<String> names(RandomStream random, String stem) {
        List<String> similar = Draw.shuffled(random, Draw.confusables(stem, SEPARATORS));
        return List.of(stem, similar.get(0), random.chance(200) ? "" : similar.get(1));
    }

    private static void disturb(Execution execution, RandomStream random) {
        int call = random.nextInt(Draw.oneOf(random, 6, 9, 18));
        switch (random.nextInt(6)) {
            case 0 -> execution.await();
            case 1 -> execution.outageAt(call, Outage.draw(random, 20_000));
            case 2 -> execution.failAt(call, new Fault.Pause(500L * Draw.scaled(random, 1, 40)));
            case 3 -> execution.failAt(call, Draw.from(random, TransactionSystem.NETWORK_FAULTS));
            default -> execution.failAt(call, new Fault.CrashAfter());
        }
        execution.awaitFault();
    }

    private static void moveAndRepeat(TransactionSystem system, int shard, RandomStream random) {
        ShardedGroups groups = system.groups();
        if (random.chance(400)) {
            List<Integer> first = system.deployment().owners();
            groups.move(shard, Draw.oneOf(random, first.get(shard), Draw.from(random, first), 7));
        }
        if (random.chance(300) && groups.requestCount() > 0) {
            int from = random.nextInt(groups.requestCount());
            groups.repeat(from, Math.min(groups.requestCount(), from + 1 + random.nextInt(6)));
        }
    }
}
