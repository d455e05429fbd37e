package dev.assay.labs.shards.stress;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.kit.port.KeyValues;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.testbed.Changes;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.RetryPace;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.labs.shards.testbed.Start;
import dev.assay.labs.shards.testbed.StartingState;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import java.util.Optional;
import java.util.function.Consumer;

/** A clerk reads and writes one key while its calls fail, its shard moves, and another clerk writes equal values. */
final class RandomClerks {
    private static final int ROUNDS = 6;

    private final ShardedSystem system;
    private final Schedule schedule;
    private final Optional<Start> start;
    private final int shard;
    private final String key;
    private final Participant<KeyValues> client;
    private final Participant<KeyValues> rival;
    private int controllers;
    private long version;

    RandomClerks(ShardedSystem system, Schedule schedule) {
        this.system = system;
        this.schedule = schedule;
        RandomStream random = schedule.stream("key");
        shard = random.nextInt(Configuration.SHARDS);
        key = ShardKeys.in(shard, Draw.text(random, "abcxyz ,:", random.nextInt(12)) + "k");
        start = StartingState.draw(schedule);
        start.ifPresentOrElse(drawn -> drawn.prepare(system), system::initialize);
        client = system.client("a");
        rival = system.client("b");
    }

    /** The next configuration, in which one shard belongs to another group. */
    static Configuration withShardMoved(Configuration now, int shard) {
        return Changes.withOwner(now, shard, now.owner(shard) % 3 + 1);
    }

    void run() {
        for (int round = 0; round < ROUNDS; round++) {
            RandomStream random = schedule.stream("round", round);
            int choice = schedule.choose(9, "round", round);
            if (choice > 0) {
                playRound(choice, random);
            }
        }
    }

    private void playRound(int choice, RandomStream random) {
        Consumer<KeyValues> operation = drawOperation(random);
        Faults outage =
                ShardedSystem.outageOf(system.published().owner(shard), Draw.from(random, ShardedSystem.OUTAGES));
        switch (choice) {
            case 1 -> requireOneCall(operation, random);
            case 2 -> RetryPace.watch(system, outage, client.begin("use an absent group", operation));
            case 3 -> {
                system.await(move(controller().failAt("freeze shard " + shard, new Fault.CrashAfter())));
                RetryPace.watch(system, Faults.none(), client.begin("use a frozen shard", operation));
                controller().run("recover", Controller::recover);
            }
            case 4 -> {
                system.await(move(controller()));
                system.setNetwork(outage);
                client.run("use a shard whose former owner is gone", operation);
            }
            default -> loseTries(operation, random);
        }
        system.awaitAll();
        system.setNetwork(Faults.none());
    }

    /** A read, or a write over the version that the rival has just read and may have replaced. */
    private Consumer<KeyValues> drawOperation(RandomStream random) {
        rival.run("get, and perhaps put", clerk -> {
            version = clerk.get(key).version();
            if (random.chance(400)) {
                clerk.put(key, Draw.oneOf(random, "red", "blue"), version);
            }
        });
        String value = Draw.oneOf(random, "red", "blue");
        return random.chance(300) ? clerk -> clerk.get(key) : clerk -> clerk.put(key, value, version);
    }

    private void requireOneCall(Consumer<KeyValues> operation, RandomStream random) {
        client.run("learn the configuration", clerk -> clerk.get(key));
        system.world().runFor(Draw.scaled(random, 0, 600_000));
        int before = client.calls();
        client.run("use a known owner", operation);
        if (client.calls() - before > 1 && !Conventions.areEnforced()) {
            return; // the testbed bounds the calls of every operation
        }
        Require.matches(
                "calls",
                "A clerk that already knew the current configuration did not make exactly one call for each get() or"
                        + " put().",
                "The number of calls of a clerk that knows the owner",
                1,
                client.calls() - before);
    }

    /** The first tries fail, and the shard may begin to move with the first one. */
    private void loseTries(Consumer<KeyValues> operation, RandomStream random) {
        int[] left = {1 + random.nextInt(3)};
        boolean[] moves = {random.chance(600)};
        system.setNetwork(call -> {
            if (!call.instance().equals("a") || !call.port().startsWith("group") || left[0]-- <= 0) {
                return Faults.NONE;
            }
            if (moves[0]) {
                moves[0] = false;
                move(controller().failAt("install", random.chance(500) ? Faults.NONE : new Fault.Pause(1_000)));
            }
            return Draw.from(random, ShardedSystem.LOSSES);
        });
        client.run("retry", operation);
    }

    private Participant<Controller> controller() {
        return system.controller("c" + ++controllers);
    }

    private Request<?> move(Participant<Controller> process) {
        return process.begin("move the shard", mover -> mover.change(successor(system.published())));
    }

    /** The change of the starting state if that moves the key's shard, and otherwise a move of that shard alone. */
    private Configuration successor(Configuration now) {
        return start.map(drawn -> drawn.awayOrBack(now))
                .filter(next -> next.owner(shard) != now.owner(shard))
                .orElseGet(() -> withShardMoved(now, shard));
    }
}
