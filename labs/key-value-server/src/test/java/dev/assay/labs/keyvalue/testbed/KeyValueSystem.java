package dev.assay.labs.keyvalue.testbed;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.PutResult;
import dev.assay.labs.keyvalue.KeyValueServer;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.history.KeyValueHistory;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** A store's server in a world, and clients that reach it by calls which take 1 to 20 ms and can be lost. */
public final class KeyValueSystem {
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final World world;
    private final KeyValueSolution clerks;
    private final KeyValueServer server;
    private final Service wire = new Service("server");
    private final Ids ids;
    private final KeyValueHistory history;
    private final List<Request<?>> running = new ArrayList<>();
    private final boolean isRevised;
    private boolean checksRetries;

    /**
     * A system without clients.
     *
     * @param servers whose server it is
     * @param clerks whose clerks the clients use
     */
    public KeyValueSystem(World world, Schedule schedule, KeyValueSolution servers, KeyValueSolution clerks) {
        this.world = world;
        this.isRevised = schedule.isRevised(RetryMonitor.REVISION);
        history = new KeyValueHistory(world::nowNanos);
        this.clerks = clerks;
        this.server = servers.server();
        this.ids = new SimulatedIds(schedule);
        world.show("server", () -> server);
    }

    /** What worlds of this lab are made of, for a student's solution. */
    public static World.Setup setup(KeyValueSolution solution, Schedule schedule) {
        return World.Setup.quiet(schedule, solution.getClass().getPackageName()).withLatency(Latency.millis(1, 20));
    }

    /** Also checks how often the clerks of clients created from now on call the server. Sleeps are always checked. */
    public KeyValueSystem checkingRetries() {
        checksRetries = true;
        return this;
    }

    /** The world that all this is in. */
    public World world() {
        return world;
    }

    /** A client's machine, and what runs on it. */
    public final class Client {
        private final Instance machine;
        private final KeyValues store;
        private final StoreCalls calls;

        private Client(String name) {
            machine = world.instance(name);
            RetryMonitor retries = new RetryMonitor(machine, checksRetries, isRevised);
            calls = new StoreCalls(world, wire, server, retries, isRevised);
            store = new ObservedStore(machine, calls, retries, clerks.clerk(calls, retries), history);
        }

        /** Its clerk. */
        public KeyValues store() {
            return store;
        }

        /** Its machine, with its clock. */
        public Instance machine() {
            return machine;
        }

        /** Its view of a lock, by a solution. */
        public Lock lock(KeyValueSolution solution, String name) {
            return isRevised
                    ? new ObservedLock(solution, name, this, calls, ids)
                    : solution.lock(store, name, machine.clock(), ids);
        }

        /** Before any client has begun, brings its clerk into a state by writing a key that was never written. */
        public void prepareClerk(StartingState start, String key) {
            start.establish(world, machine, version -> store.put(key, "earlier", version));
        }

        /** Before any client has begun, brings one of its locks into a state. The lock is then free. */
        public void prepareLock(StartingState start, Lock lock) {
            start.establish(world, machine, _ -> lock.acquire(), _ -> lock.release());
        }

        /** Begins something now, as one request. It has to end before {@link KeyValueSystem#await} gives up. */
        public Client begin(String what, Consumer<Client> work) {
            running.add(machine.begin(what, () -> {
                work.accept(this);
                return "";
            }));
            return this;
        }
    }

    /** One more client. */
    public Client client(String name) {
        return new Client(name);
    }

    /**
     * Lets time pass until all that was begun has ended, and holds all answers against each other.
     *
     * @param mostMillis after so long it should have
     */
    public void await(long mostMillis) {
        Pacing.awaitEnd(world, () -> haveEnded(running), mostMillis);
        for (Request<?> one : running) {
            requireEnded(world, one, mostMillis);
        }
        running.clear();
        history.requireLinearizable("linearizable");
    }

    /** This runs after every step of a world, so it avoids the cost of a stream. */
    static boolean haveEnded(List<Request<?>> requests) {
        for (Request<?> request : requests) {
            if (request.state() == Request.State.RUNNING) {
                return false;
            }
        }
        return true;
    }

    static void requireEnded(World world, Request<?> request, long mostMillis) {
        if (request.state() == Request.State.RUNNING) {
            throw stillWaiting(world, request.what(), mostMillis);
        }
        if (request.failure() != null) {
            throw Violation.of("gives up",
                    FixedText.of("A client's operation ended with ", Blame.kind(request.failure()),
                            ", but it must retry until it has an answer."),
                    "A clerk or session must retry until the server answers, but it threw "
                            + request.failure().getClass().getSimpleName() + " during \"" + request.what() + "\".");
        }
    }

    static Violation stillWaiting(World world, String what, long mostMillis) {
        return Violation.of("ends", "A client was still waiting long after its operation should have finished.",
                "A client should have finished \"" + what + "\", but was still waiting or retrying after "
                        + mostMillis + " ms." + world.waiting());
    }

    /** Writes the next version of a key, whatever the present one is, and says what has come of it. */
    public static PutResult overwrite(KeyValues store, String key, String value) {
        return store.put(key, value, store.get(key).version());
    }

    /** The world's time in milliseconds, with its fraction. */
    public double nowMillis() {
        return (double) world.nowNanos() / NANOS_PER_MILLI;
    }
}
