package dev.assay.labs.shards.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.RetryPace;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.labs.shards.testbed.Start;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Request;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Clerks of the submission, with the reference's groups and controllers. */
@Part(id = "D", title = "Clerks")
final class ClerkChecks {
    /** How late a call can arrive, according to the contract. */
    private static final long MAX_DELAY_MILLIS = 4_000;
    /** Of the shard that {@link #WITHOUT_GROUP_ONE} moves first. */
    private static final String KEY = ShardKeys.in(0, "k");
    private static final Configuration WITHOUT_GROUP_ONE = new Configuration(2, List.of(40, 40, 2, 2, 3, 3));
    private static final Start START = Start.firstChange(WITHOUT_GROUP_ONE);
    private static final List<Consumer<KeyValues>> OPERATIONS = List.of(
            clerk -> Require.matches(
                    "get",
                    "A clerk's get() did not return the version and value that had been written before.",
                    "The value that was written before",
                    new Versioned<>(1, "one"),
                    clerk.get(KEY)),
            clerk -> Require.matches(
                    "put",
                    "A clerk's put() did not return DONE for a write over the current version that reached the"
                            + " shard's owner once.",
                    "The result of a write that reaches its owner once",
                    PutResult.DONE,
                    clerk.put(KEY, "two", 1)));

    /** A quick move is over before a clerk's time-out; during a slow one its next try is answered with NotHere. */
    private enum ShardMove { NONE, QUICK, SLOW }

    /** Initializes the service; gives a client that has written the key once, and so knows the configuration. */
    private static Participant<KeyValues> firstClient(ShardedSystem system) {
        return firstClient(system, START);
    }

    private static Participant<KeyValues> firstClient(ShardedSystem system, Start start) {
        start.prepare(system);
        Participant<KeyValues> client = system.client("a");
        client.run("put", clerk -> clerk.put(KEY, "one", 0));
        return client;
    }

    private static Request<?> removeGroupOne(Participant<Controller> process) {
        return process.begin("change to 2", controller -> controller.change(WITHOUT_GROUP_ONE));
    }

    /** Three operations in every shard: a write over a wrong version, a read, and a write over the right one. */
    private static void visitEveryShard(KeyValues clerk) {
        for (int shard = 0; shard < Configuration.SHARDS; shard++) {
            String key = ShardKeys.in(shard, "humidity");
            clerk.put(key, "never", 1_000);
            long version = clerk.get(key).version();
            clerk.put(key, "v" + version, version);
        }
    }

    @Test
    @Check(
            id = "D1",
            title = "Clerks follow the shards, and each operation makes one call",
            points = 4,
            hint = "Cache the configuration until an attempt fails, and then cache the new one. Send every"
                    + " operation to the owner once, and do not cache values.",
            hintFor = {"calls"})
    void clerksFollowShards(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofClerks(solution, schedules, runs -> runs.run(system -> {
            List<Participant<KeyValues>> clients = List.of(firstClient(system), system.client("b"));
            Participant<Controller> mover = system.controller("c1");
            for (int changes = 1; changes <= 3; changes++) {
                for (int made = 0; made < changes; made++) {
                    mover.run("change", controller -> controller.change(Reconfigurations.after(system.published())));
                }
                for (Participant<KeyValues> client : clients) {
                    if (changes == 3 && runs.schedule().includes("caching after a timeout")) {
                        client.failAt("put", new Fault.LostRequest());
                    }
                    client.run("visit every shard", ClerkChecks::visitEveryShard);
                    system.world().runFor(60_000);
                    int before = client.calls();
                    client.run("visit every shard", ClerkChecks::visitEveryShard);
                    int calls = client.calls() - before;
                    int operations = 3 * Configuration.SHARDS;
                    // A clerk without a cache needs two calls for each operation.
                    Require.that(
                            "calls",
                            calls >= operations && !Conventions.exceeds(calls, operations, 2L * operations - 1),
                            "A clerk that already knew the current configuration did not make exactly one call for"
                                    + " each get() or put().",
                            "A clerk that knew the configuration made " + calls + " calls for " + operations + " operations.");
                }
            }
        }));
    }

    @Test
    @Check(id = "D2", title = "Attempts of a write fail while its shard moves or stays", points = 5)
    @AlsoRuns(stress = "ShardsStress#clerkPauses", schedules = 1, submitted = "clerk")
    void doubtMovesAlong(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofClerks(solution, schedules, runs -> {
            sweepFailedWrites(runs);
            if (runs.schedule().includes("attempt just before its retry")) {
                long[] retryMillis = {0};
                ShardedSystem.run(runs.schedule(), runs.deployment(),
                        system -> retryMillis[0] = millisUntilRetry(system, new Fault.LostRequest()));
                Fault late = new Fault.LateEffect(Math.clamp(retryMillis[0], 1, MAX_DELAY_MILLIS));
                runs.run(system -> millisUntilRetry(system, late));
            }
        });
    }

    /** Runs a write whose first attempt fails, and returns the time between its first two attempts. */
    private static long millisUntilRetry(ShardedSystem system, Fault fault) {
        long[] sentMillis = new long[2];
        firstClient(system)
                .failAt("put", fault, () -> sentMillis[0] = system.world().nowMillis())
                .failAt("put", Faults.NONE, () -> sentMillis[1] = system.world().nowMillis())
                .run("put", clerk -> clerk.put(KEY, "two", 1));
        return sentMillis[1] - sentMillis[0];
    }

    private static void sweepFailedWrites(ShardedRuns runs) {
        runs.sweep(START, 5, (start, cases) -> {
            for (Fault first : ShardedSystem.LOSSES) {
                for (Fault second : List.of(Faults.NONE, new Fault.Refused(), new Fault.LostReply())) {
                    for (ShardMove move : ShardMove.values()) {
                        cases.add(system -> writeWithFaults(system, start, first, second, move, false));
                        cases.add(system -> writeWithFaults(system, start, first, second, move, true));
                    }
                }
            }
        });
    }

    private static void writeWithFaults(
            ShardedSystem system, Start start, Fault first, Fault second, ShardMove move, boolean isOvertaken) {
        Participant<KeyValues> client = firstClient(system, start);
        if (isOvertaken) {
            system.client("b").run("put", clerk -> clerk.put(KEY, "two", 1));
        }
        client.failAt("put", first, () -> {
            if (move != ShardMove.NONE) {
                Fault delay = move == ShardMove.SLOW ? new Fault.Pause(1_500) : Faults.NONE;
                system.controller("c1").failAt("install", delay)
                        .begin("change to " + start.next().number(), controller -> controller.change(start.next()));
            }
        });
        client.failAt("put", second).run("put, get, put", clerk -> {
            clerk.put(KEY, "two", 1);
            Require.matches(
                    "get",
                    "After a put() whose first attempts failed, a clerk's get() did not return the written value with"
                            + " the version raised by exactly one.",
                    "The value after a write",
                    new Versioned<>(2, "two"),
                    clerk.get(KEY));
            clerk.put(KEY, "late", 1);
        });
    }

    @Test
    @Check(id = "D3", title = "A shard is frozen, or its group is unreachable, for a long time", points = 3)
    @AlsoRuns(stress = "ShardsStress#clerkOutages", schedules = 1, submitted = "clerk")
    @AlsoRuns(stress = "ShardsStress#clerkDetours", schedules = 1, submitted = "clerk")
    void clerkWaitsForShard(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofClerks(solution, schedules, runs -> OPERATIONS.forEach(operation -> {
            runs.run(system -> {
                Participant<KeyValues> client = firstClient(system);
                system.await(removeGroupOne(system.controller("c1").failAt("freeze", new Fault.CrashAfter())));
                RetryPace.watch(system, Faults.none(), client.begin("use a frozen shard", operation));
                system.controller("c2").run("recover", Controller::recover);
            });
            ShardedSystem.OUTAGES.forEach(outage -> runs.run(system -> RetryPace.watch(system,
                    ShardedSystem.outageOf(1, outage), firstClient(system).begin("use an absent group", operation))));
        }));
    }

    @Test
    @Check(
            id = "D4",
            title = "A group has left and is switched off",
            points = 2,
            hint = "A group that has left may never answer NotHere. Catch OutcomeUnknown and Unavailable, read the"
                    + " configuration again after them too, and retry.",
            hintFor = {"ends"},
            keeps = "It switches off a former owner without any other fault.")
    @AlsoRuns(stress = "ShardsStress#clerks", schedules = 16, submitted = "clerk")
    void formerOwnerIsGone(ShardsSolution solution, Schedules schedules) {
        ShardedRuns.ofClerks(solution, schedules, runs -> OPERATIONS.forEach(operation ->
                ShardedSystem.OUTAGES.forEach(outage -> runs.run(system -> {
                    Participant<KeyValues> client = firstClient(system);
                    system.await(removeGroupOne(system.controller("c1")));
                    system.setNetwork(ShardedSystem.outageOf(1, outage));
                    client.run("use a moved shard", operation);
                }))));
    }
}
