package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Expect;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Clerks of the submission, on the reference's server. */
@Part(id = "B", title = "The clerk")
final class Clerk {
    private static final int OUTAGE_MILLIS = 10_000;
    /** One try each 10 ms, and some that were under way. */
    private static final int MOST_TRIES_IN_OUTAGE = 1_050;

    private static KeyValueSystem system(KeyValueSolution solution, World world, Schedule schedule) {
        return new KeyValueSystem(world, schedule, Losses.reference(), solution);
    }

    @Test
    @Check(id = "B1", title = "Nothing is lost: one operation is one call", points = 4,
            hint = "A clerk keeps no values, for others write too, and a refusal is an answer.")
    void calm(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, new World(KeyValueSystem.setup(solution, schedule)), schedule);
            KeyValueSystem.Client other = system.client("b");
            system.client("a").begin("reads and writes", client -> {
                KeyValues store = client.store();
                result("The first write", PutResult.DONE, store.put("k", "one", 0));
                found("after one write", new Versioned<>(1, "one"), store.get("k"));
                client.machine().time().sleep(100);
                found("after another client's write", new Versioned<>(2, "two"), store.get("k"));
                result("A write over version 1 of 2", PutResult.REFUSED, store.put("k", "three", 1));
                result("A write over version 2 of 2", PutResult.DONE, store.put("k", "three", 2));
            });
            system.world().after(90, () -> other.begin("another client's write", client ->
                    result("Another client's write", PutResult.DONE, client.store().put("k", "two", 1))));
            system.await(5_000);
            Expect.equal("calls", "The number of calls for six operations", 6, system.world().calls().size());
        });
    }

    private static void result(String what, PutResult expected, PutResult actual) {
        Expect.equal("put", what, expected, actual);
    }

    private static void found(String when, Versioned<String> expected, Versioned<String> actual) {
        Expect.equal("get", "The value of k " + when, expected, actual);
    }

    @Test
    @Check(id = "B2", title = "Each call in turn is lost, late or unanswered", points = 7,
            hint = "Ask again until there is an answer. A repeated write that is refused may have been refused because "
                    + "of its own first try.",
            keeps = "It meets each loss by itself, so a student reads which call it was; B5 meets them by chance.")
    void everyLoss(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new Explorer(KeyValueSystem.setup(solution, schedule))
                .everyCall(Losses.ALL, world -> {
                    KeyValueSystem system = system(solution, world, schedule);
                    system.client("a").begin("three writes, each read and tried again", client -> {
                        for (int version = 0; version < 3; version++) {
                            client.store().put("k", "value " + version, version);
                            found("after " + (version + 1) + " writes",
                                    new Versioned<>(version + 1, "value " + version), client.store().get("k"));
                            PutResult late = client.store().put("k", "late", version);
                            Expect.that("put", late != PutResult.DONE, "A write over an old version gives DONE.");
                        }
                    });
                    system.await(5_000);
                }));
    }

    @Test
    @Check(id = "B3", title = "The first try of a write fails, and somebody else writes the same value", points = 7,
            hint = "DONE and REFUSED are promises. A value that looks like yours may be another client's.")
    void maybe(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Fault fault : Losses.ALL) {
                for (boolean isAlone : List.of(true, false)) {
                    Faults first = call -> call.instance().equals("a") && call.index() == 0 ? fault : Faults.NONE;
                    World.Setup setup = KeyValueSystem.setup(solution, schedule).withFaults(first);
                    Explorer.tryOne(schedule, () -> {
                        KeyValueSystem system = system(solution, new World(setup), schedule);
                        KeyValueSystem.Client other = system.client("b");
                        system.client("a").begin("a write, and one more", client -> {
                            client.store().put("k", "same", 0);
                            result("A write that meets no loss", PutResult.DONE, client.store().put("k", "next", 1));
                        });
                        if (!isAlone) {
                            system.world().after(5, () -> other.begin("another client's write of the same value",
                                    client -> client.store().put("k", "same", 0)));
                        }
                        system.await(5_000);
                    });
                }
            }
        });
    }

    @Test
    @Check(id = "B4", title = "The server is not there for ten seconds", points = 4,
            hint = "Between two tries a clerk waits 10 to 1,000 ms, however long it takes.")
    void outage(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            Stream.of(new Fault.Refused(), new Fault.LostRequest())
                    .forEach(fault -> Explorer.tryOne(schedule, () -> writesAfterOutage(solution, schedule, fault)));
            pauses(solution, schedule, "a read", store -> store.get("k"));
            pauses(solution, schedule, "a write", store -> store.put("k", "one", 0));
        });
    }

    private static void writesAfterOutage(KeyValueSolution solution, Schedule schedule, Fault fault) {
        World[] made = new World[1];
        Faults outage = call -> made[0].nowMillis() < OUTAGE_MILLIS ? fault : Faults.NONE;
        made[0] = new World(KeyValueSystem.setup(solution, schedule)
                .withLatency(Latency.millis(1, 2))
                .withFaults(outage));
        KeyValueSystem system = system(solution, made[0], schedule);
        system.client("a").begin("a write while the server is away", client ->
                result("A write that reaches the server once", PutResult.DONE,
                        client.store().put("k", "one", 0)));
        system.await(OUTAGE_MILLIS + 2_500);
        int tries = system.world().calls().size();
        Expect.that("tries", tries <= MOST_TRIES_IN_OUTAGE,
                "In " + OUTAGE_MILLIS + " ms the clerk has asked " + tries + " times.");
    }

    private static void pauses(KeyValueSolution solution, Schedule schedule, String what, Consumer<KeyValues> call) {
        Explorer.tryOne(schedule, () -> {
            RetryPauses pauses = new RetryPauses(KeyValueSystem.setup(solution, schedule));
            system(solution, pauses.world(), schedule).client("a")
                    .begin(what + " while the server is away", client -> call.accept(client.store()));
            pauses.requireWithinBounds();
        });
    }

    @Test
    @Check(id = "B5", title = "Five clients, two keys, and one call in five is lost", points = 8, schedules = 40,
            hint = "Every answer must fit one order of all operations.")
    void chaos(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                Explorer.seeds(schedule, KeyValueSystem.setup(solution, schedule), 200, Losses.ALL, world -> {
                    KeyValueSystem system = system(solution, world, schedule);
                    for (int one = 0; one < 5; one++) {
                        system.client("abcde".substring(one, one + 1)).begin("twenty reads and writes", client -> {
                            for (int round = 0; round < 20; round++) {
                                String key = round % 3 == 0 ? "left" : "right";
                                KeyValueSystem.overwrite(client.store(), key, client.machine().name() + round);
                            }
                        });
                    }
                    system.await(120_000);
                }));
    }
}
