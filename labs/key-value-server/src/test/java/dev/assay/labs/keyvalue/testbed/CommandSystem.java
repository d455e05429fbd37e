package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Values;
import dev.assay.kit.port.Ids;
import dev.assay.labs.keyvalue.Command;
import dev.assay.labs.keyvalue.CommandServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Session;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Rebuilt;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/** Sessions that append to one text, whose server executes commands at most once. */
public final class CommandSystem {
    private static final long TIMEOUT_MILLIS = 200;
    private static final long LEAST_LATE_MILLIS = 300;
    private static final long MOST_LATE_MILLIS = 1_000;

    private final World world;
    private final KeyValueSolution solution;
    private final Service wire = new Service("commands");
    private final CommandServer server;
    private final Ids ids;
    private final RandomStream repetitions;
    private final int repeatedPermille;
    private final List<String> appended = new ArrayList<>();
    private final List<String> wanted = new ArrayList<>();
    private final List<Request<?>> running = new ArrayList<>();
    private final Map<String, String> senders = new HashMap<>();
    private final Set<String> names = new HashSet<>();
    private final List<Runnable> duplicates = new ArrayList<>();
    private final boolean isRevised;
    private boolean checksRetries;
    private boolean repeatsAtEnd;

    /**
     * A system without clients.
     *
     * @param repeatedPermille how many of a thousand calls arrive once more, 0.3 to 1 s later, 0 to 1000
     */
    public CommandSystem(World world, Schedule schedule, KeyValueSolution solution, int repeatedPermille) {
        this.world = world;
        this.isRevised = schedule.isRevised(RetryMonitor.REVISION);
        this.solution = solution;
        this.repeatedPermille = repeatedPermille;
        this.ids = new SimulatedIds(schedule);
        this.repetitions = schedule.stream("commands that arrive again");
        this.server = solution.onceOnly(text -> {
            appended.add(text);
            return appended.size() + " after " + text;
        });
        world.show("commands", () -> server);
    }

    /** Checks the sleeps of new sessions even in the replay of a trace from before 0.7.0. Other runs always do. */
    public CommandSystem checkingRetries() {
        checksRetries = true;
        return this;
    }

    /** Every command arrives again when all clients are done, so that no pause of a session outlasts it. */
    public CommandSystem repeatingAtEnd() {
        repeatsAtEnd = true;
        return this;
    }

    /** One client's way to the server. */
    private final class Calls implements CommandServer {
        private final String client;
        private final RetryMonitor retries;
        private final SentCommands sent;

        Calls(String client, RetryMonitor retries, SentCommands sent) {
            this.client = client;
            this.retries = retries;
            this.sent = sent;
        }

        @Override
        public String execute(Command command) {
            if (isRevised) {
                sent.check(command);
            }
            if (repetitions.chance(repeatedPermille)) {
                long late = LEAST_LATE_MILLIS + repetitions.nextLong(0, MOST_LATE_MILLIS - LEAST_LATE_MILLIS);
                world.after(late, () -> repeat(command));
            }
            if (repeatsAtEnd) {
                duplicates.add(() -> repeat(command));
            }
            return retries.call("execute",
                    () -> world.call(wire, "execute " + command, TIMEOUT_MILLIS, () -> server.execute(Rebuilt.of(command))));
        }

        private void repeat(Command command) {
            int before = appended.size();
            server.execute(Rebuilt.of(command));
            world.mention(() -> "duplicate from " + client + ": " + command + " is "
                    + (appended.size() > before ? "executed" : "not executed"));
        }
    }

    /** A client with a session of its own. */
    public final class Client {
        private final Instance machine;
        private final Session session;
        private final SentCommands sent = new SentCommands(names);
        private int commands;

        private Client(String name) {
            machine = world.instance(name);
            RetryMonitor retries = new RetryMonitor(machine, checksRetries, isRevised);
            session = solution.session(new Calls(name, retries, sent), retries, ids);
        }

        /** Whether none of its commands is in flight. */
        public boolean isIdle() {
            return machine.isIdle();
        }

        /** Before any client has begun, brings its session into a state. */
        public Client prepare(StartingState start) {
            start.establish(world, machine, _ -> {
                String text = machine.name() + commands++;
                expect(text);
                execute(text);
            });
            return this;
        }

        /** Begins to append so many different texts, one after the other. */
        public void append(int count) {
            begin(Stream.generate(() -> machine.name() + commands++).limit(count).toList());
        }

        /** Begins to append the same text twice. These are two commands, so both must be executed. */
        public void appendTwice() {
            begin(Collections.nCopies(2, machine.name() + commands++));
        }

        private void begin(List<String> texts) {
            texts.forEach(this::expect);
            running.add(machine.begin("appends " + String.join(", ", texts), () -> {
                texts.forEach(this::execute);
                return "";
            }));
        }

        private void expect(String text) {
            wanted.add(text);
            senders.put(text, machine.name());
        }

        private void execute(String text) {
            sent.beginCommand();
            String answer = session.execute(text);
            if (answer == null || !answer.endsWith(" after " + text)) {
                throw Violation.of("answer", "A session did not return the application's answer to its command.",
                        "Session.execute(\"" + text + "\") must return the application's answer, which ends with \"after "
                                + text + "\", but returned " + Values.text(answer) + ".");
            }
        }
    }

    /** One more client. */
    public Client client(String name) {
        return new Client(name);
    }

    /** A new client appends so many texts, one after the other. */
    public void begin(String name, int count) {
        client(name).append(count);
    }

    /**
     * Lets time pass until all clients are done, and some more; then each text must have been appended once.
     *
     * @param mostMillis after so long they should be
     */
    public void await(long mostMillis) {
        Pacing.awaitEnd(world, () -> KeyValueSystem.haveEnded(running), mostMillis);
        running.forEach(one -> KeyValueSystem.requireEnded(world, one, mostMillis));
        duplicates.forEach(duplicate -> world.after(0, duplicate));
        world.runFor(MOST_LATE_MILLIS + TIMEOUT_MILLIS);
        for (String text : wanted) {
            int times = Collections.frequency(appended, text);
            int asked = Collections.frequency(wanted, text);
            if (times != asked) {
                throw Violation.of("once",
                        times > asked
                                ? "A command was executed more than once."
                                : "A session returned, but its command was never executed.",
                        "Session.execute(\"" + text + "\") was called " + (asked == 1 ? "once" : asked + " times")
                                + ", but the application executed that text " + (times == 1 ? "once." : times + " times."))
                        // A skipped command may have been confused with that of another client.
                        .about(times > asked ? senders.get(text) : null);
            }
        }
    }
}
