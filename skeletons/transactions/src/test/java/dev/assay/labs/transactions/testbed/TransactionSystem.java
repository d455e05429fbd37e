package dev.assay.labs.transactions.testbed;

import static dev.assay.labs.transactions.testbed.Programs.update;

import dev.assay.kit.port.Ids;
import dev.assay.labs.transactions.Program.MultiGet;
import dev.assay.simulator.CallOutcome;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import dev.assay.simulator.service.Fault;
import dev.assay.simulator.service.Faults;
import dev.assay.simulator.service.Outage;
import dev.assay.simulator.service.PortCall;
import dev.assay.simulator.service.SimulatedIds;
import dev.assay.simulator.service.World;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Groups, coordinators and clients in one simulated world. The testbed never looks into a solution's requests or state.
 * It judges a run by what clients are told, and by how long they wait.
 *
 * {@snippet :
 * TransactionSystem.run(schedule, Deployment.of(solution), system -> {
 *     TransactionClient teller = system.client("teller");
 *     teller.begin(new Transfer("a", "b", 10)).failAt(3, new Fault.CrashAfter()).awaitFault();
 *     teller.retry().await();
 * });
 * }
 */
public final class TransactionSystem {
    /** A pause that outlasts several transactions of other clients. */
    public static final Fault LONG_PAUSE = new Fault.Pause(120_000);

    /** What the network can do to a call. */
    public static final List<Fault> NETWORK_FAULTS =
            List.of(new Fault.LostRequest(), new Fault.LostReply(), new Fault.Refused(), new Fault.LateEffect(4_000));

    static final long PROGRESS_MILLIS = 60_000;

    private static final int MAX_FAULTS_SHOWN = 6;

    private final Schedule schedule;
    private final Deployment deployment;
    private final World world;
    private final Ids ids;
    private final ShardedGroups groups;
    private final TransactionHistory history;
    private final Map<String, TransactionClient> clients = new HashMap<>();
    /** By the name of the coordinator. */
    private final Map<String, Execution> running = new HashMap<>();

    private final List<String> plannedFaultsInjected = new ArrayList<>();
    private final boolean checksRetryPauses;
    private Faults network = Faults.none();
    /** When the latest execution ended or the latest fault ends, whichever is later. */
    private long quietSinceMillis;

    TransactionSystem(Schedule schedule, Deployment deployment) {
        this.schedule = schedule;
        this.deployment = deployment;
        world = new World(World.Setup.quiet(schedule, deployment.studentPackage())
                .withLatency(deployment.latency())
                .withFaults(this::faultAt));
        checksRetryPauses = schedule.isRevised("retry pauses");
        ids = new SimulatedIds(schedule);
        groups = new ShardedGroups(world, deployment, schedule.trial().isRecorded());
        history = new TransactionHistory(world);
        world.onCall((call, outcome) -> {
            if (outcome != CallOutcome.ANSWERED) {
                running.get(call.instance()).reportSituations(call, outcome);
            }
        });
    }

    /**
     * Runs a scenario in a new system. Then waits for all coordinators and late requests, reads all keys, and requires
     * that the history is strictly serializable.
     *
     * @throws Violation if a rule is broken; its message ends with the injected faults
     */
    public static void run(Schedule schedule, Deployment deployment, Consumer<TransactionSystem> scenario) {
        TransactionSystem system = new TransactionSystem(schedule, deployment);
        try {
            scenario.accept(system);
            system.finish();
        } catch (Violation violation) {
            String kinds = Fault.kinds(system.world.injectedFaults());
            String planned = system.latestPlannedFaults();
            throw kinds.isEmpty() ? violation : violation.during(kinds, planned.isEmpty() ? kinds : planned);
        }
    }

    private String latestPlannedFaults() {
        int omitted = Math.max(0, plannedFaultsInjected.size() - MAX_FAULTS_SHOWN);
        return (omitted > 0 ? "after earlier faults, " : "")
                + String.join("; ", plannedFaultsInjected.subList(omitted, plannedFaultsInjected.size()));
    }

    void finish() {
        awaitAll();
        world.runToRest();
        Set<String> keys = history.keys();
        if (!keys.isEmpty()) {
            client("auditor").run(new MultiGet(keys));
        }
        history.requireSerializable();
    }

    /** Waits for all coordinators, and updates the keys. The final read would not notice a read lock that stays. */
    void requireWritable(String... keys) {
        awaitAll();
        client("writer").run(update("final", keys));
    }

    /** The simulated world, for letting time pass. */
    public World world() {
        return world;
    }

    /** The groups, for moving shards and repeating requests. */
    public ShardedGroups groups() {
        return groups;
    }

    /** The client with this name, which is created on first use. */
    public TransactionClient client(String name) {
        return clients.computeIfAbsent(name, _ -> new TransactionClient(this, name));
    }

    /** Decides from now on about every call for which no fault is planned. */
    public void setNetwork(Faults faults) {
        network = faults;
    }

    /** Loses all requests to these groups from now on, and no others. */
    public void disconnect(List<Integer> unreachable) {
        List<String> names = unreachable.stream().map(ShardedGroups::name).toList();
        network = call -> names.contains(call.port()) ? new Fault.LostRequest() : Faults.NONE;
    }

    /** Lets time pass until every execution has ended. */
    public void awaitAll() {
        await(running::isEmpty);
    }

    /** Lets time pass until a condition without side effects is true, and requires progress meanwhile. */
    void await(BooleanSupplier isDone) {
        restartProgressTimer(0);
        long since;
        do {
            since = quietSinceMillis;
            if (world.runUntilPure(isDone, since + PROGRESS_MILLIS - world.nowMillis())) {
                return;
            }
        } while (quietSinceMillis > since);
        throw Violation.of(
                "progress",
                "No execute returned for 60 s, although the owners of all shards were reachable.",
                "No execute returned for 60 s, although the owners of all shards were reachable." + world.waiting());
    }

    /** The 60 s in which an execution must end begin after this delay, at the earliest. */
    void restartProgressTimer(long delayMillis) {
        quietSinceMillis = Math.max(quietSinceMillis, world.nowMillis() + delayMillis);
    }

    /** Records that an outage begins. No progress is required while it lasts. */
    void noteOutage(Outage outage, PortCall first) {
        plannedFaultsInjected.add(outage.inWords(first));
        restartProgressTimer(outage.millis());
    }

    Execution track(Execution execution) {
        running.put(execution.coordinatorName(), execution);
        if (running.size() > 1) {
            running.values().forEach(Execution::noteCompany);
        }
        execution.request().whenEnded(() -> {
            running.remove(execution.coordinatorName());
            restartProgressTimer(0);
        });
        return execution;
    }

    /** Judges how long a coordinator has waited between a failed call and its next call. */
    void checkRetryPause(String coordinator, long pauseMillis) {
        if (checksRetryPauses) {
            running.get(coordinator).requireShortPause(pauseMillis);
        }
    }

    private Fault faultAt(PortCall call) {
        Optional<Fault> planned = running.get(call.instance()).nextCall();
        planned.ifPresent(fault -> plannedFaultsInjected.add(fault.inWords(call)));
        Fault fault = planned.orElseGet(() -> network.at(call));
        // A group that stays disconnected must not restart the timer forever, so lost requests do not count.
        switch (fault) {
            case Fault.Pause pause -> restartProgressTimer(pause.millis());
            case Fault.LateEffect late -> restartProgressTimer(late.millis());
            default -> {}
        }
        return fault;
    }

    Schedule schedule() {
        return schedule;
    }

    Deployment deployment() {
        return deployment;
    }

    Ids ids() {
        return ids;
    }

    TransactionHistory history() {
        return history;
    }
}
