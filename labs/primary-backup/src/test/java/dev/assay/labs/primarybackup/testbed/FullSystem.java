package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Network;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The solution's view service, servers and clients together. The servers are S1 and up, and the clients follow them. */
public final class FullSystem {
    private static final long PROGRESS_WITHIN_MILLIS = 10_000;

    private final Deployment nodes;
    private final RandomStream workload;
    private final ViewRules views;
    private final ValueHistory history = new ValueHistory();

    /** The operation in progress of each client that has one. */
    private final Map<Integer, ValueHistory.Call> calls = new TreeMap<>();

    private final Map<Integer, ClientRules> clientRules = new TreeMap<>();

    /** Starts all nodes. */
    public FullSystem(PrimaryBackupSolution solution, Schedule schedule, int servers, int clients) {
        this.nodes = new Deployment(solution, schedule, servers, clients);
        this.views = new ViewRules(nodes);
        this.workload = schedule.stream("workload");
        nodes.cluster().watch(views);
        for (int client : nodes.clients()) {
            clientRules.put(client, new ClientRules(client));
            nodes.cluster().watch(clientRules.get(client));
        }
        nodes.cluster().watch(new Monitor<>() {
            @Override
            public void effect(int id, Object effect) {
                if (effect instanceof TraceEntry.Completed completed && calls.containsKey(id)) {
                    history.returned(calls.remove(id), new ValueHistory.Result(completed.value(), id));
                }
            }

            @Override
            public void crashed(int id) {
                calls.remove(id);
            }
        });
        nodes.cluster().bootAll();
    }

    /** The node ids of the clients. */
    public List<Integer> clients() {
        return nodes.clients();
    }

    /** The network between all nodes. */
    public Network network() {
        return nodes.cluster().network();
    }

    /** The newest view that the view service has sent. */
    public View view() {
        return views.view();
    }

    /** Crashes a server for good. */
    public void crash(int server) {
        nodes.cluster().crash(server);
    }

    /** Whether a client can begin an operation now. */
    public boolean isIdle(int client) {
        return nodes.isRunning(client) && !calls.containsKey(client);
    }

    /** An idle client begins an append of a unique text. */
    public void append(int client, String key) {
        begin(history.append(client, key));
    }

    /** An idle client begins a read. */
    public void get(int client, String key) {
        begin(history.get(client, key));
    }

    /** Lets time pass. Every 25 ms, each idle client begins a random operation. */
    public void runWorkload(long millis) {
        for (long passed = 0; passed < millis; passed += 25) {
            for (int client : clients()) {
                if (isIdle(client)) {
                    String key = Draw.oneOf(workload, "k", "m");
                    begin(workload.chance(600) ? history.append(client, key) : history.get(client, key));
                }
            }
            nodes.cluster().runFor(25);
        }
    }

    /**
     * Repairs the network, and requires an acknowledged view with a running primary and a running backup. At least two
     * servers must be running.
     *
     * @return false if a crash has stopped the service for good
     */
    public boolean awaitBackup() {
        return await(
                () -> views.isAcknowledged() && nodes.isRunning(view().primary()) && nodes.isRunning(view().backup()),
                "There was no acknowledged view with a running primary and backup after 10 s on a working network.");
    }

    /**
     * Repairs the network, requires that all operations complete, and reads every key.
     *
     * @return false if a crash has stopped the service for good
     */
    public boolean awaitResults() {
        String statement = "An operation was not complete after 10 s on a working network.";
        boolean isAvailable = await(calls::isEmpty, statement);
        for (String key : history.keys()) {
            if (isAvailable) {
                clients().stream().filter(this::isIdle).findFirst().ifPresent(client -> get(client, key));
                isAvailable = await(calls::isEmpty, statement);
            }
        }
        return isAvailable;
    }

    private boolean await(BooleanSupplier condition, String statement) {
        network().heal();
        network().options(LinkOptions.LAN);
        if (nodes.cluster().runUntil(condition, PROGRESS_WITHIN_MILLIS - Deployment.REPORTED_MILLIS)) {
            return true;
        }
        if (isStoppedForGood()) {
            return nodes.cluster().runUntil(condition, Deployment.REPORTED_MILLIS);
        }
        nodes.requireProgress(
                () -> condition.getAsBoolean() || isStoppedForGood(),
                Deployment.REPORTED_MILLIS,
                () -> Violation.of(
                        "progress",
                        statement,
                        statement + " The last view was " + Deployment.describe(view()) + ", which was "
                                + (views.isAcknowledged() ? "" : "not ") + "acknowledged."));
        return condition.getAsBoolean();
    }

    /** The protocol survives a crash only in an acknowledged view, and only if the other server of the view is left. */
    private boolean isStoppedForGood() {
        if (!nodes.isRunning(ViewServiceNode.ID) || nodes.servers().stream().noneMatch(nodes::isRunning)) {
            return true;
        }
        boolean primaryCrashed = view().primary() != View.NONE && !nodes.isRunning(view().primary());
        boolean backupCrashed = view().backup() != View.NONE && !nodes.isRunning(view().backup());
        return views.isAcknowledged()
                ? primaryCrashed && !nodes.isRunning(view().backup())
                : primaryCrashed || backupCrashed;
    }

    private void begin(ValueHistory.Call call) {
        if (!isIdle(call.client())) {
            throw new IllegalStateException("S" + call.client() + " is not an idle client; check isIdle() first.");
        }
        calls.put(call.client(), call);
        clientRules.get(call.client()).begins(call.operation());
        nodes.begin(call.client(), call.operation());
    }
}
