package dev.assay.labs.shards.testbed;

import dev.assay.kit.port.KeyValues;
import dev.assay.labs.shards.Configuration;
import dev.assay.labs.shards.Controller;
import dev.assay.labs.shards.ShardsSolution;
import dev.assay.simulator.Blame;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.history.KeyValueHistory;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Instance;
import dev.assay.simulator.service.Latency;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.Request;
import dev.assay.simulator.service.Service;
import dev.assay.simulator.service.World;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** The whole service in one world. A group exists as soon as somebody asks it. */
public final class ShardedSystem {
    /** The configuration that {@link #initialize} publishes. */
    public static final Configuration FIRST = new Configuration(1, List.of(1, 1, 2, 2, 3, 3));
    /** How late a request can arrive. */
    public static final long LATEST_MILLIS = 4_000;

    /** What the network can do to a call. */
    public static final List<Fault> LOSSES = List.of(
            new Fault.LostRequest(),
            new Fault.LostReply(),
            new Fault.Refused(),
            new Fault.LateEffect(310),
            new Fault.LateEffect(LATEST_MILLIS));

    /** The two ways in which a group can be away. */
    public static final List<Fault> OUTAGES = List.of(new Fault.Refused(), new Fault.LostRequest());

    /** Enough failed attempts to overflow the stack of code that retries by recursion. */
    static final int LONG_STREAK = 9_500;

    private static final int MAX_FAULTS_SHOWN = 6;
    private static final long TIMEOUT_MILLIS = 300;
    /** A lost call costs at most 1.3 s, and no test loses more than a few dozen calls of one process. */
    private static final long PATIENCE_MILLIS = 120_000;

    /**
     * Whose code runs where, and how.
     *
     * @param snapshotInterval see {@link ReplicatedGroup}
     * @param latency of one way of a call
     */
    public record Deployment(ShardsSolution groups, ShardsSolution controllers, ShardsSolution clerks,
            int snapshotInterval, Latency latency) {
        /** Without snapshots, and each way takes 1 ms. */
        public Deployment(ShardsSolution groups, ShardsSolution controllers, ShardsSolution clerks) {
            this(groups, controllers, clerks, 0, Latency.millis(1, 1));
        }
    }

    private final Deployment deployment;
    private final String studentPackage;
    private final World world;
    private final ObservedGroups groups;
    private final ConfigurationStore store;
    private final ConfigurationHistory configurations = new ConfigurationHistory();
    private final KeyValueHistory history = new KeyValueHistory(() -> world().nowNanos());
    private final Map<String, Participant<?>> participants = new HashMap<>();
    private final Deque<Request<?>> begun = new ArrayDeque<>();
    private final List<String> struck = new ArrayList<>();
    private final boolean isRevised;
    private Faults network = Faults.none();

    ShardedSystem(Schedule schedule, Deployment deployment) {
        this.deployment = deployment;
        isRevised = isRevised(schedule);
        studentPackage = deployment.groups().getClass().getPackageName();
        world = new World(World.Setup.quiet(schedule, studentPackage)
                .withLatency(deployment.latency())
                .withFaults(this::faultAt));
        groups = new ObservedGroups(
                world, () -> new ReplicatedGroup(deployment.groups(), deployment.snapshotInterval()), configurations);
        store = new ConfigurationStore(world, text -> groups.requireReadyFor(configurations.publish(text)));
        world.onCall(Situation::report);
    }

    /**
     * Runs a scenario in a new system, waits for all that it has begun and for late requests, and requires that the
     * service is settled and the clerks' answers are linearizable.
     *
     * @throws Violation if a rule is broken; its texts end with the faults that have struck
     */
    public static void run(Schedule schedule, Deployment deployment, Consumer<ShardedSystem> scenario) {
        ShardedSystem system = new ShardedSystem(schedule, deployment);
        try {
            scenario.accept(system);
            system.finish();
        } catch (Violation violation) {
            String kinds = Fault.kinds(system.world.injectedFaults());
            throw kinds.isEmpty()
                    ? violation
                    : violation.during(kinds, system.struck.isEmpty() ? kinds : system.latestPlannedFaults());
        }
    }

    /** False only in the replay of a trace from before version 0.7.0, which had fewer rules and starting states. */
    static boolean isRevised(Schedule schedule) {
        return schedule.isRevised("rules at every call");
    }

    boolean isRevised() {
        return isRevised;
    }

    /** Ends the run because of a rule that older traces were recorded without. */
    void reject(Supplier<Violation> violation) {
        if (isRevised) {
            throw endWith(violation.get());
        }
    }

    private String latestPlannedFaults() {
        int omitted = Math.max(0, struck.size() - MAX_FAULTS_SHOWN);
        return (omitted > 0 ? "after earlier faults, " : "") + String.join("; ", struck.subList(omitted, struck.size()));
    }

    void finish() {
        awaitAll();
        world.runToRest();
        requireSettled();
        history.requireLinearizable("linearizable");
    }

    /** A fault: the process stands still until something has ended that begins at that moment. */
    public static Fault standStillDuring(Supplier<Request<?>> other) {
        return new Fault.PauseFor(other, 2 * PATIENCE_MILLIS);
    }

    /** The world that all this is in. */
    public World world() {
        return world;
    }

    /** A new controller, with a name that no other process has. */
    public Participant<Controller> controller(String name) {
        Instance process = world.instance(name);
        return join(process, new ObservedController(this, process, deployment.controllers()));
    }

    /** A new client, with a name that no other process has. */
    public Participant<KeyValues> client(String name) {
        Instance process = world.instance(name);
        return join(process, new ObservedClerk(this, process, deployment.clerks()));
    }

    private <T> Participant<T> join(Instance process, T role) {
        Participant<T> participant = new Participant<>(this, process, role);
        participants.put(process.name(), participant);
        return participant;
    }

    /** Has a controller publish {@link #FIRST}, and writes a key in every shard. */
    public void initialize() {
        controller("init").run("initialize", controller -> controller.initialize(FIRST));
        writeEveryShard();
    }

    /** The published configuration. */
    public Configuration published() {
        return configurations.latest();
    }

    /** Requires that each shard is served by its published owner, and that no frozen copy is left. */
    public void requireSettled() {
        groups.requireSettled();
    }

    /** Writes a key in every shard of a settled service, in no time, so that every older copy is out of date. */
    public void writeEveryShard() {
        groups.writeEveryShard();
    }

    /** Decides from now on about every call for which no fault is planned. */
    public void setNetwork(Faults faults) {
        network = faults;
    }

    /** A network in which every call of one group has the same fault. */
    public static Faults outageOf(int group, Fault fault) {
        String name = ObservedGroups.name(group);
        return call -> call.port().equals(name) ? fault : Faults.NONE;
    }

    /** Lets time pass until all that was begun has ended, or has died. */
    public void awaitAll() {
        while (!begun.isEmpty()) {
            await(begun.remove());
        }
    }

    /** Lets time pass until one thing has ended, or has died. */
    public void await(Request<?> request) {
        await(request, () -> false);
    }

    /** The same, but stops early when a condition without side effects is true. */
    void await(Request<?> request, BooleanSupplier stops) {
        if (!world.runUntilPure(
                () -> request.state() != Request.State.RUNNING || stops.getAsBoolean(), PATIENCE_MILLIS)) {
            throw Violation.of(
                    "ends",
                    "A controller or a clerk had still not returned after two minutes.",
                    "A controller or a clerk had not finished \"" + request.what() + "\" after two minutes."
                            + world.waiting());
        }
        world.runFor(0); // a violation may be due at this very moment, see endWith
    }

    Request<?> track(Request<?> request) {
        begun.add(request);
        request.whenEnded(() -> {
            if (request.failure() != null) {
                endWith(Violation.of(
                        "ends",
                        FixedText.of(
                                "A controller or a clerk let ",
                                Blame.kind(request.failure()),
                                " escape instead of retrying."),
                        "A controller or a clerk let " + request.failure().getClass().getSimpleName()
                                + " escape instead of retrying."));
            }
        });
        return request;
    }

    /** Begins an outage at the next call that is selected, and names it in a failure's message. */
    void planOutage(Predicate<PortCall> isFirst, Outage outage) {
        world.outages().beginAt(call -> isFirst.test(call) && struck.add(outage.inWords(call)), outage);
    }

    /** Lets time pass until the outages are over or the request has ended. */
    void awaitOutages(Request<?> waiting) {
        if (isRevised) {
            world.runUntilPure(waiting::isAnswered, world.outages().remainingMillis());
            world.outages().end();
        } else {
            RetryPace.watchOutage(this, waiting);
        }
    }

    /** Lets time pass with these faults until so many calls have been made, or the request has ended. */
    void awaitLongStreak(Request<?> waiting, Faults faults, int calls) {
        int[] made = {0};
        setNetwork(call -> {
            made[0]++;
            return faults.at(call);
        });
        world.runUntilPure(() -> waiting.isAnswered() || made[0] >= calls, calls * 2_000L);
        setNetwork(Faults.none());
    }

    private Fault faultAt(PortCall call) {
        Optional<Fault> planned = participants.get(call.instance()).faultAt(call);
        planned.filter(fault -> !fault.equals(Faults.NONE)).ifPresent(fault -> struck.add(fault.inWords(call)));
        return planned.orElseGet(() -> network.at(call));
    }

    /** One try to reach the store or a group. */
    <A> A call(String service, String operation, Supplier<A> effect) {
        return world.call(new Service(service), operation, TIMEOUT_MILLIS, () -> {
            try {
                return effect.get();
            } catch (Violation violation) {
                throw endWith(violation);
            } catch (RuntimeException thrown) {
                throw endWith(Violation.of(
                        "API",
                        FixedText.of("A group threw ", Blame.kind(thrown), "."),
                        "A group threw " + Blame.describe(thrown, studentPackage) + "."));
            }
        });
    }

    /** Ends the run, even if the process that has caused the violation catches everything. */
    private Violation endWith(Violation violation) {
        world.after(0, () -> {
            throw violation;
        });
        return violation;
    }

    ObservedGroups groups() {
        return groups;
    }

    ConfigurationStore store() {
        return store;
    }

    ConfigurationHistory configurations() {
        return configurations;
    }

    KeyValueHistory history() {
        return history;
    }
}
