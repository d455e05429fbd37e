package dev.assay.labs.shards.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.KeyValues;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.labs.shards.testbed.Participant;
import dev.assay.labs.shards.testbed.ShardKeys;
import dev.assay.labs.shards.testbed.ShardedSystem;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Groups, controllers and clerks of the submission together. */
@Part(id = "E", title = "All at once")
final class WholeServiceChecks {
    private static final int CLIENTS = 4;
    private static final int WRITES_A_CLIENT = 15;
    private static final int CONTROLLERS = 8;
    private static final int GROUPS = 5;
    private static final int LOSS_PERMILLE = 60;
    private static final int SNAPSHOT_INTERVAL = 7;

    @Test
    @Check(id = "E1", title = "Clients go on while controllers compete and die, and calls are lost", points = 14,
            schedules = 10,
            hint = "Here your groups, controllers and clerks work together. Mend parts B to D first: their failures "
                    + "are easier to read.",
            keeps = "Only here do all parts of a submission meet, under several faults at once.")
    void everythingTogether(ShardsSolution solution, Schedules schedules) {
        var own = new ShardedSystem.Deployment(solution, solution, solution, SNAPSHOT_INTERVAL, Latency.millis(1, 20));
        schedules.forEach(schedule -> ShardedSystem.run(schedule, own, system -> {
            system.initialize();
            system.setNetwork(faults(schedule));
            for (int client = 1; client <= CLIENTS; client++) {
                beginClient(system.client("a" + client), client, schedule.stream("client " + client));
            }
            List<Request<?>> changes = new ArrayList<>();
            for (int one = 1; one <= CONTROLLERS; one++) {
                RandomStream random = schedule.stream("controller " + one);
                system.world().runFor(random.chance(300) ? 0 : random.nextInt(1_500));
                changes.add(beginController(system.controller("c" + one), random));
            }
            changes.forEach(system::await);
            system.setNetwork(Faults.none());
            Participant<Controller> last = system.controller("last");
            last.run("recover", Controller::recover);
            system.world().runFor(ShardedSystem.LATEST_MILLIS);
            last.run("take over", controller -> Reconfigurations.takeOver(system, controller, 1));
        }));
    }

    /** Every call can be lost; at a controller's call the process can also die or stand still. */
    private static Faults faults(Schedule schedule) {
        List<Fault> kinds = new ArrayList<>(ShardedRuns.LOSSES);
        Collections.addAll(kinds, new Fault.CrashBefore(), new Fault.CrashAfter(), new Fault.Pause(1_500));
        Faults ofControllers = Faults.sometimes(schedule, 2 * LOSS_PERMILLE, kinds);
        Faults ofClients = Faults.sometimes(schedule, LOSS_PERMILLE, ShardedRuns.LOSSES);
        return call -> (call.instance().startsWith("c") ? ofControllers : ofClients).at(call);
    }

    private static void beginClient(Participant<KeyValues> client, int id, RandomStream random) {
        client.begin("reads and writes", clerk -> {
            for (int write = 0; write < WRITES_A_CLIENT; write++) {
                String key = ShardKeys.in(random.nextInt(Configuration.SHARDS), "k");
                clerk.put(key, id + "." + write, clerk.get(key).version());
                client.sleep(random.nextInt(300));
            }
        });
    }

    private static Request<?> beginController(Participant<Controller> process, RandomStream random) {
        return process.begin("recover, and two changes", controller -> {
            controller.recover();
            for (int change = 0; change < 2; change++) {
                Configuration now = controller.query();
                List<Integer> owners = new ArrayList<>(now.owners());
                owners.replaceAll(owner -> random.chance(400) ? 1 + random.nextInt(GROUPS) : owner);
                controller.change(new Configuration(now.number() + 1, owners));
            }
        });
    }
}
