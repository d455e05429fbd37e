package dev.assay.labs.shards.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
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
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.ReplicatedGroup;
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

/** Examples to work with, all on your own groups. The hidden tests ask the same questions at every call. */
@Part(id = "P", title = "Public tests")
final class ShardsTest {
    /** Shard 0 goes from group 1 to group 2. */
    private static final Configuration AWAY = new Configuration(2, List.of(2, 1, 2, 2, 3, 3));
    /** Shard 0 comes back. */
    private static final Configuration BACK = new Configuration(3, ShardedSystem.FIRST.owners());
    private static final String KEY = ShardKeys.in(0, "k");

    private static void run(ShardsSolution solution, Schedules schedules, Consumer<ShardedSystem> scenario) {
        var deployment = new ShardedSystem.Deployment(solution, solution, solution);
        schedules.forEach(schedule -> ShardedSystem.run(schedule, deployment, system -> {
            system.initialize();
            scenario.accept(system);
        }));
    }

    @Test
    @Check(id = "P1", title = "A third group joins two others",
            hint = "Each of the two gives up one shard, and the other four shards stay where they are.")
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
    @Check(id = "P2", title = "A shard is installed, frozen and deleted",
            hint = "GroupOperation specifies the answer for each case. A deleted shard keeps its number.")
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
    }

    private static void expect(ReplicatedGroup group, String when, GroupOperation operation, GroupAnswer answer) {
        String what = "The answer to " + operation + " " + when;
        Require.equal("group", FixedText.of("A group's answer ", when), what, answer, group.apply(operation));
    }

    @Test
    @Check(id = "P3", title = "A shard moves away and back, and nothing goes wrong",
            hint = "Freeze at the old owner, install at the new one, delete at the old one, publish.")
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
    @Check(id = "P4", title = "A controller dies before or after its Install, and another one recovers",
            hint = "The second controller knows only what is in the store and at the groups. Where is the data?")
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
    @Check(id = "P5", title = "Three replicas execute one log, with snapshots and restarts",
            hint = "A snapshot contains each shard's state and number as well as its keys, and restore replaces"
                    + " everything.")
    void replicas(ShardsSolution solution) {
        for (int interval = 1; interval <= 4; interval++) {
            installFreezeDelete(new ReplicatedGroup(solution, interval));
        }
    }

    @Test
    @Check(id = "P6", title = "A controller pauses, is replaced, and resumes two changes later",
            hint = "The groups must refuse the old controller because of its configuration number, and the store"
                    + " because of its version.")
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
    @Check(id = "P7", title = "A controller's first write is lost, and another one takes the number",
            hint = "After MAYBE, read the key to find out whose plan is stored.")
    void compete(ShardsSolution solution, Schedules schedules) {
        Configuration other = new Configuration(2, List.of(1, 3, 2, 2, 3, 3));
        run(solution, schedules, system -> system.controller("c1")
                .failAt("put", new Fault.LostRequest(), () ->
                        system.controller("c2").begin("change to another 2", controller -> controller.change(other)))
                .run("change to 2", controller -> controller.change(AWAY)));
    }

    @Test
    @Check(id = "P8", title = "The answer to a write is lost, and the shard moves",
            hint = "The new owner refuses the write. Could that be because the attempt at the old owner succeeded?")
    void doubt(ShardsSolution solution, Schedules schedules) {
        run(solution, schedules, system -> system.client("a")
                .failAt("put", new Fault.LostReply(), () ->
                        system.controller("c1").begin("change to 2", controller -> controller.change(AWAY)))
                .run("put, get", clerk -> {
                    clerk.put(KEY, "red", 0);
                    Require.equal("get", "The value after the move", new Versioned<>(1, "red"), clerk.get(KEY));
                }));
    }
}
