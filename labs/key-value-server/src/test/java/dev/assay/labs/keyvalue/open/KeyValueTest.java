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
import dev.assay.labs.keyvalue.testbed.AfterOutages;
import dev.assay.labs.keyvalue.testbed.CommandSystem;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LockHolder;
import dev.assay.labs.keyvalue.testbed.LockScenarios;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Examples of each rule. The hidden tests check the same rules, and lose or delay each call in turn. */
@Part(id = "P", title = "Public tests")
final class KeyValueTest {
    private static KeyValueSystem system(KeyValueSolution solution, Schedule schedule, Faults faults) {
        World world = new World(KeyValueSystem.setup(solution, schedule).withFaults(faults));
        return new KeyValueSystem(world, schedule, solution, solution);
    }

    @Test
    @Check(id = "P1", title = "A write says which version it replaces",
            hint = "Keep a value and a version for each key, starting with \"\" and 0. put writes only if the"
                    + " given version equals the current one, and then adds 1 to it.",
            hintFor = {"put", "get"})
    void versions(KeyValueSolution solution) {
        KeyValueServer server = solution.server();
        Require.equal("get", "get(\"colour\") before any write", new Versioned<>(0, ""), server.get("colour"));
        Require.equal("put", "put(\"colour\", \"red\", 0)", true, server.put("colour", "red", 0));
        Require.equal("put", "put(\"colour\", \"blue\", 0) after it", false, server.put("colour", "blue", 0));
        Require.equal("get", "get(\"colour\") after both", new Versioned<>(1, "red"), server.get("colour"));
    }

    @Test
    @Check(id = "P2", title = "The answer to a write is lost",
            hint = "The retry is refused. The clerk cannot know whether its first attempt or another client"
                    + " wrote the key, even if it reads the value back.",
            hintFor = "maybe")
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
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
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
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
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
                system.world().runFor(100);
            }
            system.await(10_000);
        });
    }

    @Test
    @Check(id = "P5", title = "A command arrives twice and is executed once",
            hint = "Store the number and the answer of each client's latest command. If that number arrives"
                    + " again, return the stored answer.",
            hintFor = "once")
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
            title = "Two clients without faults")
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
    @Check(id = "P7", title = "The server is unavailable for the first attempt of a read and of a write")
    void unavailable(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Faults.at(Map.of(0, new Fault.Refused(), 2, new Fault.Refused()));
            KeyValueSystem system = system(solution, schedule, faults).checkingRetries();
            system.client("a").begin("read and write", client -> Require.equal("put",
                    "The result of a put that must be retried after Unavailable",
                    PutResult.DONE, KeyValueSystem.overwrite(client.store(), "colour", "red")));
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P8", title = "A session loses an answer, and then finds the server unavailable")
    void session(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Faults.at(Map.of(0, new Fault.LostReply(), 1, new Fault.Refused()));
            World world = new World(KeyValueSystem.setup(solution, schedule).withFaults(faults));
            CommandSystem system = new CommandSystem(world, schedule, solution, 0).checkingRetries();
            system.begin("a", 2);
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P9", title = "A write over an old version is refused, also after Unavailable")
    void refusal(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, schedule, Faults.at(Map.of(2, new Fault.Refused())));
            system.client("a").begin("three writes over version 0", client -> {
                client.store().put("colour", "red", 0);
                Require.equal("put", "The result of a second put over version 0", PutResult.REFUSED,
                        client.store().put("colour", "blue", 0));
                Require.equal("put", "The result of a third put over version 0, retried after Unavailable,",
                        PutResult.REFUSED, client.store().put("colour", "green", 0));
            });
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P10", title = "The first request of a read and of a write is lost")
    void lostRequests(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults faults = Faults.at(Map.of(0, new Fault.LostRequest(), 2, new Fault.LostRequest()));
            readAndWrite(system(solution, schedule, faults));
        });
    }

    @Test
    @Check(id = "P11", title = "A read and a write each find the server unavailable 25 times")
    void outage(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> readAndWrite(system(solution, schedule, everyCallFails(25))));
    }

    private static void readAndWrite(KeyValueSystem system) {
        system.checkingRetries().client("a").begin("read and write", client ->
                Require.equal("put", "The result of a put whose retry succeeds", PutResult.DONE,
                        KeyValueSystem.overwrite(client.store(), "colour", "red")));
        system.await(60_000);
    }

    private static Faults everyCallFails(int times) {
        return call -> call.number() % (times + 1) < times ? new Fault.Refused() : Faults.NONE;
    }

    @Test
    @Check(id = "P12", title = "A write to the lock is lost, and another client takes the lock",
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void lockTakenMeanwhile(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Faults firstPut = call ->
                    call.index() == 1 && call.instance().equals("a") ? new Fault.LostRequest() : Faults.NONE;
            KeyValueSystem system = system(solution, schedule, firstPut);
            LockHolder holder = new LockHolder("door");
            for (String name : List.of("a", "b")) {
                KeyValueSystem.Client one = system.client(name);
                Lock lock = one.lock(solution, "door");
                one.begin("one round with the lock", client -> holder.hold(lock, client, 1_500));
            }
            system.await(10_000);
        });
    }

    @Test
    @Check(id = "P13", title = "The reply to a release is lost, and another client takes the lock",
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void releaseWithoutAnswer(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            AtomicBoolean isReleasing = new AtomicBoolean();
            Faults faults = call ->
                    call.instance().equals("a") && call.operation().startsWith("put") && isReleasing.getAndSet(false)
                            ? new Fault.LostReply()
                            : Faults.NONE;
            KeyValueSystem system = system(solution, schedule, faults);
            LockHolder holder = new LockHolder("door");
            KeyValueSystem.Client a = system.client("a");
            KeyValueSystem.Client b = system.client("b");
            Lock lockOfA = a.lock(solution, "door");
            Lock lockOfB = b.lock(solution, "door");
            a.begin("two rounds with the lock", _ -> {
                holder.take(lockOfA, a);
                b.begin("one round with the lock", _ -> holder.hold(lockOfB, b, 1_500));
                isReleasing.set(true);
                holder.release(lockOfA, a);
                holder.hold(lockOfA, a, 0);
            });
            system.await(10_000);
        });
    }

    @Test
    @Check(id = "P14", title = "One client holds two locks with different names",
            hint = "acquire or release never returned. Check that acquire recognizes its own name after MAYBE,"
                    + " that release writes the value that means free over the version that the key had after"
                    + " acquire, and that each lock uses its own key.",
            hintFor = "ends")
    void twoLocks(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, schedule, Faults.none());
            KeyValueSystem.Client a = system.client("a");
            Lock door = a.lock(solution, "door");
            Lock gate = a.lock(solution, "gate");
            a.begin("acquire door, then gate", _ -> {
                door.acquire();
                gate.acquire();
            });
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P15", title = "A client waits two seconds for the lock")
    void waiting(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = new World(KeyValueSystem.setup(solution, schedule).withLatency(Latency.millis(1, 2)));
            LockScenarios.longWait(new KeyValueSystem(world, schedule, solution, solution), solution, 2_500);
        });
    }

    @Test
    @Check(id = "P16", title = "Each client has its own numbers, and an old command is not executed",
            hint = "Store each client's latest number, and execute only larger ones. Numbers can have gaps, and"
                    + " a client's first number can be any long, even 0.",
            hintFor = "once")
    void numbers(KeyValueSolution solution) {
        List<String> executed = new ArrayList<>();
        CommandServer server = solution.onceOnly(text -> {
            executed.add(text);
            return "done";
        });
        server.execute(new Command("a", 0, "paint"));
        Require.equal("once", "The list of executed commands after client a's first command, number 0,",
                List.of("paint"), executed);
        server.execute(new Command("a", 7, "paint"));
        Require.equal("once", "The list of executed commands after a's command 7, with the same text,",
                List.of("paint", "paint"), executed);
        server.execute(new Command("a", 0, "paint"));
        Require.equal("once", "The list of executed commands after a's command 0 arrived again",
                List.of("paint", "paint"), executed);
        server.execute(new Command("b", 1, "dry"));
        Require.equal("once", "The list of executed commands after client b's first command, number 1,",
                List.of("paint", "paint", "dry"), executed);
    }

    @Test
    @Check(id = "P17", title = "Two sessions send two commands each")
    void twoSessions(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = new World(KeyValueSystem.setup(solution, schedule));
            CommandSystem system = new CommandSystem(world, schedule, solution, 0);
            system.begin("a", 2);
            system.client("b").appendTwice();
            system.await(5_000);
        });
    }

    @Test
    @Check(id = "P18", title = "A session finds the server unavailable 25 times")
    void sessionOutage(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            World world = new World(KeyValueSystem.setup(solution, schedule).withFaults(everyCallFails(25)));
            CommandSystem system = new CommandSystem(world, schedule, solution, 0).checkingRetries();
            system.begin("a", 1);
            system.await(30_000);
        });
    }

    @Test
    @Check(id = "P19", title = "After many outages, a clerk is as good as new")
    void clerkRecovery(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.clerks(schedule, solution, solution));
    }

    @Test
    @Check(id = "P20", title = "After many outages, a lock is as good as new")
    void lockRecovery(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.lock(schedule, solution, solution));
    }

    @Test
    @Check(id = "P21", title = "After many outages, a session is as good as new")
    void sessionRecovery(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> AfterOutages.sessions(schedule, solution));
    }
}
