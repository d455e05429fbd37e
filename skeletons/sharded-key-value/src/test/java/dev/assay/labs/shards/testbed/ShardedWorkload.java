package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.KeyValues;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Clients read and write while controllers compete and die, and calls are lost.
 *
 * @param schedule decides the requests and the faults
 * @param clients how many clients there are
 * @param shards how many shards they use, 1 to {@link Configuration#SHARDS}
 * @param lossPermille how many of 1,000 calls of a client fail, 1 to 150; twice as many of a controller do
 */
public record ShardedWorkload(Schedule schedule, int clients, int shards, int lossPermille) {
    private static final int WRITES_PER_CLIENT = 15;
    private static final int CONTROLLERS = 8;
    private static final int GROUPS = 5;

    /**
     * Runs it on a solution's groups, controllers and clerks.
     *
     * @param snapshotInterval see {@link ReplicatedGroup}
     */
    public void run(ShardsSolution solution, int snapshotInterval) {
        var own = new ShardedSystem.Deployment(solution, solution, solution, snapshotInterval, Latency.millis(1, 20));
        Optional<Start> start = StartingState.draw(schedule);
        ShardedSystem.run(schedule, own, system -> {
            start.ifPresentOrElse(drawn -> drawn.prepare(system), system::initialize);
            system.setNetwork(faults());
            for (int client = 1; client <= clients; client++) {
                beginClient(system.client("a" + client), client, schedule.stream("client " + client));
            }
            List<Request<?>> changes = new ArrayList<>();
            for (int one = 1; one <= CONTROLLERS; one++) {
                RandomStream random = schedule.stream("controller " + one);
                system.world().runFor(random.chance(300) ? 0 : random.nextInt(1_500));
                changes.add(beginController(system.controller("c" + one), random, one == 1 ? start : Optional.empty()));
            }
            changes.forEach(system::await);
            system.setNetwork(Faults.none());
            Participant<Controller> last = system.controller("last");
            last.run("recover", Controller::recover);
            system.world().runFor(ShardedSystem.LATEST_MILLIS);
            last.run("take over", controller -> {
                controller.recover();
                system.requireSettled();
                system.writeEveryShard();
                Changes.makeAlone(system, controller, successor(system.published(), schedule.stream("last change")));
            });
        });
    }

    /** Every call can be lost; at a controller's call the process can also die or stand still. */
    private Faults faults() {
        List<Fault> kinds = new ArrayList<>(ShardedSystem.LOSSES);
        Collections.addAll(kinds, new Fault.CrashBefore(), new Fault.CrashAfter(), new Fault.Pause(1_500));
        Faults ofControllers = Faults.sometimes(schedule, 2 * lossPermille, kinds);
        Faults ofClients = Faults.sometimes(schedule, lossPermille, ShardedSystem.LOSSES);
        return call -> (call.instance().startsWith("c") ? ofControllers : ofClients).at(call);
    }

    private void beginClient(Participant<KeyValues> client, int id, RandomStream random) {
        client.begin("reads and writes", clerk -> {
            for (int write = 0; write < WRITES_PER_CLIENT; write++) {
                String key = ShardKeys.in(random.nextInt(shards), "k");
                clerk.put(key, id + "." + write, clerk.get(key).version());
                client.sleep(random.nextInt(300));
            }
        });
    }

    /** With a start, the controller makes its change and then undoes it. Otherwise the changes are random. */
    private static Request<?> beginController(
            Participant<Controller> process, RandomStream random, Optional<Start> start) {
        return process.begin("recover, and two changes", controller -> {
            controller.recover();
            for (int change = 0; change < 2; change++) {
                Configuration now = controller.query();
                controller.change(start.map(drawn -> drawn.awayOrBack(now)).orElseGet(() -> successor(now, random)));
            }
        });
    }

    /** A configuration with the next number, in which some shards have a random owner. */
    public static Configuration successor(Configuration now, RandomStream random) {
        List<Integer> owners = new ArrayList<>(now.owners());
        owners.replaceAll(owner -> random.chance(400) ? 1 + random.nextInt(GROUPS) : owner);
        return new Configuration(now.number() + 1, owners);
    }
}
