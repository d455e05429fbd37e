package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.kit.Context;
import dev.assay.kit.Node;
import dev.assay.labs.primarybackup.ClientNode;
import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Cluster;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Machine;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.NodeContext;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Stall;
import dev.assay.simulator.Violation;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** The nodes of one run: the view service is S0, the servers follow, and the clients come last. None is booted yet. */
final class Deployment {
    /** Links on which every message takes exactly 1 ms. */
    static final LinkOptions FAST_LINKS = LinkOptions.delay(1_000, 1_000);

    /** How much of the end of a stall its report covers. */
    static final long REPORTED_MILLIS = 1_000;

    /** How much later than its time limit a graded test still accepts progress. */
    private static final long TOLERATED_DELAY_MILLIS = 2_000;

    private final Cluster<Record, Node<Record, Context<Record>>, Context<Record>> cluster;
    private final PrimaryBackupSolution solution;
    private final List<Integer> servers;
    private final List<Integer> clients;
    private final boolean[] crashed;
    private final View[] newestView;
    private int snapshots;

    Deployment(PrimaryBackupSolution solution, Schedule schedule, int serverCount, int clientCount) {
        int size = 1 + serverCount + clientCount;
        this.solution = solution;
        this.servers = IntStream.rangeClosed(1, serverCount).boxed().toList();
        this.clients = IntStream.range(1 + serverCount, size).boxed().toList();
        this.crashed = new boolean[size];
        this.newestView = new View[size];
        Arrays.fill(newestView, View.INITIAL);
        this.cluster = new Cluster<>(new Cluster.Setup<>(
                size,
                this::newNode,
                this::newContext,
                message -> message instanceof Reply || message instanceof View,
                LinkOptions.LAN,
                solution.getClass().getPackageName(),
                schedule));
        cluster.rebuildMessages();
        cluster.watch(new Status());
        cluster.watch(new MessageRules(this));
    }

    Cluster<Record, Node<Record, Context<Record>>, Context<Record>> cluster() {
        return cluster;
    }

    List<Integer> servers() {
        return servers;
    }

    List<Integer> clients() {
        return clients;
    }

    boolean isServer(int id) {
        return id >= 1 && id <= servers.size();
    }

    boolean isClient(int id) {
        return id > servers.size();
    }

    /** Whether the solution's code runs on this node; false for {@link View#NONE}. */
    boolean isRunning(int id) {
        return id != View.NONE && cluster.isAlive(id) && !crashed[id];
    }

    /** The newest view that a node has received, or that the view service has sent. */
    View newestView(int id) {
        return newestView[id];
    }

    /** Runs until a condition is true. Otherwise it throws the failure, with each node's view, messages and timers. */
    void requireProgress(BooleanSupplier isDone, long maxMillis, Supplier<Violation> failure) {
        long reportedMillis = Math.min(maxMillis, REPORTED_MILLIS);
        boolean hasProgressed = cluster.runUntil(isDone, maxMillis - reportedMillis);
        if (!hasProgressed && !Conventions.areEnforced()) {
            hasProgressed = cluster.runUntil(isDone, TOLERATED_DELAY_MILLIS);
        }
        if (!hasProgressed) {
            Stall.requireProgress(
                    cluster, isDone, reportedMillis, id -> "knows of view " + newestView[id].number(), failure);
        }
    }

    /** How many snapshots all servers together have taken. */
    int snapshots() {
        return snapshots;
    }

    /** Calls {@link ClientNode#begin} on a running client. */
    void begin(int client, Operation operation) {
        cluster.request(client, operation.toString(), node -> {
            ((ClientNode) (Node<?, ?>) node).begin(operation);
            return null;
        });
    }

    @SuppressWarnings("unchecked") // newContext gives each role the context that its interface declares
    private Node<Record, Context<Record>> newNode(int id) {
        Node<Record, ?> node;
        if (crashed[id]) {
            node = new Stopped();
        } else if (isServer(id)) {
            node = solution.server();
        } else {
            node = isClient(id) ? solution.client() : solution.viewService();
        }
        return (Node<Record, Context<Record>>) node;
    }

    private Context<Record> newContext(Machine<Record> machine) {
        if (isServer(machine.id())) {
            return new SimulatedServerContext(machine, () -> snapshots++);
        }
        return isClient(machine.id()) ? new SimulatedClientContext(machine) : new NodeContext<>(machine) {};
    }

    /** Takes the place of a crashed node that the simulator boots again: in this lab, a crash is final. */
    private static final class Stopped implements Node<Record, Context<Record>> {
        @Override
        public void start(Context<Record> context) {
            context.trace("stays silent, because a crashed node never returns in this lab");
        }

        @Override
        public void receive(int from, Record message) {}

        @Override
        public void timer(String name) {}
    }

    /** Notes crashes, and shows in traces the newest view that each node has sent or received. */
    private final class Status implements Monitor<Record> {
        @Override
        public void sent(int from, int to, Record message) {
            if (from == ViewServiceNode.ID) {
                show(from, message);
            }
        }

        @Override
        public void delivered(int from, int to, Record message) {
            if (message instanceof View view && view.number() != newestView[to].number() && !cluster.isPuppet(to)) {
                View known = newestView[to];
                boolean skips = view.number() > known.number() + 1;
                Situation.OLD_VIEW.reachedIf(isServer(to) && view.number() < known.number());
                Situation.CLIENT_SKIPS_VIEWS.reachedIf(isClient(to) && skips);
                Situation.SAME_ROLES_AGAIN.reachedIf(
                        skips && to == view.backup() && to == known.backup() && view.primary() == known.primary());
            }
            show(to, message);
        }

        @Override
        public void crashed(int id) {
            crashed[id] = true;
        }

        private void show(int id, Record message) {
            if (message instanceof View view && view.number() > newestView[id].number()) {
                newestView[id] = view;
                cluster.show(
                        id,
                        isServer(id)
                                ? new TraceEntry.ServerRole(view.number(), role(id, view))
                                : new TraceEntry.KnownView(view.number(), name(view.primary()), name(view.backup())));
            }
        }

        private static String role(int server, View view) {
            if (server == view.primary()) {
                return "PRIMARY";
            }
            return server == view.backup() ? "BACKUP" : "IDLE";
        }
    }

    /** A node's name in traces and failure messages. */
    static String name(int id) {
        return id == View.NONE ? "none" : "S" + id;
    }

    /** A view in failure messages: {@code view 2 (primary S1, backup S2)}. */
    static String describe(View view) {
        return "view " + view.number() + " (primary " + name(view.primary()) + ", backup " + name(view.backup()) + ")";
    }
}
