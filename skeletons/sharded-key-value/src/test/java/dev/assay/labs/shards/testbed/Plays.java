package dev.assay.labs.shards.testbed;

import dev.assay.exam.play.ClientMoves;
import dev.assay.exam.play.Playground;
import dev.assay.exam.protocol.PreparedPlay;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.Schedule;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** For {@code assay explore}: a client that writes a key of shard 0, and controllers that move that shard. */
public final class Plays implements Playground<ShardsSolution> {
    private static final String KEY = ShardKeys.in(0, "colour");
    private static final int MOST_CONTROLLERS = 6;

    @Override
    public void open(ShardsSolution solution, Schedule schedule, ClientMoves clients) {
        ShardedSystem system = new ShardedSystem(schedule, new ShardedSystem.Deployment(solution, solution, solution));
        system.initialize();
        system.world().show("published", system::published);
        AtomicInteger started = new AtomicInteger();
        Supplier<Participant<Controller>> next = () -> {
            Participant<Controller> controller = system.controller("c" + started.incrementAndGet());
            controller.process().whenDead(() -> system.world().show(controller.process().name(), () -> null));
            return controller;
        };
        clients.request(
                "a new controller moves shard 0",
                () -> started.get() < MOST_CONTROLLERS,
                () -> next.get().begin("recover, move shard 0", Plays::move));
        Participant<KeyValues> client = system.client("a");
        AtomicInteger values = new AtomicInteger();
        clients.request("a writes", client.process()::isIdle, () -> client.begin("read and write", clerk -> {
            PutResult result = clerk.put(KEY, "v" + values.incrementAndGet(), clerk.get(KEY).version());
            system.world().note(() -> "is told " + result);
        }));
        clients.check("a controller recovers and all is settled", () -> {
            system.world().runFor(ShardedSystem.LATEST_MILLIS);
            next.get().run("recover", Controller::recover);
            system.finish();
        });
    }

    /** From group 1 to group 2, or back. */
    private static void move(Controller controller) {
        controller.recover();
        Configuration present = controller.query();
        List<Integer> owners = new ArrayList<>(present.owners());
        owners.set(0, owners.getFirst() == 1 ? 2 : 1);
        controller.change(new Configuration(present.number() + 1, owners));
    }

    @Override
    public Map<String, String> labels() {
        return Map.of(
                "init", "setup",
                "a", "client",
                "a writes", "client a writes a key of shard 0",
                "c1", "controller",
                "c2", "controller",
                "c3", "controller",
                "c4", "controller",
                "c5", "controller",
                "c6", "controller",
                "c7", "controller");
    }

    @Override
    public List<PreparedPlay> scenarios() {
        return List.of(
                new PreparedPlay("move", "A shard moves while a client writes", """
                        # Shard 0 is to go from group 1 to group 2.
                        ask a new controller moves shard 0
                        # The old owner has frozen it, and the new one does not have it yet.
                        until c1 * install
                        # The controller stands still.
                        hold c1
                        # A client wants a key of that shard.
                        ask a writes
                        # Nobody serves it. The client has to ask again.
                        run 50
                        # The controller goes on.
                        release c1
                        # The client finds the new owner.
                        run 1000
                        # Only group 2 serves shard 0, and it has accepted the write.
                        check a controller recovers and all is settled
                        """),
                new PreparedPlay("dead-controller", "A controller dies in the middle of a move", """
                        # Shard 0 is to go from group 1 to group 2.
                        ask a new controller moves shard 0
                        # The shard is frozen. Is the plan in the store?
                        until c1 * install
                        # The new owner has the shard, and the controller dies.
                        die-after c1
                        # The next one finishes the plan; each step can be repeated.
                        check a controller recovers and all is settled
                        """),
                new PreparedPlay("old-controller", "A controller that was replaced goes on", """
                        # Shard 0 is to go from group 1 to group 2.
                        ask a new controller moves shard 0
                        # c1 is about to install it.
                        until c1 * install
                        # It stands still.
                        hold c1
                        # c2 finishes that move, and moves the shard back.
                        ask a new controller moves shard 0
                        run 200
                        # The old copy arrives at group 2, which knows a later number.
                        pass c1
                        # All remaining calls of c1 are refused. Shard 0 stays in group 1.
                        check a controller recovers and all is settled
                        """));
    }
}
