package dev.assay.labs.keyvalue.stress;

import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Schedules;
import dev.assay.kit.port.Ids;
import dev.assay.kit.port.KeyValues;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Session;
import dev.assay.labs.keyvalue.testbed.FailedAttempts;
import dev.assay.labs.keyvalue.testbed.Inputs;
import dev.assay.labs.keyvalue.testbed.KeyValueSystem;
import dev.assay.labs.keyvalue.testbed.LateAttempt;
import dev.assay.labs.keyvalue.testbed.ObservedSession;
import dev.assay.labs.keyvalue.testbed.SentCommands;
import dev.assay.labs.keyvalue.testbed.Situation;
import dev.assay.labs.keyvalue.testbed.StartingState;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Explorer;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Enumerates how an operation's attempts can fail. The same client works before and after that operation. */
@Part(id = Part.STRESS, title = "Stress")
final class RetryStress {
    private static final long DAY_MILLIS = 86_400_000;

    /** What another client writes after the first attempt. */
    private static final List<List<String>> RIVAL_WRITES =
            List.of(List.of(), List.of("mine"), List.of("other"), List.of("other", "mine"));

    /** An operation on the key "k", which has version 2. The clerk has only seen version 1. Both count from a base. */
    private enum Operation {
        READ,
        WRITE,
        OUTDATED_WRITE,
        EARLY_WRITE;

        void run(KeyValues store, long base) {
            switch (this) {
                case READ -> store.get("k");
                case WRITE -> store.put("k", "mine", base + 2);
                case OUTDATED_WRITE -> store.put("k", "mine", base + 1);
                case EARLY_WRITE -> store.put("k", "mine", base + 3);
            }
        }
    }

    private record Case(List<Fault> faults, Operation operation, List<String> rivalWrites) {}

    @Test
    @Check(id = "X10", title = "A clerk is used before, during and after a series of failures")
    void clerk(KeyValueSolution solution, Schedules schedules) {
        List<Case> cases = everyOperation(FailedAttempts.combinations());
        for (List<Fault> faults : FailedAttempts.outages()) {
            cases.add(new Case(faults, Operation.READ, List.of()));
            cases.add(new Case(faults, Operation.WRITE, List.of()));
        }
        schedules.forEach(schedule -> {
            Explorer.everyCase(
                    schedule,
                    cases,
                    one -> play(solution, schedule, StartingState.drawShort(schedule, cases.indexOf(one)), one));
            Explorer.tryOne(schedule, () -> writeUnusualTexts(solution, schedule));
            for (StartingState start : StartingState.values()) {
                Explorer.everyCase(
                        schedule,
                        everyOperation(FailedAttempts.singles()),
                        one -> play(solution, schedule, start, one));
            }
            Explorer.everyCase(
                    schedule,
                    List.of(Operation.READ, Operation.WRITE),
                    operation -> play(
                            solution,
                            schedule,
                            StartingState.FRESH,
                            new Case(FailedAttempts.longestOutage(), operation, List.of())));
            LateAttempt.run(schedule, solution, solution);
        });
    }

    private static List<Case> everyOperation(List<List<Fault>> failures) {
        List<Case> cases = new ArrayList<>();
        for (List<Fault> faults : failures) {
            RIVAL_WRITES.forEach(writes -> cases.add(new Case(faults, Operation.WRITE, writes)));
            Stream.of(Operation.READ, Operation.OUTDATED_WRITE, Operation.EARLY_WRITE)
                    .forEach(operation -> cases.add(new Case(faults, operation, List.of())));
        }
        return cases;
    }

    private static void play(KeyValueSolution solution, Schedule schedule, StartingState start, Case one) {
        FailedAttempts attempts = new FailedAttempts();
        World world = new World(KeyValueSystem.setup(solution, schedule).withFaults(attempts));
        KeyValueSystem system = new KeyValueSystem(world, schedule, solution, solution).checkingRetries();
        KeyValueSystem.Client a = system.client("a");
        KeyValueSystem.Client b = system.client("b");
        long deadlineMillis = FailedAttempts.deadlineMillis(one.faults());
        List<List<Fault>> earlier = start.operations();
        int base = earlier.size();
        a.begin("writes and reads", _ -> {
            for (int version = 0; version < base; version++) {
                attempts.injectIntoPut(earlier.get(version));
                a.store().put("k", "earlier", version);
            }
            a.store().put("k", "first", base);
            a.store().get("k");
        });
        system.await(deadlineMillis
                + earlier.stream().mapToLong(FailedAttempts::deadlineMillis).sum());
        b.begin("writes", _ -> b.store().put("k", "mine", base + 1L));
        system.await(deadlineMillis);
        world.runFor(1 + start.idleMillis());

        if (one.operation() == Operation.READ) {
            attempts.inject(one.faults());
        } else {
            attempts.injectIntoPut(one.faults());
        }
        b.begin("writes meanwhile", _ -> {
            b.machine().time().sleep(20);
            one.rivalWrites().forEach(value -> KeyValueSystem.overwrite(b.store(), "k", value));
        });
        a.begin("retries an operation, and then continues", _ -> {
            long beganMillis = world.nowMillis();
            one.operation().run(a.store(), base);
            Situation.OUTDATED_READER.reachedIf(
                    one.operation() == Operation.READ && world.nowMillis() - beganMillis > 1_000);
            a.store().put("k", "outdated", 0);
            KeyValueSystem.overwrite(a.store(), "k", "last");
            a.machine().time().sleep(1_000); // until all late calls have arrived
            attempts.inject(one.faults().subList(0, 1));
            a.store().get("k");
        });
        system.await(deadlineMillis);
    }

    private static void writeUnusualTexts(KeyValueSolution solution, Schedule schedule) {
        World world = new World(KeyValueSystem.setup(solution, schedule));
        KeyValueSystem system = new KeyValueSystem(world, schedule, solution, solution).checkingRetries();
        system.client("a").begin("writes and reads unusual texts", a -> {
            Inputs.MORE_TEXTS.forEach(text -> a.store().put(text, text, 0));
            Inputs.MORE_TEXTS.forEach(a.store()::get);
            Stream.of(-1L, (1L << 32) + 1, Long.MAX_VALUE)
                    .forEach(version -> a.store().put("a", "wrong", version));
        });
        system.await(120_000);
    }

    @Test
    @Check(id = "X11", title = "A session is used before, during and after a series of failures")
    void session(KeyValueSolution solution, Schedules schedules) {
        List<List<Fault>> cases = new ArrayList<>(FailedAttempts.combinations());
        cases.addAll(FailedAttempts.outages());
        schedules.forEach(schedule -> {
            Explorer.everyCase(schedule, cases, faults -> {
                ObservedSession session =
                        sessionIn(solution, schedule, StartingState.drawShort(schedule, cases.indexOf(faults)));
                session.execute("before", faults.size() > 100 ? List.of() : faults);
                session.execute("same", faults);
                session.execute("same", List.of());
                session.idle(DAY_MILLIS);
                session.execute("after", faults.subList(0, 1));
            });
            Explorer.tryOne(schedule, () -> {
                ObservedSession session = new ObservedSession(solution, schedule);
                Inputs.MORE_TEXTS.forEach(text -> session.execute(text, List.of(new Fault.LostReply())));
                IntStream.range(0, schedule.size("commands", 1_100))
                        .forEach(number -> session.execute("command " + number, List.of()));
            });
            for (StartingState start : StartingState.values()) {
                Explorer.everyCase(
                        schedule, FailedAttempts.singles(), faults -> sendAfter(solution, schedule, start, faults));
            }
            Explorer.tryOne(
                    schedule, () -> sendAfter(solution, schedule, StartingState.FRESH, FailedAttempts.longestOutage()));
            Explorer.tryOne(schedule, () -> sendWithoutNetwork(solution, schedule, schedule.size("sessions", 500), 1));
            Explorer.tryOne(
                    schedule, () -> sendWithoutNetwork(solution, schedule, 1, schedule.size("numbers", 66_000)));
        });
    }

    private static ObservedSession sessionIn(KeyValueSolution solution, Schedule schedule, StartingState start) {
        ObservedSession session = new ObservedSession(solution, schedule);
        start.operations().forEach(earlier -> session.execute("same", earlier));
        session.idle(start.idleMillis());
        return session;
    }

    private static void sendAfter(
            KeyValueSolution solution, Schedule schedule, StartingState start, List<Fault> faults) {
        ObservedSession session = sessionIn(solution, schedule, start);
        session.execute("same", faults);
        session.execute("after", List.of());
    }

    /** Finds names that collide and numbers that wrap around. */
    private static void sendWithoutNetwork(KeyValueSolution solution, Schedule schedule, int sessions, int commands) {
        World world = new World(KeyValueSystem.setup(solution, schedule));
        Ids ids = new SimulatedIds(schedule);
        Set<String> names = new HashSet<>();
        for (int client = 0; client < sessions; client++) {
            Instance machine = world.instance("c" + client);
            SentCommands sent = new SentCommands(names);
            CommandServer server = command -> {
                sent.check(command);
                return "done";
            };
            Session session = solution.session(server, machine.clock(), ids);
            Request<String> request = machine.begin("sends " + commands + " command(s)", () -> {
                for (int number = 0; number < commands; number++) {
                    sent.beginCommand();
                    session.execute("text");
                }
                return "";
            });
            world.await(request, 2 * DAY_MILLIS);
        }
    }
}
