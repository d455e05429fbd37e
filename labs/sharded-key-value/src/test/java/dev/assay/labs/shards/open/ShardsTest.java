package dev.assay.labs.shards.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.GroupAnswer;
import dev.assay.labs.shards.GroupAnswer.Applied;
import dev.assay.labs.shards.GroupAnswer.Found;
import dev.assay.labs.shards.GroupAnswer.Frozen;
import dev.assay.labs.shards.GroupAnswer.NotHere;
import dev.assay.labs.shards.GroupAnswer.Refused;
import dev.assay.labs.shards.GroupOperation;
import dev.assay.labs.shards.GroupOperation.Delete;
import dev.assay.labs.shards.GroupOperation.Freeze;
import dev.assay.labs.shards.GroupOperation.Get;
import dev.assay.labs.shards.GroupOperation.Install;
import dev.assay.labs.shards.GroupOperation.Put;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.Changes;
import dev.assay.labs.shards.testbed.GroupReplica;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.PlanRules;
import dev.assay.labs.shards.testbed.ReplicatedGroup;
import dev.assay.labs.shards.testbed.RetryPace;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.service.Fault;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Small examples, all on your own groups. The testbed checks the contract's rules after every call, and requires at the
 * end of each run that the service is settled. The hidden tests inject the same faults at every call in turn.
 */
@Part(id = "P", title = "Public tests")
final class ShardsTest {
    /** Shard 0 goes from group 1 to group 2. */
    private static final Configuration AWAY = new Configuration(2, List.of(2, 1, 2, 2, 3, 3));
    /** Shard 0 comes back. */
    private static final Configuration BACK = new Configuration(3, ShardedSystem.FIRST.owners());
    /** Competes with {@link #AWAY} for the number 2: shard 1 goes to group 3. */
    private static final Configuration RIVAL = new Configuration(2, List.of(1, 3, 2, 2, 3, 3));

    private static final String KEY = ShardKeys.in(0, "k");

    private static void run(ShardsSolution solution, Schedules schedules, Consumer<ShardedSystem> scenario) {
        var deployment = new ShardedSystem.Deployment(solution, solution, solution);
        schedules.forEach(schedule -> ShardedSystem.run(schedule, deployment, system -> {
            system.initialize();
            scenario.accept(system);
        }));
    }

    /** Runs a further scenario of a test, which a trace that was recorded without it skips. */
    private static void runAlso(ShardsSolution solution, Schedules schedules, String label, Consumer<ShardedSystem> scenario) {
        schedules.forEach(schedule -> {
            if (schedule.includes(label)) {
                ShardedSystem.run(schedule, new ShardedSystem.Deployment(solution, solution, solution), system -> {
                    system.initialize();
                    scenario.accept(system);
                });
            }
        });
    }

    @Test
    @Check(id = "P1", title = "A third group joins two others")
    void join(ShardsSolution solution) {
        Configuration now = new Configuration(4, List.of(1, 1, 1, 2, 2, 2));
        Configuration next = solution.plan(now, Collections.unmodifiableSet(new TreeSet<>(List.of(1, 2, 3))));
        Require.equal("plan", "The number of the plan after configuration 4", 5L, next.number());
        Require.equal("balance", "The sorted list of owners", List.of(1, 1, 2, 2, 3, 3),
                next.owners().stream().sorted().toList());
        Require.equal("moves", "The number of shards that move", 2L,
                IntStream.range(0, Configuration.SHARDS).filter(one -> now.owner(one) != next.owner(one)).count());
    }

    @Test
    @Check(id = "P2", title = "A shard is installed, frozen and deleted")
    void life(ShardsSolution solution) {
        installFreezeDelete(new ReplicatedGroup(solution, 0));
    }

    private static void installFreezeDelete(ReplicatedGroup group) {
        Versioned<String> red = new Versioned<>(1, "red");
        expect(group, "at a new group", new Get(KEY), new NotHere());
        expect(group, "at a new group", new Install(0, 1, Map.of()), new Applied());
        expect(group, "after Install", new Put(KEY, "red", 0), new Applied());
        expect(group, "for the second time", new Install(0, 1, Map.of()), new Refused());
        expect(group, "after Put", new Get(KEY), new Found(red));
        expect(group, "after Put", new Freeze(0, 2), new Frozen(Map.of(KEY, red)));
        expect(group, "after Freeze", new Get(KEY), new NotHere());
        expect(group, "for the second time", new Freeze(0, 2), new Frozen(Map.of(KEY, red)));
        expect(group, "after Freeze", new Delete(0, 2), new Applied());
        expect(group, "after Delete", new Freeze(0, 2), new Refused());
        expect(group, "after Delete", new Install(0, 1, Map.of()), new Refused());
        expect(group, "for the second time", new Delete(0, 2), new Refused());
    }

    private static void expect(ReplicatedGroup group, String when, GroupOperation operation, GroupAnswer answer) {
        String what = "The answer to " + operation + " " + when;
        Require.equal("group", FixedText.of("A group's answer ", when), what, answer, group.apply(operation));
    }

    @Test
    @Check(id = "P3", title = "A shard moves away and back, and nothing goes wrong")
    void calm(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> system.controller("c1").run("two changes", controller -> {
            for (Configuration next : List.of(AWAY, BACK)) {
                controller.change(next);
                system.requireSettled();
                Require.equal("query", "What query returns after a change", next, controller.query());
            }
        }));
    }

    @Test
    @Check(id = "P4", title = "A controller dies before or after its Install, and another one recovers")
    void crash(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            system.controller("c1").failAt("install", new Fault.CrashBefore())
                    .run("change to 2", controller -> controller.change(AWAY));
            Participant<Controller> second = system.controller("c2");
            second.run("recover", Controller::recover);
            system.requireSettled();
            second.failAt("install", new Fault.CrashAfter()).run("change to 3", controller -> controller.change(BACK));
            system.controller("c3").run("recover", Controller::recover);
        });
    }

    @Test
    @Check(
            id = "P5",
            title = "Three replicas execute one log, with snapshots and restarts",
            hint = "If the tests without snapshots pass, check snapshot() and restore(). A snapshot has the state,"
                    + " number and keys of every shard, including frozen and deleted ones, and restore() replaces"
                    + " everything.",
            hintFor = {"group"})
    void replicas(ShardsSolution solution) {
        for (int interval = 1; interval <= 4; interval++) {
            installFreezeDelete(new ReplicatedGroup(solution, interval));
        }
    }

    @Test
    @Check(id = "P6", title = "A controller pauses, is replaced, and resumes two changes later")
    void replaced(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            Fault pause = ShardedSystem.standStillDuring(() ->
                    system.controller("c2").begin("recover, change to 3", controller -> {
                        controller.recover();
                        Require.equal("change", "The result of a change after recover", true, controller.change(BACK));
                    }));
            system.controller("c1").failAt("install", pause).run("change to 2", controller -> controller.change(AWAY));
        });
    }

    @Test
    @Check(id = "P7", title = "A controller's first write is lost, and another one takes the number")
    void compete(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> system.controller("c1")
                .failAt("put", new Fault.LostRequest(), () ->
                        system.controller("c2").begin("change to another 2", controller -> controller.change(RIVAL)))
                .run("change to 2", controller -> controller.change(AWAY)));
    }

    @Test
    @Check(id = "P8", title = "The answer to a write is lost, and the shard moves")
    void doubt(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> system.client("a")
                .failAt("put", new Fault.LostReply(), () ->
                        system.controller("c1").begin("change to 2", controller -> controller.change(AWAY)))
                .run("put, get", clerk -> {
                    clerk.put(KEY, "red", 0);
                    Require.equal("get", "The value after the move", new Versioned<>(1, "red"), clerk.get(KEY));
                }));
    }

    @Test
    @Check(id = "P9", title = "Groups leave, and the shards do not divide evenly")
    void unevenPlans(ShardsSolution solution) {
        Configuration now = Configuration.parse("7:500,500,500,500,2,9");
        for (List<Integer> groups :
                List.of(List.of(2, 9, 500), List.of(2, 9), List.of(1, 2, 9, 500), List.of(1, 2, 3, 4, 5, 9, 500))) {
            PlanRules.requireBalanced(solution, now, groups);
            PlanRules.requireFewestMoves(solution, now, groups);
            PlanRules.requireRepeatable(solution, now, groups);
        }
        PlanRules.requireBalanced(solution, ShardedSystem.FIRST, List.of(1, 2, 3)); // moves nothing
    }

    @Test
    @Check(id = "P10", title = "A Put needs a served shard and exactly the key's version")
    void versions(ShardsSolution solution) {
        ReplicatedGroup group = new ReplicatedGroup(solution, 0);
        expect(group, "at a new group", new Put(KEY, "red", 0), new NotHere());
        expect(group, "at a new group", new Install(0, 1, Map.of()), new Applied());
        expect(group, "before the first Put", new Get(KEY), new Found(new Versioned<>(0, "")));
        expect(group, "at version 0", new Put(KEY, "red", 1), new Refused());
        expect(group, "at version 0", new Put(KEY, "red", 0), new Applied());
        expect(group, "at version 1", new Put(KEY, "red", 1), new Applied());
        expect(group, "at version 2", new Put(KEY, "blue", 1), new Refused());
        expect(group, "at version 2", new Freeze(0, 2), new Frozen(Map.of(KEY, new Versioned<>(2, "red"))));
        expect(group, "after Freeze", new Put(KEY, "blue", 2), new NotHere());
    }

    @Test
    @Check(id = "P11", title = "Late operations are refused, and other shards are not affected")
    void lateOperations(ShardsSolution solution) {
        leaveAndReturn(new ReplicatedGroup(solution, 0));
    }

    private static void leaveAndReturn(ReplicatedGroup group) {
        String neighbour = ShardKeys.in(1, "k");
        Versioned<String> red = new Versioned<>(4, "red");
        expect(group, "at a new group", new Install(1, 9, Map.of(neighbour, red)), new Applied());
        expect(group, "while only shard 1 is served", new Install(0, 2, Map.of(KEY, red)), new Applied());
        expect(group, "after Install 2", new Delete(0, 2), new Refused());
        expect(group, "after Install 2", new Freeze(0, 5), new Frozen(Map.of(KEY, red)));
        expect(group, "after Freeze 5", new Install(0, 2, Map.of()), new Refused());
        expect(group, "after Freeze 5", new Delete(0, 4), new Refused());
        expect(group, "after Freeze 5", new Delete(0, 5), new Applied());
        expect(group, "after Delete 5", new Get(KEY), new NotHere());
        expect(group, "after shard 0 was deleted", new Get(neighbour), new Found(red));
        expect(group, "after Delete 5", new Install(0, 6, Map.of(KEY, red)), new Applied());
        expect(group, "after Install 6", new Freeze(0, 5), new Refused());
        expect(group, "after Install 6", new Install(0, 8, Map.of()), new Applied());
        expect(group, "after Install 8 without keys", new Freeze(0, 9), new Frozen(Map.of()));
    }

    @Test
    @Check(
            id = "P12",
            title = "Snapshots keep frozen and deleted shards, and replace the old state",
            hint = "If the tests without snapshots pass, check snapshot() and restore(). A snapshot has the state,"
                    + " number and keys of every shard, including frozen and deleted ones, and restore() replaces"
                    + " everything.",
            hintFor = {"group"})
    void snapshots(ShardsSolution solution) {
        leaveAndReturn(new ReplicatedGroup(solution, 1));
        GroupReplica replica = new GroupReplica(solution);
        replica.apply(new Install(0, 1, Map.of()));
        replica.restoreFrom(new GroupReplica(solution));
        Require.equal("restore", "The answer to a Get after the snapshot of a new group was restored", new NotHere(),
                replica.apply(new Get(KEY)));
    }

    @Test
    @Check(id = "P13", title = "Two controllers take turns, and only the next number is accepted")
    void numbers(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            List<Participant<Controller>> controllers = List.of(system.controller("c1"), system.controller("c2"));
            for (int number = 2; number <= 11; number++) {
                Configuration next = new Configuration(number, (number % 2 == 0 ? AWAY : BACK).owners());
                Participant<Controller> process = controllers.get(number % 2);
                process.run("change", controller -> Changes.makeCheaply(system, process, controller, next));
            }
            controllers.getFirst().run("changes with wrong numbers", controller -> {
                for (long wrong : List.of(11L, 13L)) {
                    Require.equal("change", "The result of a change whose number is not the next one", false,
                            controller.change(new Configuration(wrong, AWAY.owners())));
                }
                Changes.makeAlone(system, controller, new Configuration(12, BACK.owners())); // moves nothing
            });
        });
    }

    @Test
    @Check(id = "P14", title = "Requests and replies are lost during a change")
    void lostCalls(ShardsSolution solution, Schedules schedules) {
        for (Fault loss : List.of(new Fault.LostRequest(), new Fault.LostReply(), new Fault.Refused())) {
            run(solution, schedules, system -> system.controller("c1")
                    .failAt("freeze", loss)
                    .failAt("install", loss)
                    .failAt("delete", loss)
                    .failAt("put config", loss)
                    .run("change to 2", controller -> Changes.makeAlone(system, controller, AWAY)));
        }
        runAlso(solution, schedules, "outage", system -> RetryPace.watch(
                system,
                ShardedSystem.outageOf(2, new Fault.Refused()),
                system.controller("c1").begin("change to 2", controller -> controller.change(AWAY))));
    }

    @Test
    @Check(id = "P15", title = "A controller dies after its Delete or after publishing")
    void lateCrash(ShardsSolution solution, Schedules schedules) {
        for (String call : List.of("delete", "put config")) {
            run(solution, schedules, system -> {
                system.controller("c1").failAt(call, new Fault.CrashAfter())
                        .run("change to 2", controller -> controller.change(AWAY));
                system.controller("c2").run("recover", Controller::recover);
            });
        }
    }

    @Test
    @Check(id = "P16", title = "A change stays unfinished through a query, a rival and a second crash")
    void unfinished(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            system.controller("c1").failAt("freeze", new Fault.CrashAfter())
                    .run("change to 2", controller -> controller.change(AWAY));
            system.controller("c2").failAt("install", new Fault.CrashBefore()).run("recover", Controller::recover);
            system.controller("c3").run("query, change to another 2", controller -> {
                controller.query();
                controller.change(RIVAL);
            });
            system.controller("c4").run("recover", Controller::recover);
        });
    }

    @Test
    @Check(id = "P17", title = "A controller's first write loses its reply, or loses a race")
    void planWrite(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> system.controller("c1")
                .failAt("put", new Fault.LostReply())
                .run("change to 2", controller -> Changes.makeAlone(system, controller, AWAY)));
        run(solution, schedules, system -> {
            Fault pause = ShardedSystem.standStillDuring(() ->
                    system.controller("c2").begin("change to another 2", controller -> controller.change(RIVAL)));
            system.controller("c1").failAt("put", pause).run("change to 2", controller -> controller.change(AWAY));
        });
    }

    @Test
    @Check(id = "P18", title = "A paused controller resumes during or after a later change")
    void resumes(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            Fault pause = ShardedSystem.standStillDuring(() -> {
                Participant<Controller> second = system.controller("c2");
                return second.begin("recover, change to 3", controller -> {
                    controller.recover();
                    second.failAt("freeze", new Fault.CrashAfter());
                    controller.change(BACK);
                });
            });
            system.controller("c1").failAt("delete", pause).run("change to 2", controller -> controller.change(AWAY));
            system.controller("c3").run("recover", Controller::recover);
        });
        runAlso(solution, schedules, "paused recovery", system -> {
            Fault pause = ShardedSystem.standStillDuring(() ->
                    system.controller("c2").begin("change to 2", controller -> controller.change(AWAY)));
            system.controller("c1").failAt(1, pause).run("recover", Controller::recover);
        });
    }

    @Test
    @Check(
            id = "P19",
            title = "A clerk caches the configuration, but no values, and follows a shard",
            hint = "Cache the configuration until an attempt fails. Send every operation to the owner once, and do"
                    + " not cache values.",
            hintFor = {"calls"})
    void follows(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            Participant<KeyValues> client = system.client("a");
            client.run("put, get", clerk -> {
                clerk.put(KEY, "red", 0);
                clerk.get(KEY);
            });
            system.client("b").run("put", clerk -> clerk.put(KEY, "blue", 1));
            int before = client.calls();
            client.run("get", clerk -> Require.equal(
                    "get", "What get returns after another client's put", new Versioned<>(2, "blue"), clerk.get(KEY)));
            Require.equal("calls", "The number of calls for a get whose owner is known", 1, client.calls() - before);
            system.controller("c1").run("change to 2", controller -> controller.change(AWAY));
            client.run("put over an old version", clerk -> clerk.put(KEY, "green", 1));
            system.controller("c2").run("change to 3", controller -> controller.change(BACK));
            system.setNetwork(ShardedSystem.outageOf(2, new Fault.LostRequest()));
            client.run("get while the former owner is switched off", clerk -> clerk.get(KEY));
        });
        runAlso(solution, schedules, "idle clerk and outage", system -> {
            Participant<KeyValues> client = system.client("a");
            client.run("get", clerk -> clerk.get(KEY));
            system.world().runFor(60_000);
            client.run("put a minute later", clerk -> clerk.put(KEY, "red", 0));
            RetryPace.watch(
                    system,
                    ShardedSystem.outageOf(1, new Fault.Refused()),
                    client.begin("get during an outage", clerk -> clerk.get(KEY)));
        });
    }

    @Test
    @Check(id = "P20", title = "Only a timeout in the same put makes a refusal MAYBE")
    void certainty(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            Participant<KeyValues> client = system.client("a");
            client.failAt("put", new Fault.LostReply()).failAt("put", new Fault.Refused())
                    .run("put whose first attempt writes", clerk -> clerk.put(KEY, "red", 0));
            client.failAt("put", new Fault.Refused()).run("put over an old version", clerk -> clerk.put(KEY, "red", 0));
            client.failAt("put", new Fault.LostRequest())
                    .run("put over an old version", clerk -> clerk.put(KEY, "red", 0));
            client.failAt("put", new Fault.LostRequest())
                    .run("put whose second attempt writes", clerk -> clerk.put(KEY, "blue", 1));
        });
    }

    @Test
    @Check(id = "P21", title = "A recovery pauses between two reads, while a shard moves and begins to move again")
    void inconsistentReads(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> {
            Participant<Controller> second = system.controller("c2");
            Fault pause = ShardedSystem.standStillDuring(() -> second.begin("two changes", controller -> {
                controller.change(AWAY);
                second.failAt("freeze", new Fault.CrashAfter());
                controller.change(Changes.withOwner(AWAY, 0, 3));
            }));
            system.controller("c1").failAt(1, pause).run("recover", Controller::recover);
            system.controller("c3").run("recover", Controller::recover);
        });
    }
}
