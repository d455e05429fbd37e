package dev.assay.labs.keyvalue.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Conventions;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.exam.Schedules;
import dev.assay.exam.Submission;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.testbed.AfterOutages;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LateAttempt;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.labs.keyvalue.testbed.Trouble;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.World;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** Clerks of the submission, on the reference's server. */
@Part(id = "B", title = "The clerk")
final class Clerk {
    /** Longer than the deadlines and retry limits that clients commonly have. */
    static final long OUTAGE_MILLIS = 62_000;

    static final List<Fault> OUTAGES = List.of(new Fault.Refused(), new Fault.LostRequest());

    private static KeyValueSystem system(KeyValueSolution solution, World world, Schedule schedule) {
        KeyValueSystem system =
                new KeyValueSystem(world, schedule, Submission.reference(KeyValueSolution.class), solution);
        return schedule.isRevised("calls of every operation") ? system.checkingRetries() : system;
    }

    @Test
    @Check(id = "B1", title = "Without losses, reads and writes return current results", points = 4)
    void calm(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            KeyValueSystem system = system(solution, new World(KeyValueSystem.setup(solution, schedule)), schedule);
            KeyValueSystem.Client other = system.client("b");
            boolean takesTurns = schedule.isRevised("clients take turns");
            Runnable otherWrite = () -> other.begin("another client's write", client ->
                    result("The result of another client's write", PutResult.DONE, client.store().put("k", "two", 1)));
            system.client("a").begin("reads and writes", client -> {
                KeyValues store = client.store();
                result("The result of the first write of a key", PutResult.DONE, store.put("k", "one", 0));
                found("The result of a read after the client's own write", new Versioned<>(1, "one"), store.get("k"));
                if (takesTurns) {
                    otherWrite.run();
                }
                do {
                    client.machine().time().sleep(100);
                } while (takesTurns && !other.machine().isIdle());
                found("The result of a read after another client's write", new Versioned<>(2, "two"), store.get("k"));
                result("The result of a write over an old version", PutResult.REFUSED, store.put("k", "three", 1));
                result("The result of a write over the current version", PutResult.DONE, store.put("k", "three", 2));
            });
            if (!takesTurns) {
                system.world().after(90, otherWrite);
            }
            system.await(5_000);
            Require.that("calls", system.world().calls().size() == 6 || !Conventions.areEnforced(),
                    "No call was lost, but the clerks did not call the server exactly once for each operation.",
                    "Six gets and puts must make six calls, but made " + system.world().calls().size() + ".");
        });
    }

    private static void result(String what, PutResult expected, PutResult actual) {
        Require.matches(
                "put",
                FixedText.of(what, " must be ", expected.name(), ", but the clerk's put() returned something else."),
                what,
                expected,
                actual);
    }

    private static void found(String what, Versioned<String> expected, Versioned<String> actual) {
        Require.matches(
                "get",
                FixedText.of(
                        what,
                        " must be the key's current version and value, but the clerk's get() returned something else."),
                what,
                expected,
                actual);
    }

    @Test
    @Check(id = "B2", title = "Each call in turn is lost, late or unanswered", points = 7,
            keeps = "It meets each loss by itself, so a student reads which call it was; B5 meets them by chance.")
    void everyLoss(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> new Explorer(KeyValueSystem.setup(solution, schedule))
                .everyCall(Trouble.LOSSES, world -> {
                    KeyValueSystem system = system(solution, world, schedule);
                    KeyValueSystem.Client one = system.client("a");
                    one.prepareClerk(StartingState.drawShort(schedule), "earlier");
                    one.begin("three writes, each read and tried again", client -> {
                        for (int version = 0; version < 3; version++) {
                            client.store().put("k", "value " + version, version);
                            found("The result of a read after the client's own write",
                                    new Versioned<>(version + 1, "value " + version), client.store().get("k"));
                            PutResult late = client.store().put("k", "late", version);
                            Require.that("put", late != PutResult.DONE, "A write over an old version returned DONE.");
                        }
                    });
                    system.await(5_000);
                }));
    }

    @Test
    @Check(
            id = "B3",
            title = "The first attempt of a write fails, and another client writes the same value",
            points = 7)
    void maybe(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Fault fault : Trouble.LOSSES) {
                for (boolean isAlone : List.of(true, false)) {
                    AtomicBoolean hasFailed = new AtomicBoolean();
                    Faults first = call -> {
                        boolean isAttempt = call.instance().equals("a") && call.operation().equals("put k over version 0");
                        return isAttempt && !hasFailed.getAndSet(true) ? fault : Faults.NONE;
                    };
                    World.Setup setup = KeyValueSystem.setup(solution, schedule).withFaults(first);
                    Explorer.tryOne(schedule, () -> {
                        KeyValueSystem system = system(solution, new World(setup), schedule);
                        KeyValueSystem.Client other = system.client("b");
                        system.client("a").begin("a write, and one more", client -> {
                            client.store().put("k", "same", 0);
                            result("The result of the next write, which met no fault,", PutResult.DONE,
                                    client.store().put("k", "next", 1));
                        });
                        if (!isAlone) {
                            system.world().after(5, () -> other.begin("another client's write of the same value",
                                    client -> client.store().put("k", "same", 0)));
                        }
                        system.await(5_000);
                    });
                }
            }
            LateAttempt.run(schedule, Submission.reference(KeyValueSolution.class), solution);
        });
    }

    @Test
    @Check(id = "B4", title = "The server is unreachable for a minute", points = 4)
    void outage(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule -> {
            for (Fault fault : OUTAGES) {
                duringOutage(solution, schedule, fault, store -> result(
                        "The result of a write that began during an outage", PutResult.DONE, store.put("k", "one", 0)));
                duringOutage(solution, schedule, fault, store -> found(
                        "The result of a read that began during an outage", new Versioned<>(0, ""), store.get("k")));
            }
        });
    }

    private static void duringOutage(
            KeyValueSolution solution, Schedule schedule, Fault fault, Consumer<KeyValues> operation) {
        Explorer.tryOne(schedule, () -> {
            World world = Trouble.outage(KeyValueSystem.setup(solution, schedule), fault, OUTAGE_MILLIS);
            KeyValueSystem system = system(solution, world, schedule).checkingRetries();
            system.client("a").begin("an operation during an outage", client -> {
                operation.accept(client.store());
                Require.that("gives up", world.nowMillis() >= OUTAGE_MILLIS,
                        "A clerk returned while the server was still unreachable, without an answer from it.");
            });
            system.await(OUTAGE_MILLIS + 2_500);
        });
    }

    @Test
    @Check(id = "B5", title = "Five clients, two keys, and one call in five is lost", points = 6, schedules = 30,
            keeps = "Only here do many clerks meet while several calls of one operation are lost.")
    @AlsoRuns(stress = "ClientStress#clerks", schedules = 30, submitted = "clerk")
    @AlsoRuns(stress = "RetryStress#clerk", schedules = 1, submitted = "clerk")
    void chaos(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                Explorer.seeds(schedule, KeyValueSystem.setup(solution, schedule), 200, Trouble.LOSSES, world -> {
                    KeyValueSystem system = system(solution, world, schedule);
                    for (int one = 0; one < 5; one++) {
                        KeyValueSystem.Client user = system.client("abcde".substring(one, one + 1));
                        user.prepareClerk(one == 0 ? StartingState.draw(schedule) : StartingState.FRESH, "left");
                        user.begin("twenty reads and writes", client -> {
                            for (int round = 0; round < 20; round++) {
                                String key = round % 3 == 0 ? "left" : "right";
                                KeyValueSystem.overwrite(client.store(), key, client.machine().name() + round);
                            }
                        });
                    }
                    system.await(120_000);
                }));
    }

    @Test
    @Check(id = "B6", title = "After many outages, a clerk is as good as new", points = 2)
    void recovery(KeyValueSolution solution, Schedules schedules) {
        schedules.forEach(schedule ->
                AfterOutages.clerks(schedule, Submission.reference(KeyValueSolution.class), solution));
    }
}
