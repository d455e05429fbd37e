package dev.assay.labs.keyvalue.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.labs.keyvalue.stress.LockRace.Interference;
import dev.assay.labs.keyvalue.testbed.Inputs;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LockHolder;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Enumerates what can happen between the calls of a lock: faults, rivals and long pauses. */
@Part(id = Part.STRESS, title = "Stress")
final class LockStress {
    static final long DAY_MILLIS = 86_400_000;

    @Test
    @Check(
            id = "X12",
            title = "Rivals use the lock while a client's calls fail or are delayed",
            hint = "Between any two of your calls, other clients can take and release the lock several times. After"
                    + " MAYBE, acquire holds the lock only if it reads its own unique name. A lock never expires, even"
                    + " after a day. release writes only over the version that it acquired, and waits for nobody.",
            hintFor = {"ends", "one holder"})
    void races(KeyValueSolution solution, Schedules schedules) {
        List<Consumer<LockRace>> scenarios = scenarios();
        schedules.forEach(schedule -> {
            Explorer.everyCase(schedule, scenarios, scenario -> {
                StartingState start = StartingState.drawShort(schedule, scenarios.indexOf(scenario));
                scenario.accept(new LockRace(solution, schedule, start));
            });
            Explorer.tryOne(schedule, () -> holdSimilarLocks(solution, schedule));
            cutOffAtEveryCall(solution, schedule);
            for (StartingState start : StartingState.values()) {
                Explorer.everyCase(
                        schedule,
                        shortScenarios(),
                        scenario -> scenario.accept(new LockRace(solution, schedule, start)));
            }
            Explorer.tryOne(
                    schedule, () -> new LockRace(solution, schedule, StartingState.FRESH).waitForHolder(5_100, 1));
        });
    }

    private static List<Interference> interferences() {
        List<Interference> all = new ArrayList<>(List.of(new Interference(Faults.NONE, List.of())));
        all.add(new Interference(new Fault.LostReply(), List.of()));
        for (Fault fault : List.of(new Fault.LostRequest(), new Fault.LostReply(), new Fault.Pause(100))) {
            Stream.of(List.of(0), List.of(550), List.of(0, 550))
                    .forEach(holds -> all.add(new Interference(fault, holds)));
        }
        return all;
    }

    private static List<Consumer<LockRace>> shortScenarios() {
        List<Consumer<LockRace>> scenarios = new ArrayList<>();
        interferences().forEach(each -> scenarios.add(race -> race.contest(each, each)));
        scenarios.add(race -> race.waitAfterLostRace(new Fault.LostRequest()));
        scenarios.add(race -> race.waitAfterLostRace(new Fault.Pause(100)));
        return scenarios;
    }

    private static List<Consumer<LockRace>> scenarios() {
        List<Interference> all = interferences();
        List<Consumer<LockRace>> scenarios = new ArrayList<>();
        for (Interference atAcquire : all) {
            for (Interference atRelease : all) {
                // Rivals come during both calls only if they behave alike, which still pairs all faults.
                List<Integer> first = atAcquire.rivalHoldsMillis();
                List<Integer> second = atRelease.rivalHoldsMillis();
                if (first.isEmpty() || second.isEmpty() || first.equals(second)) {
                    scenarios.add(race -> race.contest(atAcquire, atRelease));
                }
            }
        }
        Stream.of(1, 3, 10).forEach(count -> scenarios.add(race -> race.loseRaces(count)));
        scenarios.add(race -> {
            race.loseRaces(130);
            all.forEach(each -> race.contest(each, each));
        });
        scenarios.add(race -> {
            race.waitForHolder(5, 1);
            race.waitForHolder(40, DAY_MILLIS);
            race.useAlone(260);
            race.waitForHolder(1_050, 1);
        });
        return scenarios;
    }

    private static void holdSimilarLocks(KeyValueSolution solution, Schedule schedule) {
        World world = new World(KeyValueSystem.setup(solution, schedule));
        KeyValueSystem system = new KeyValueSystem(world, schedule, solution, solution);
        for (String name : Inputs.MORE_TEXTS) {
            KeyValueSystem.Client client = system.client("c" + Inputs.MORE_TEXTS.indexOf(name));
            Lock lock = client.lock(solution, name);
            client.begin("takes a lock whose name no other client uses", _ -> lock.acquire());
        }
        system.await(10_000);
    }

    private static void cutOffAtEveryCall(KeyValueSolution solution, Schedule schedule) {
        List<Outage> outages = List.of(new Outage(Outage.Scope.CALLER, new Fault.LostReply(), 12_000));
        Explorer explorer = new Explorer(KeyValueSystem.setup(solution, schedule));
        explorer.outageAtEvery(8, call -> call.instance().equals("a"), outages, world -> {
            KeyValueSystem system = new KeyValueSystem(world, schedule, solution, solution);
            LockHolder holder = new LockHolder("door");
            for (String name : List.of("a", "b")) {
                KeyValueSystem.Client client = system.client(name);
                Lock lock = client.lock(solution, "door");
                client.prepareLock(name.equals("a") ? StartingState.drawShort(schedule) : StartingState.FRESH, lock);
                client.begin("uses the lock twice", _ -> {
                    holder.hold(lock, client, 100);
                    holder.hold(lock, client, 100);
                });
                world.runFor(500);
            }
            system.await(60_000);
        });
    }
}
