package dev.assay.labs.keyvalue.testbed;

import dev.assay.kit.port.PutResult;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.keyvalue.KeyValueSolution;
import dev.assay.labs.keyvalue.Lock;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Measure;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Recovery;
import dev.assay.simulator.service.Recovery.Progress;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.List;
import java.util.LongSummaryStatistics;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Clerks, locks and sessions must be as good as new after many outages. See {@link Recovery} for the routine. */
public final class AfterOutages {
    private static final List<Fault> TIMEOUTS_FIRST = Outage.FAULTS.reversed();
    private static final long SLACK_MILLIS = 200;
    private static final long MAX_WAIT_MILLIS = 120_000;
    private static final int NEW_CLIENTS = 5;

    /** Calls that fail together, and the work that makes them. */
    private record Port(String name, Predicate<PortCall> calls, List<Fault> faults, Recovery.Work work) {}

    /** Long-lived clients in one world. */
    private interface Clients {
        List<Port> ports();

        List<Measure> check();
    }

    private AfterOutages() {}

    /** Checks the clerks of one solution on the server of another. */
    public static void clerks(Schedule schedule, KeyValueSolution servers, KeyValueSolution clerks) {
        run(
                schedule,
                clerks,
                world -> new Clerks(new KeyValueSystem(world, schedule, servers, clerks).checkingRetries()));
    }

    /** Checks the lock of one solution on the server and clerk of another. */
    public static void lock(Schedule schedule, KeyValueSolution stores, KeyValueSolution locks) {
        run(schedule, locks, world -> new Locks(new KeyValueSystem(world, schedule, stores, stores), locks));
    }

    /** Checks the sessions of a solution on its own server. */
    public static void sessions(Schedule schedule, KeyValueSolution solution) {
        run(schedule, solution, world -> new Sessions(world, new CommandSystem(world, schedule, solution, 0)));
    }

    private static void run(Schedule schedule, KeyValueSolution solution, Function<World, Clients> create) {
        long jitterMillis = jitterMillis(schedule, solution, create);
        World world = world(schedule, solution);
        Clients clients = create.apply(world);
        // The first and the last outage strike a single call, so that they show the first pause.
        Recovery recovery = new Recovery(world).outages(1, 1_200, 30_000).slackMillis(SLACK_MILLIS + 2 * jitterMillis);
        clients.ports().forEach(port -> recovery.port(port.name(), port.calls(), port.faults(), port.work()));
        recovery.run(clients::check);
    }

    private static World world(Schedule schedule, KeyValueSolution solution) {
        return new World(KeyValueSystem.setup(solution, schedule).withLatency(Latency.millis(2, 2)));
    }

    /** Pauses may be random, so this measures how much new clients differ in the time that one failed call costs them. */
    private static long jitterMillis(Schedule schedule, KeyValueSolution solution, Function<World, Clients> create) {
        List<LongSummaryStatistics> durations = new ArrayList<>();
        for (int sample = 0; sample < NEW_CLIENTS; sample++) {
            World world = world(schedule.part("new clients", sample), solution);
            List<Port> ports = create.apply(world).ports();
            for (int i = 0; i < ports.size(); i++) {
                if (sample == 0) {
                    durations.add(new LongSummaryStatistics());
                }
                Port port = ports.get(i);
                long startMillis = world.nowMillis();
                world.outages()
                        .beginAt(
                                port.calls(),
                                new Outage(Outage.Scope.LINK, port.faults().getFirst(), 1));
                var progress = port.work().begin();
                if (!world.runUntil(() -> progress.get() == Progress.SERVED, MAX_WAIT_MILLIS)) {
                    throw KeyValueSystem.stillWaiting(world, "an operation with one failed call", MAX_WAIT_MILLIS);
                }
                durations.get(i).accept(world.nowMillis() - startMillis);
                world.runFor(10);
            }
        }
        return durations.stream()
                .mapToLong(one -> one.getMax() - one.getMin())
                .max()
                .orElseThrow();
    }

    private static Predicate<PortCall> callsOf(String client) {
        return call -> call.instance().equals(client);
    }

    /** Begins an operation, and returns whether it has ended. No exception may end it. */
    private static BooleanSupplier begin(World world, KeyValueSystem.Client client, String what, Runnable operation) {
        Request<?> request = client.machine().begin(what, () -> {
            operation.run();
            return "";
        });
        return () -> {
            if (request.state() == Request.State.RUNNING) {
                return false;
            }
            KeyValueSystem.requireEnded(world, request, MAX_WAIT_MILLIS);
            return true;
        };
    }

    private static Recovery.Work work(Supplier<BooleanSupplier> begin) {
        return () -> {
            BooleanSupplier hasEnded = begin.get();
            return () -> hasEnded.getAsBoolean() ? Progress.SERVED : Progress.RUNNING;
        };
    }

    /** During the outages each clerk only reads or only writes, so that one method cannot repair the other's state. */
    private static final class Clerks implements Clients {
        private final KeyValueSystem system;
        private final World world;
        private final List<KeyValueSystem.Client> clients;
        private int keys;
        private int correctResults;

        Clerks(KeyValueSystem system) {
            this.system = system;
            this.world = system.world();
            this.clients = List.of(system.client("a"), system.client("b"), system.client("c"), system.client("d"));
        }

        @Override
        public List<Port> ports() {
            return List.of(
                    reads(clients.get(0), Outage.FAULTS),
                    writes(clients.get(1), Outage.FAULTS),
                    reads(clients.get(2), TIMEOUTS_FIRST),
                    writes(clients.get(3), TIMEOUTS_FIRST));
        }

        private Port reads(KeyValueSystem.Client client, List<Fault> faults) {
            return new Port(
                    "the server of a clerk's get",
                    callsOf(client.machine().name()),
                    faults,
                    work(() -> begin(world, client, "get", () -> client.store().get("k"))));
        }

        private Port writes(KeyValueSystem.Client client, List<Fault> faults) {
            return new Port(
                    "the server of a clerk's put",
                    callsOf(client.machine().name()),
                    faults,
                    work(() -> begin(world, client, "put", () -> client.store().put("k" + keys++, "one", 0))));
        }

        @Override
        public List<Measure> check() {
            correctResults = 0;
            int callsBefore = world.calls().size();
            List<BooleanSupplier> ends = clients.stream()
                    .map(client -> begin(world, client, "two writes and a read", () -> useNewKey(client)))
                    .toList();
            Measure time = Measure.millisUntil(
                    "the time that clerks need for two writes and a read, in ms",
                    world,
                    () -> ends.stream().allMatch(BooleanSupplier::getAsBoolean),
                    20);
            List<Measure> measures = List.of(
                    time.orTwiceAsBefore(),
                    Measure.atMost(
                            "the calls of the server for 12 operations",
                            world.calls().size() - callsBefore,
                            12),
                    Measure.atLeast("the correct results of 12 operations", correctResults, 12));
            system.await(0);
            return measures;
        }

        private void useNewKey(KeyValueSystem.Client client) {
            String key = "k" + keys++;
            count(client.store().put(key, "one", 0) == PutResult.DONE);
            count(client.store().put(key, "two", 0) == PutResult.REFUSED);
            count(client.store().get(key).equals(new Versioned<>(1, "one")));
        }

        private void count(boolean isCorrect) {
            correctResults += isCorrect ? 1 : 0;
        }
    }

    /** Client a takes a lock again and again, each time after waiting briefly for client b. */
    private static final class Locks implements Clients {
        private static final long RIVAL_MILLIS = 100;

        private final World world;
        private final LockHolder holder = new LockHolder("door");
        private final KeyValueSystem.Client client;
        private final KeyValueSystem.Client rival;
        private final Lock lock;
        private final Lock rivalsLock;
        private boolean isReleasing;

        Locks(KeyValueSystem system, KeyValueSolution solution) {
            this.world = system.world();
            this.client = system.client("a");
            this.rival = system.client("b");
            this.lock = client.lock(solution, "door");
            this.rivalsLock = rival.lock(solution, "door");
        }

        @Override
        public List<Port> ports() {
            Predicate<PortCall> writes =
                    callsOf("a").and(call -> call.operation().startsWith("put "));
            Recovery.Work work = work(this::beginAfterRival);
            // A lost reply comes first, because it is the fault that makes the clerk return MAYBE.
            return List.of(
                    new Port("the store of a lock", callsOf("a"), Outage.FAULTS, work),
                    new Port("the store of a lock's acquire", writes.and(_ -> !isReleasing), TIMEOUTS_FIRST, work),
                    new Port("the store of a lock's release", writes.and(_ -> isReleasing), TIMEOUTS_FIRST, work));
        }

        private BooleanSupplier beginAfterRival() {
            List<BooleanSupplier> ends = new ArrayList<>();
            ends.add(begin(world, rival, "holds the lock briefly", () -> {
                holder.take(rivalsLock, rival);
                ends.add(begin(world, client, "waits for the lock, and releases it", this::takeAndRelease));
                rival.machine().time().sleep(RIVAL_MILLIS);
                holder.release(rivalsLock, rival);
            }));
            return () -> ends.stream().allMatch(BooleanSupplier::getAsBoolean);
        }

        private void takeAndRelease() {
            holder.take(lock, client);
            isReleasing = true;
            holder.release(lock, client);
            isReleasing = false;
        }

        @Override
        public List<Measure> check() {
            int callsBefore = client.machine().calls();
            BooleanSupplier hasEnded =
                    begin(world, client, "takes the free lock, and releases it", this::takeAndRelease);
            // A lock may pause at random before it takes a free lock, so only the contract's second is a safe limit.
            Measure time =
                    Measure.millisUntil("the time to take and release a free lock, in ms", world, hasEnded, 1_100);
            int calls = client.machine().calls() - callsBefore;
            return List.of(
                    time.orTwiceAsBefore(),
                    Measure.atMost("the calls of the store to take and release a free lock", calls, 6)
                            .orTwiceAsBefore());
        }
    }

    /** Two sessions, of which one meets a refusal first and the other a timeout. */
    private static final class Sessions implements Clients {
        private final World world;
        private final CommandSystem system;
        private final List<CommandSystem.Client> clients;

        Sessions(World world, CommandSystem system) {
            this.world = world;
            this.system = system;
            this.clients = List.of(system.client("a"), system.client("b"));
        }

        @Override
        public List<Port> ports() {
            return List.of(commands("a", clients.get(0), Outage.FAULTS), commands("b", clients.get(1), TIMEOUTS_FIRST));
        }

        private Port commands(String name, CommandSystem.Client client, List<Fault> faults) {
            return new Port("the server of a session", callsOf(name), faults, work(() -> {
                client.append(1);
                return client::isIdle;
            }));
        }

        @Override
        public List<Measure> check() {
            int callsBefore = world.calls().size();
            clients.forEach(client -> client.append(3));
            Measure time = Measure.millisUntil(
                    "the time that sessions need for three commands, in ms",
                    world,
                    () -> clients.stream().allMatch(CommandSystem.Client::isIdle),
                    20);
            int calls = world.calls().size() - callsBefore;
            system.await(0);
            return List.of(time.orTwiceAsBefore(), Measure.atMost("the calls of the server for 6 commands", calls, 6));
        }
    }
}
