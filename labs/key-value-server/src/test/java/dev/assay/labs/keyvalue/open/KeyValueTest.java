package dev.assay.labs.keyvalue.open;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.labs.keyvalue.testbed.CommandSystem;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LockHolder;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Examples to work with. The hidden tests ask the same questions of every call that can be lost. */
@Part(id = "P", title = "Public tests")
final class KeyValueTest {
    private static KeyValueSystem system(KeyValueSolution solution, Schedule schedule, Faults faults) {
        World world = new World(KeyValueSystem.setup(solution, schedule).withFaults(faults));
        return new KeyValueSystem(world, schedule, solution, solution);
    }

    @Test
    @Check(id = "P1", title = "A write says which version it replaces",
            hint = "A key that was never written has version 0 and an empty text.")
    void versions(KeyValueSolution solution) {
        KeyValueServer server = solution.server();
        Require.equal("get", "get(\"colour\") before any write", new Versioned<>(0, ""), server.get("colour"));
        Require.equal("put", "put(\"colour\", \"red\", 0)", true, server.put("colour", "red", 0));
        Require.equal("put", "put(\"colour\", \"blue\", 0) after it", false, server.put("colour", "blue", 0));
        Require.equal("get", "get(\"colour\") after both", new Versioned<>(1, "red"), server.get("colour"));
    }

    @Test
    @Check(id = "P2", title = "The answer to a write is lost",
            hint = "The retry is refused. Was the value written by the first attempt, or by another client?")
    void lostAnswer(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, schedule, Faults.at(Map.of(0, new Fault.LostReply())));
            system.client("a")
                    .begin("put colour", client ->
                            Require.equal("maybe", "put(\"colour\", \"red\", 0), whose first answer is lost,",
                                    PutResult.MAYBE,
                                    client.store().put("colour", "red", 0)));
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P3", title = "Two clients take turns with a lock",
            hint = "Write the holder's name into the lock's key. A write over the version that you read is refused"
                    + " if another client was faster.")
    void lock(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, schedule, Faults.none());
            LockHolder holder = new LockHolder("door");
            for (String name : List.of("a", "b")) {
                KeyValueSystem.Client one = system.client(name);
                Lock lock = one.lock(solution, "door");
                one.begin("two rounds with the lock", client -> {
                    holder.hold(lock, client, 40);
                    holder.hold(lock, client, 40);
                });
            }
            system.await(10_000);
        });
    }

    @Test
    @Check(id = "P4", title = "The lock is acquired, but the reply is lost",
            hint = "After MAYBE, read the key to see whether the lock is yours. For that to work, every client and"
                    + " every acquire needs a unique name.")
    void lockWithoutAnswer(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults firstPut = call ->
                    call.index() == 1 && call.instance().equals("a") ? new Fault.LostReply() : Faults.NONE;
            KeyValueSystem system = system(solution, schedule, firstPut);
            LockHolder holder = new LockHolder("door");
            for (String name : List.of("a", "b")) {
                KeyValueSystem.Client one = system.client(name);
                Lock lock = one.lock(solution, "door");
                one.begin("one round with the lock", client -> holder.hold(lock, client, 40));
            }
            system.await(10_000);
        });
    }

    @Test
    @Check(id = "P5", title = "A command arrives twice and is executed once",
            hint = "Keep the number and the result of each client's latest command.")
    void twice(KeyValueSolution solution) {
        List<String> executed = new ArrayList<>();
        CommandServer server = solution.onceOnly(text -> {
            executed.add(text);
            return "done as number " + executed.size();
        });
        String first = server.execute(new Command("a", 1, "paint"));
        String again = server.execute(new Command("a", 1, "paint"));
        Require.equal("once", "The list of executed commands after one command arrived twice", List.of("paint"),
                executed);
        Require.equal("once", "The answer to the repeated command", first, again);
    }

    @Test
    @Check(
            id = "P6",
            title = "Two clients without faults",
            hint = "Each operation should make exactly one call to the server.")
    void calm(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, schedule, Faults.none());
            for (String name : List.of("a", "b")) {
                system.client(name).begin("five writes", client -> {
                    KeyValues store = client.store();
                    for (int round = 0; round < 5; round++) {
                        KeyValueSystem.overwrite(store, "colour", name + round);
                    }
                });
            }
            system.await(5_000);
            Require.equal("calls", "The number of calls for ten reads and ten writes", 20,
                    system.world().calls().size());
        });
    }

    @Test
    @Check(id = "P7", title = "The server is unavailable for the first attempt of a read and of a write",
            hint = "Unavailable means that the call had no effect: sleep 10 to 1,000 ms and retry.")
    void unavailable(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Faults.at(Map.of(0, new Fault.Refused(), 2, new Fault.Refused()));
            KeyValueSystem system = system(solution, schedule, faults).checkingRetries();
            system.client("a").begin("read and write", client -> Require.equal("put", "The result of the write",
                    PutResult.DONE, KeyValueSystem.overwrite(client.store(), "colour", "red")));
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P8", title = "A session loses an answer, and then finds the server unavailable",
            hint = "Resend the same command with the same number until you get a reply. The next command gets a new"
                    + " number.")
    void session(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Faults.at(Map.of(0, new Fault.LostReply(), 1, new Fault.Refused()));
            World world = new World(KeyValueSystem.setup(solution, schedule).withFaults(faults));
            CommandSystem system = new CommandSystem(world, schedule, solution, 0).checkingRetries();
            system.begin("a", 2);
            system.await(5_000);
        });
    }
}
