package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Network;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/**
 * The solution's servers S1 to S3, with a scripted view service and the scripted clients S4 to S6. The bench never reads
 * the messages between servers. It steers by changing views, cutting links and repeating old messages, and it checks
 * what the clients are told.
 */
public final class ServerBench {
    /** The key that most tests use. */
    public static final String KEY = "k";

    private static final long PROGRESS_WITHIN_MILLIS = 2_000;
    private static final long RETRY_MILLIS = 100;

    /** How long one client retries alone, before the other waiting clients join in. */
    private static final long HEAD_START_MILLIS = 500;

    private static final String ACK_ALONE_HINT =
            "A primary without a backup has nothing to wait for. Adopt each newer View, and ping with its number.";
    private static final String ACK_WITH_BACKUP_HINT =
            "Every primary sends the state to the backup of each new view, resends it until the backup confirms it,"
                    + " and then pings with the number of the view. The backup may learn of the view later than the"
                    + " primary, and must confirm a repeated transfer too.";
    private static final String NOT_PRIMARY_HINT =
            "The server that sent this reply is not the primary of the current view, although it may believe so. No"
                    + " server may answer from its own copy alone unless it is the primary of a view without a"
                    + " backup. Even a read needs a confirmation that the backup sent after the request arrived, and"
                    + " a backup confirms only for its newest view.";

    private final Deployment nodes;
    private final ValueHistory history = new ValueHistory();
    private final ScriptedViewService views;
    private final PingRules pings;
    private final OldMessages oldMessages;
    private final List<ScriptedClient> clients = new ArrayList<>();

    /** Starts the servers in view 0. */
    public ServerBench(PrimaryBackupSolution solution, Schedule schedule) {
        this(solution, schedule, 3);
    }

    ServerBench(PrimaryBackupSolution solution, Schedule schedule, int clientCount) {
        this.nodes = new Deployment(solution, schedule, 3, clientCount);
        this.views = new ScriptedViewService(nodes);
        this.pings = new PingRules(nodes, views);
        this.oldMessages = new OldMessages(nodes);
        nodes.cluster().puppet(ViewServiceNode.ID, views);
        nodes.clients().forEach(id -> clients.add(new ScriptedClient(nodes, history, id)));
        nodes.cluster().watch(pings);
        nodes.cluster().watch(new ServerSituations(this));
        nodes.cluster().watch(new Monitor<>() {
            @Override
            public void sent(int from, int to, Record message) {
                if (message instanceof Reply reply && nodes.isClient(to)) {
                    check(from, client(to - nodes.clients().getFirst()), reply);
                }
            }
        });
        nodes.cluster().bootAll();
        runFor(ServerNode.PING_MILLIS);
    }

    private void check(int server, ScriptedClient client, Reply reply) {
        try {
            client.check(server, reply);
        } catch (Violation violation) {
            Violation inView = violation.during("", "during " + Deployment.describe(view()));
            throw server == view().primary() ? inView : inView.withHint(NOT_PRIMARY_HINT);
        }
    }

    /** Goes from view 0 to an acknowledged view with primary S1 and backup S2. */
    public ServerBench withPrimaryAndBackup() {
        return establishView(1, View.NONE).establishView(1, 2);
    }

    /** Client 0, 1 or 2. */
    public ScriptedClient client(int index) {
        return clients.get(index);
    }

    /** The network between all nodes. */
    public Network network() {
        return nodes.cluster().network();
    }

    /** The current view. */
    public View view() {
        return views.view();
    }

    /** Whether the primary has acknowledged the current view. */
    public boolean isAcknowledged() {
        return views.isAcknowledged();
    }

    /**
     * Begins the next view. The servers learn of it when they ping.
     *
     * @throws IllegalStateException if the contract does not allow the view service to make this change now
     */
    public ServerBench changeView(int primary, int backup) {
        views.change(primary, backup);
        return this;
    }

    /** The view service sends a server the view now, without waiting for its next ping. */
    public ServerBench sendViewTo(int server) {
        views.sendView(server);
        return this;
    }

    /** Requires that the current view is acknowledged in time. Its servers must be able to reach each other. */
    public ServerBench awaitAcknowledgement() {
        requireProgress(
                views::isAcknowledged,
                PROGRESS_WITHIN_MILLIS,
                () -> Violation.of(
                                "ack",
                                "A primary did not acknowledge its view within 2 s, although the network was working.",
                                "The primary must acknowledge " + Deployment.describe(view()) + " with Ping("
                                        + view().number()
                                        + ") within 2 s, but it did not, although the network was working.")
                        .withHint(view().backup() == View.NONE ? ACK_ALONE_HINT : ACK_WITH_BACKUP_HINT));
        return this;
    }

    /** Begins the next view, and requires its acknowledgement. */
    public ServerBench establishView(int primary, int backup) {
        return changeView(primary, backup).awaitAcknowledgement();
    }

    /** Promotes the backup, which hears nothing more from the old primary until {@link #heal}. */
    public ServerBench failOver() {
        network().cut(view().primary(), view().backup());
        return establishView(view().backup(), View.NONE);
    }

    /** The view service keeps telling this server the current view, and no later one, until {@link #revealViews}. */
    public ServerBench hideNewViewsFrom(int server) {
        views.freeze(server);
        return this;
    }

    /** No reply reaches this client until {@link #heal}. */
    public ServerBench loseRepliesTo(ScriptedClient client) {
        nodes.servers().forEach(server -> network().cut(server, client.id()));
        return this;
    }

    /** Lets all servers learn of the current view again. */
    public ServerBench revealViews() {
        views.unfreezeAll();
        return this;
    }

    /** Repairs all links, and reveals the views. */
    public ServerBench heal() {
        network().heal();
        return revealViews();
    }

    /** Delivers everything that a node has sent to a server again, now, even if it was lost or the link is cut. */
    public ServerBench repeatMessages(int from, int server) {
        return repeatMessages(from, server, messageCount(server));
    }

    /** The same, but only for the messages that had been sent when {@link #messageCount} returned this count. */
    public ServerBench repeatMessages(int from, int server, int count) {
        oldMessages.repeat(from, server, count);
        return this;
    }

    /** How many messages have been sent to a server so far. */
    public int messageCount(int server) {
        return oldMessages.count(server);
    }

    /** Sends a client's request to a server up to three times, 100 ms apart. No reply is required. */
    public ServerBench tryAt(int server, ScriptedClient client) {
        for (int tries = 0; tries < 3 && client.isWaiting(); tries++) {
            client.sendTo(server);
            runUntil(() -> !client.isWaiting(), RETRY_MILLIS);
        }
        return this;
    }

    /**
     * Retries a client's operation at the primary, and requires a reply in time. The view must be acknowledged, and its
     * servers and the client must be able to reach each other.
     */
    public ServerBench complete(ScriptedClient client) {
        for (long waited = 0; client.isWaiting(); waited += RETRY_MILLIS) {
            for (ScriptedClient retrying : waited < HEAD_START_MILLIS ? List.of(client) : clients) {
                retrying.sendTo(view().primary());
            }
            if (waited + RETRY_MILLIS < HEAD_START_MILLIS + PROGRESS_WITHIN_MILLIS) {
                runUntil(() -> !client.isWaiting(), RETRY_MILLIS);
            } else {
                requireProgress(() -> !client.isWaiting(), RETRY_MILLIS, () -> noReply(client));
            }
        }
        return this;
    }

    /** All waiting clients retry at evenly spread times. They may be many, so only the next reply has a deadline. */
    ServerBench completeAll() {
        List<ScriptedClient> waiting = new ArrayList<>(clients);
        waiting.removeIf(client -> !client.isWaiting());
        for (int index = 0; index < waiting.size(); index++) {
            keepRetrying(waiting.get(index), index * RETRY_MILLIS / waiting.size(), waiting);
        }
        while (!waiting.isEmpty()) {
            requireProgress(
                    () -> waiting.removeIf(client -> !client.isWaiting()),
                    HEAD_START_MILLIS + PROGRESS_WITHIN_MILLIS,
                    () -> noReply(waiting.getFirst()));
        }
        return this;
    }

    private void keepRetrying(ScriptedClient client, long delayMillis, List<ScriptedClient> waiting) {
        nodes.cluster().after(delayMillis, () -> {
            if (waiting.contains(client)) {
                keepRetrying(client.sendTo(view().primary()), RETRY_MILLIS, waiting);
            }
        });
    }

    private Violation noReply(ScriptedClient client) {
        return Violation.of(
                "progress",
                "A request got no reply within 2 s, although the view was acknowledged, the network was"
                        + " working and the client kept retrying.",
                client.describe() + " got no Reply within 2 s in " + Deployment.describe(view())
                        + ", although the network was working and the client kept retrying.");
    }

    private void requireProgress(BooleanSupplier isDone, long maxMillis, Supplier<Violation> failure) {
        nodes.requireProgress(isDone, maxMillis, () -> {
            pings.requireRecentPings();
            return failure.get();
        });
        pings.requireRecentPings();
    }

    /** Repairs only what the current view needs, and requires its acknowledgement. Idle servers keep their faults. */
    ServerBench repairView() {
        List<Integer> idle = idleServers();
        for (int server : nodes.servers()) {
            if (!idle.contains(server)) {
                views.unfreeze(server);
                for (int other = 0; other < nodes.cluster().size(); other++) {
                    if (!idle.contains(other)) {
                        network().mend(server, other);
                        network().mend(other, server);
                    }
                }
            }
        }
        return awaitAcknowledgement();
    }

    /** Like {@link #finish}, but without the idle servers, and so with at most one promotion. */
    void finishInView() {
        repairView().completeAll().appendTimes(1).readAllKeys();
        Situation.OUTSIDER_CUT_OFF.reachedIf(idleServers().stream().anyMatch(network()::isIsolated));
        if (view().backup() != View.NONE) {
            failOver().readAllKeys();
        }
    }

    /** Completes so many appends to {@link #KEY} by client 0. */
    public ServerBench appendTimes(int count) {
        for (int done = 0; done < count; done++) {
            complete(client(0).append(KEY));
        }
        return this;
    }

    /**
     * Ends all faults, completes all operations, and reads every key in the current view and after each of two
     * promotions. The backup's application cannot be inspected instead, because a correct backup may apply late.
     */
    public void finish() {
        heal().network().options(network().options().withLoss(0).withDuplicates(0, 0));
        awaitAcknowledgement();
        clients.forEach(this::complete);
        readAllKeys();
        for (int promotion = 0; promotion < 2; promotion++) {
            if (view().backup() == View.NONE) {
                establishView(view().primary(), idleServers().getFirst());
            }
            establishView(view().backup(), idleServers().getFirst()).readAllKeys();
            appendTimes(1);
        }
    }

    /** Lets time pass. */
    public ServerBench runFor(long millis) {
        runUntil(() -> false, millis);
        return this;
    }

    boolean runUntil(BooleanSupplier condition, long withinMillis) {
        boolean reached = nodes.cluster().runUntil(condition, withinMillis);
        pings.requireRecentPings();
        return reached;
    }

    List<Integer> idleServers() {
        return nodes.servers().stream()
                .filter(id -> id != view().primary() && id != view().backup())
                .toList();
    }

    Deployment nodes() {
        return nodes;
    }

    ValueHistory history() {
        return history;
    }

    OldMessages oldMessages() {
        return oldMessages;
    }

    private void readAllKeys() {
        history.keys().forEach(key -> complete(client(2).get(key)));
    }
}
