package dev.assay.labs.raftkv.testbed;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.GroupMember;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.labs.raftkv.ServerReply;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * Clerks, and servers that the test plays: they share one machine, and the test decides what becomes of each try.
 * {@link ClerkOperation} judges every try and every result.
 */
public final class ClerkBench {
    private static final long TIMEOUT_MILLIS = 400;
    /** A day. Tries and pauses are limited one by one, so only a clerk that sleeps for ever meets this. */
    private static final long PATIENCE_MILLIS = 86_400_000;

    private static final List<TryOutcome> READ_FAILURES =
            List.of(TryOutcome.ELSEWHERE, TryOutcome.UNAVAILABLE, TryOutcome.SILENT_DROPPED);

    private final RaftKeyValueSolution solution;
    private final StateMachine<KeyCommand, KeyAnswer> machine;
    private final World world;
    private final boolean isRevised;
    private final List<Service> servers;
    private final List<Request<?>> clients = new ArrayList<>();
    private final List<ClerkOperation> operations = new ArrayList<>();
    private IntFunction<TryOutcome> script = server -> TryOutcome.DONE;
    private StartingState start = StartingState.FRESH;
    /** Of the call that is about to leave. */
    private Fault nextFault = Faults.NONE;

    /** So many servers, which execute whatever they are asked until the test says otherwise. */
    public ClerkBench(
            RaftKeyValueSolution solution, StateMachine<KeyCommand, KeyAnswer> machine, int size, Schedule schedule) {
        this.solution = solution;
        this.machine = machine;
        this.isRevised = schedule.isRevised("rules at every attempt");
        this.servers = IntStream.range(0, size).mapToObj(id -> new Service("S" + id)).toList();
        this.world = new World(World.Setup.quiet(schedule, solution.getClass().getPackageName())
                .withLatency(Latency.millis(1, 10))
                .withFaults(call -> nextFault));
    }

    /** Each clerk that is created from now on first reaches this state, on a key of its own and without the script. */
    public ClerkBench startingFrom(StartingState state) {
        start = state;
        return this;
    }

    /** From now on this decides what becomes of a try, by the server that it goes to. */
    public void script(IntFunction<TryOutcome> outcomeByServer) {
        script = outcomeByServer;
    }

    /** From now on this server executes commands, and tries at all others end in this way. */
    public void leader(int leader, TryOutcome others) {
        script(server -> server == leader ? TryOutcome.DONE : others);
    }

    /** The next tries end in these ways, wherever they go; later ones are executed. */
    public void nextTries(TryOutcome... outcomes) {
        Deque<TryOutcome> left = new ArrayDeque<>(List.of(outcomes));
        script(server -> left.isEmpty() ? TryOutcome.DONE : left.remove());
    }

    /** Another client's put reaches the servers. */
    public void rivalPuts(Put put) {
        if (machine.apply(put).written()) {
            world.mention(() -> "another client writes " + put);
        }
    }

    /** A client begins to work with a new clerk. */
    public void client(String name, Consumer<KeyValues> work) {
        Instance client = world.instance(name);
        clients.add(client.begin("reads and writes", () -> {
            ObservedClerk clerk = new ObservedClerk(client);
            clerk.reach(start, client);
            work.accept(clerk);
            return "";
        }));
    }

    /** Lets time pass until all clients have ended, and late requests have arrived. */
    public void finish() {
        world.runUntilPure(
                () -> clients.stream().noneMatch(one -> one.state() == Request.State.RUNNING), PATIENCE_MILLIS);
        for (Request<?> client : clients) {
            if (client.state() == Request.State.RUNNING) {
                String statement = "The clerk slept indefinitely instead of retrying.";
                throw Violation.of("pause", statement, statement + world.waiting());
            }
            if (client.failure() != null) {
                throw Violation.of(
                        "tries",
                        FixedText.of(
                                "A clerk let ",
                                Blame.kind(client.failure()),
                                " escape. It has to retry until a server replies DONE."),
                        "The clerk let " + client.failure().getClass().getSimpleName()
                                + " escape. It must retry until a server replies DONE.");
            }
        }
        world.runToRest();
        operations.forEach(ClerkOperation::requireRefusalHolds);
    }

    private ServerReply<KeyAnswer> serve(ClerkOperation operation, KeyCommand command, TryOutcome outcome) {
        if (outcome == TryOutcome.ELSEWHERE) {
            return ServerReply.elsewhere();
        }
        if (outcome == TryOutcome.UNKNOWN_DROPPED) {
            return ServerReply.unknown();
        }
        KeyAnswer answer = machine.apply(command);
        operation.executed(answer);
        world.note(() -> answer.written() ? "writes version " + answer.current().version() : "writes nothing");
        return outcome == TryOutcome.UNKNOWN_EXECUTED ? ServerReply.unknown() : ServerReply.done(answer);
    }

    private final class ObservedClerk implements KeyValues {
        private final KeyValues clerk;
        private final Map<String, Long> seenVersions = new HashMap<>();
        private ClerkOperation operation;
        private int failedReads;
        private int lastLeader = ClerkOperation.NOBODY;
        /** The attempts on the way to the starting state, which the script does not decide. */
        private final Deque<TryOutcome> earlierTries = new ArrayDeque<>();

        ObservedClerk(Instance client) {
            List<GroupMember> members = IntStream.range(0, servers.size())
                    .<GroupMember>mapToObj(server -> command -> ask(server, command))
                    .toList();
            clerk = solution.clerk(members, client.clock());
        }

        void reach(StartingState state, Instance client) {
            long version = 0;
            for (List<TryOutcome> failures : state.clerkWrites()) {
                earlierTries.addAll(failures);
                earlierTries.add(TryOutcome.DONE);
                put("earlier by " + client.name(), "v", version++);
            }
            if (state.clerkIdleMillis() > 0) {
                client.time().sleep(state.clerkIdleMillis());
            }
        }

        @Override
        public Versioned<String> get(String key) {
            begin(new Get(key));
            Versioned<String> found = clerk.get(key);
            operation.endsWith(found);
            return found;
        }

        @Override
        public PutResult put(String key, String value, long version) {
            begin(new Put(key, value, version));
            boolean isKnownOutdated = version < seenVersions.getOrDefault(key, 0L);
            PutResult result = clerk.put(key, value, version);
            operation.endsWith(result);
            if (isRevised && !isKnownOutdated) {
                operation.requireNoGuess(result);
            }
            return result;
        }

        private void begin(KeyCommand command) {
            operation = new ClerkOperation(world, command, servers.size(), lastLeader);
            operations.add(operation);
        }

        /** Leaves the script alone, so that its failures still strike the write. Each write's first read fails. */
        private ServerReply<KeyAnswer> readAside(ClerkOperation write, int server, KeyCommand read) {
            long beganMillis = world.nowMillis();
            String what = "get " + read.key();
            if (write.beginsFirstRead()) {
                nextFault = READ_FAILURES.get(failedReads++ % READ_FAILURES.size()).fault();
                return world.call(servers.get(server), what, TIMEOUT_MILLIS, ServerReply::elsewhere);
            }
            nextFault = Faults.NONE;
            KeyAnswer found = world.call(servers.get(server), what, TIMEOUT_MILLIS, () -> machine.apply(read));
            write.extraReadEnded(read.key(), found, world.nowMillis() - beganMillis);
            return ServerReply.done(found);
        }

        private ServerReply<KeyAnswer> ask(int server, KeyCommand command) {
            ClerkOperation present = operation;
            if (present == null) {
                throw Violation.of("tries", "A clerk asks a server before it has been given an operation.");
            }
            present.excuseFailedRead();
            if (present.toleratesRead(command)) {
                return readAside(present, server, command);
            }
            present.tries(server, command);
            if (isRevised) {
                present.requireNoRecursion();
            }
            if (present.releasesLateAttempt()) {
                world.mention(() -> "the delayed attempt arrives: " + command);
                serve(present, command, TryOutcome.SILENT_LATE);
            }
            TryOutcome outcome = earlierTries.isEmpty() ? script.apply(server) : earlierTries.remove();
            nextFault = outcome.fault();
            String what = command instanceof Put put
                    ? "put " + put.key() + " over version " + put.version()
                    : "get " + command.key();
            try {
                ServerReply<KeyAnswer> reply =
                        world.call(servers.get(server), what, TIMEOUT_MILLIS, () -> serve(present, command, outcome));
                if (reply.status() == ReplyStatus.DONE) {
                    lastLeader = server;
                    seenVersions.put(command.key(), reply.answer().current().version());
                    present.answered(reply.answer());
                }
                return reply;
            } finally {
                present.tryEnded(outcome);
            }
        }
    }
}
