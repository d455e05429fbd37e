package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.exam.Values;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Session;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The session of the client {@code a}, with its own server. The application answers each command with its text. */
public final class ObservedSession {
    private final World world;
    private final Instance machine;
    private final FailedAttempts attempts = new FailedAttempts();
    private final Session session;
    private final Set<String> names = new HashSet<>();
    private final List<String> executed = new ArrayList<>();
    private final SentCommands sent = new SentCommands(new HashSet<>());
    private long latestNumber;

    /** Creates the session in a new world. */
    public ObservedSession(KeyValueSolution solution, Schedule schedule) {
        world = new World(KeyValueSystem.setup(solution, schedule).withFaults(attempts));
        machine = world.instance("a");
        Service wire = new Service("commands");
        boolean isRevised = schedule.isRevised(RetryMonitor.REVISION);
        RetryMonitor retries = new RetryMonitor(machine, true, isRevised);
        CommandServer server = solution.onceOnly(text -> {
            executed.add(text);
            return text;
        });
        CommandServer remote = command -> retries.call("execute", () -> {
            if (isRevised) {
                sent.check(command);
            }
            names.add(command.client());
            latestNumber = command.number();
            return world.call(wire, "execute " + command, StoreCalls.TIMEOUT_MILLIS, () -> {
                Situation.OVERTAKEN_COMMAND.reachedIf(command.number() < latestNumber);
                return server.execute(command);
            });
        });
        session = solution.session(remote, retries, new SimulatedIds(schedule));
    }

    /** Sends a command whose first attempts fail. It must be the only one executed since the previous command. */
    public void execute(String text, List<Fault> faults) {
        attempts.inject(faults);
        sent.beginCommand();
        String call = "Session.execute(" + Values.text(text) + ")";
        Request<String> request = machine.begin("a command", () -> session.execute(text));
        long deadlineMillis = FailedAttempts.deadlineMillis(faults);
        Pacing.awaitEnd(world, machine::isIdle, deadlineMillis);
        KeyValueSystem.requireEnded(world, request, deadlineMillis);
        Require.matches(
                "once",
                "A session's command was not executed exactly once, with its text unchanged.",
                "The list of texts executed between the previous command and the end of " + call,
                List.of(text),
                executed);
        executed.clear();
        Require.matches(
                "answer",
                "A session did not return the application's answer to its command.",
                call,
                text,
                request.result());
        Require.that(
                "once",
                names.size() == 1 || !Conventions.areEnforced(),
                "Session.execute did not send all of a session's commands under one client name.");
    }

    /** Leaves the session unused for so many milliseconds. */
    public void idle(long millis) {
        world.runFor(millis);
    }
}
