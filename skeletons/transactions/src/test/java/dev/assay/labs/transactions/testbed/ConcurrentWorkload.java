package dev.assay.labs.transactions.testbed;

import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.TransactionsSolution;
import dev.assay.labs.transactions.testbed.StartingState.Trouble;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * Clients run random transactions at the same time, while calls fail, coordinators pause and crash, shards move and old
 * requests are repeated. Each schedule draws its own settings, and leaves out some kinds of fault.
 */
public final class ConcurrentWorkload {
    /** This long after the clients have begun, nothing goes wrong any more. */
    private static final long FAULTY_MILLIS = 30_000;

    private static final int MAX_EARLY_RETRIES = 2;
    private static final List<Fault> FAULTS = Stream.concat(
                    TransactionSystem.NETWORK_FAULTS.stream(),
                    Stream.of(
                            new Fault.LateEffect(320),
                            new Fault.CrashAfter(),
                            new Fault.Pause(700),
                            new Fault.Pause(3_000),
                            new Fault.Pause(9_000)))
            .toList();

    private final TransactionSystem system;
    private final Schedule schedule;
    private final World world;
    private final List<String> keys;
    private final int maxThinkMillis;
    private final int clientTimeoutMillis;
    private long calmFromMillis;
    private int activeClients;

    private ConcurrentWorkload(TransactionSystem system, RandomStream random) {
        this.system = system;
        schedule = system.schedule();
        world = system.world();
        keys = Draw.shuffled(random, List.of("a", "b", "c", "d", "e", "f", "g", "h"))
                .subList(0, 2 + random.nextInt(4));
        maxThinkMillis = Draw.oneOf(random, 10, 200, 2_000);
        clientTimeoutMillis = Draw.oneOf(random, 100, 1_000, 3_000);
    }

    /** Runs two to four clients, each with up to this many transactions. */
    public static void run(Schedule schedule, TransactionsSolution solution, int transactionsPerClient) {
        RandomStream random = schedule.stream("settings");
        Deployment deployment = Deployment.of(solution)
                .withOwners(Stream.generate(() -> 1 + random.nextInt(3))
                        .limit(Shards.COUNT)
                        .toList())
                .withSnapshots(Draw.oneOf(random, 0, 0, 0, 7))
                .withLatency(Latency.millis(1, 20));
        TransactionSystem.run(
                schedule,
                deployment,
                system -> new ConcurrentWorkload(system, random).run(random, transactionsPerClient));
    }

    private void run(RandomStream random, int transactionsPerClient) {
        StartingState.reachRandom(system, "client1", keys.subList(0, 2), Trouble.values());
        calmFromMillis = world.nowMillis() + FAULTY_MILLIS;
        List<Fault> kinds = Draw.shuffled(random, FAULTS).subList(0, 2 + random.nextInt(FAULTS.size() - 1));
        Faults faults = Faults.sometimes(schedule, Draw.oneOf(random, 30, 60, 120), kinds);
        system.setNetwork(call -> world.nowMillis() < calmFromMillis ? faults.at(call) : Faults.NONE);
        system.restartProgressTimer(FAULTY_MILLIS);
        activeClients = 2 + random.nextInt(3);
        for (int i = 1; i <= activeClients; i++) {
            new Session("client" + i, transactionsPerClient).think();
        }
        if (random.chance(600)) {
            RandomStream moves = schedule.stream("moves");
            every(Draw.oneOf(random, 70, 500), "move", 0, () -> {
                int shard = Shards.of(Draw.from(moves, keys));
                int group = 1 + moves.nextInt(3);
                return () -> system.groups().move(shard, group);
            });
        }
        if (random.chance(600)) {
            RandomStream duplicates = schedule.stream("duplicates");
            every(Draw.oneOf(random, 30, 200), "duplicate", 0, () -> {
                double position = duplicates.nextDouble();
                return () -> repeatRequestAt(position);
            });
        }
        system.await(() -> activeClients == 0);
        system.setNetwork(Faults.none());
    }

    /** Prefers recent requests. */
    private void repeatRequestAt(double position) {
        int count = system.groups().requestCount();
        if (count > 0) {
            system.groups().repeat(count - 1 - (int) (position * position * count));
        }
    }

    /** Draws an event at every tick, and runs about half of them. A shrinker can leave out any event. */
    private void every(long periodMillis, String label, int tick, Supplier<Runnable> draw) {
        world.after(periodMillis, () -> {
            if (activeClients > 0 && world.nowMillis() < calmFromMillis) {
                Runnable event = draw.get();
                if (schedule.choose(2, label, tick) == 1) {
                    event.run();
                }
                every(periodMillis, label, tick + 1, draw);
            }
        });
    }

    /** One client's transactions. The client retries after a timeout, or sometimes disappears after a crash. */
    private final class Session {
        private final TransactionClient client;
        private final String name;
        private final RandomStream random;
        private final int transactionCount;
        private int answered;
        private int earlyRetries;
        private boolean hasLeft;

        Session(String name, int transactionCount) {
            this.name = name;
            this.transactionCount = transactionCount;
            client = system.client(name);
            random = schedule.stream(name);
        }

        void think() {
            world.after(random.nextInt(maxThinkMillis), () -> {
                earlyRetries = 0;
                client.skipNumbers(random.nextInt(2));
                watch(client.begin(Programs.random(random, keys, name + "." + answered)));
            });
        }

        private void watch(Execution execution) {
            int position = answered;
            execution.request().whenEnded(() -> {
                if (!hasLeft && answered == position && !client.isWaiting()) {
                    if (++answered < transactionCount) {
                        think();
                    } else {
                        leave();
                    }
                }
            });
            checkLater(execution, position);
        }

        private void checkLater(Execution execution, int position) {
            world.after(clientTimeoutMillis, () -> {
                if (answered != position) {
                    return;
                }
                if (execution.hasEnded() && random.chance(200)) {
                    leave();
                } else if (execution.hasEnded() || earlyRetries++ < MAX_EARLY_RETRIES) {
                    watch(client.retry());
                } else {
                    checkLater(execution, position);
                }
            });
        }

        private void leave() {
            hasLeft = true;
            activeClients--;
        }
    }
}
