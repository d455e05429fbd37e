package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Draw;
import dev.assay.simulator.LinkOptions;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Orders;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.Violation;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;

/**
 * The solution's client S4, with a scripted view service and the scripted servers S1 to S3. Messages take 1 ms. At first
 * the view service is in view 0.
 */
public final class ClientBench {
    /** What goes wrong for the client. */
    public enum Outage {
        /** No node answers. */
        ALL_SILENT,
        /** Only the view service answers. */
        SERVERS_SILENT,
        /** The view service answers, and every server refuses. */
        SERVERS_REFUSE,
        /** The view service is silent, and every server refuses. */
        ONLY_REFUSALS;

        /** Whether the servers answer with {@link NotPrimary}. Otherwise they are silent. */
        public boolean serversRefuse() {
            return this == SERVERS_REFUSE || this == ONLY_REFUSALS;
        }
    }

    private static final int CLIENT = 4;
    private static final long MAX_SILENCE_MILLIS = 500;
    private static final long PROGRESS_WITHIN_MILLIS = 2_000;
    private static final long RESULT_WITHIN_MILLIS = 10;
    private static final int MAX_UNANSWERED_REQUESTS_PER_SECOND = 20;
    private static final int MAX_MESSAGES_PER_SECOND = 200;
    private static final int MAX_VIEW_QUERIES_PER_SECOND = 40;

    /** A graded test accepts this multiple of each limit on time. */
    private static final int TOLERATED_TIME_FACTOR = 4;

    /** A graded test accepts this rate in place of each lower one. A busy loop sends 500 messages per second. */
    private static final int TOLERATED_MESSAGES_PER_SECOND = 400;

    private static final int TOLERATED_VIEW_QUERIES_PER_OPERATION = 2;

    /** Allows for the first tries, and for a period that ends in the middle of a cycle. */
    private static final int EXTRA_MESSAGES = 3;

    private final Deployment nodes;
    private final Schedule schedule;
    private final ClientRules rules = new ClientRules(CLIENT);
    private final OldMessages oldMessages;
    private View view = View.INITIAL;

    /** Null while everything works. */
    private Outage outage;

    private boolean oldPrimariesRefuse;
    private int operations;
    private int requests;
    private int viewQueries;
    private long lastActivityMillis;

    /** Starts the client. */
    public ClientBench(PrimaryBackupSolution solution, Schedule schedule) {
        this.nodes = new Deployment(solution, schedule, 3, 1);
        this.schedule = schedule;
        this.oldMessages = new OldMessages(nodes);
        nodes.cluster().network().options(Deployment.FAST_LINKS);
        nodes.cluster().puppet(ViewServiceNode.ID, (from, message) -> {
            if (outage != Outage.ALL_SILENT && outage != Outage.ONLY_REFUSALS) {
                nodes.cluster().sendAs(ViewServiceNode.ID, CLIENT, view);
            }
        });
        for (int server : nodes.servers()) {
            nodes.cluster().puppet(server, (from, message) -> serve(server, (Request) message));
        }
        nodes.cluster().watch(rules);
        nodes.cluster().watch(new Traffic());
        nodes.cluster().bootAll();
    }

    /**
     * Makes the next server the primary.
     *
     * @param refuse whether the other servers answer with {@link NotPrimary} from now on, or stay silent
     */
    public ClientBench changePrimary(boolean refuse) {
        int primary = (int) (view.number() % 3) + 1;
        view = new View(view.number() + 1, primary, view.number() == 0 ? View.NONE : primary % 3 + 1);
        oldPrimariesRefuse = refuse;
        return this;
    }

    /** Begins an operation, unless one is in progress. Consecutive operations are often equal. */
    public ClientBench begin() {
        if (!rules.isWaiting() && nodes.isRunning(CLIENT)) {
            Operation operation = operations++ % 4 < 2 ? new Operation.Append("k", "x") : new Operation.Get("k");
            lastActivityMillis = now();
            rules.begins(operation);
            nodes.begin(CLIENT, operation);
        }
        return this;
    }

    /** Requires that the operation in progress completes in time. There must be a primary. */
    public ClientBench awaitResult() {
        if (!completesWithin(PROGRESS_WITHIN_MILLIS)) {
            throw Violation.of(
                            "progress",
                            "A client did not call complete within 2 s, although the view service and the primary"
                                    + " answered every message.")
                    .withHint("Each time the retry timer expires, ask for the view and resend the request. Adopt every"
                            + " newer view, and call complete when the Reply arrives.");
        }
        return this;
    }

    /** Lets time pass during an outage, and checks that the client retries neither too rarely nor too often. */
    public ClientBench runDuring(Outage kind, long millis) {
        int requestsBefore = requests;
        int messagesBefore = requests + viewQueries;
        outage = kind;
        runUntil(() -> false, millis);
        // The outage outlasts a tolerated silence, because a later message could wake a client that has given up.
        if (rules.isWaiting() && now() - lastActivityMillis > MAX_SILENCE_MILLIS) {
            long silentSinceMillis = lastActivityMillis;
            runUntil(() -> lastActivityMillis > silentSinceMillis, TOLERATED_TIME_FACTOR * MAX_SILENCE_MILLIS);
        }
        outage = null;
        if (kind == Outage.ALL_SILENT) {
            requireRate(
                    requests - requestsBefore,
                    MAX_UNANSWERED_REQUESTS_PER_SECOND,
                    millis,
                    "A client that got no answers sent more than 20 requests per second.");
        }
        if (!kind.serversRefuse()) {
            requireRate(
                    requests + viewQueries - messagesBefore,
                    MAX_MESSAGES_PER_SECOND,
                    millis,
                    "A waiting client sent more than 200 messages per second, although no server refused it.");
        }
        return this;
    }

    /** Lets time pass while everything works. */
    public ClientBench runFor(long millis) {
        runUntil(() -> false, millis);
        return this;
    }

    /** Delivers all views, replies and refusals so far again. */
    public ClientBench repeatMessages() {
        return repeatMessages(messageCount());
    }

    /** The same, but only for the messages that had been sent when {@link #messageCount} returned this count. */
    public ClientBench repeatMessages(int count) {
        for (int from = 0; from < CLIENT; from++) {
            oldMessages.repeat(from, CLIENT, count);
        }
        return this;
    }

    /** How many messages have been sent to the client so far. */
    public int messageCount() {
        return oldMessages.count(CLIENT);
    }

    /** Completes an operation, and requires that so many more use the view that the client then knows. */
    public ClientBench requireRememberedView(int count) {
        awaitResult().begin().awaitResult().runFor(10);
        long startMillis = now();
        int queriesBefore = viewQueries;
        for (int done = 0; done < count; done++) {
            begin();
            if (!completesWithin(RESULT_WITHIN_MILLIS)) {
                throw Violation.of(
                                "retry",
                                "More than 10 ms passed from begin to complete, although the client knew the primary"
                                        + " and a round trip to it took 2 ms.")
                        .withHint("Keep the view from one operation to the next, and send the request in begin.");
            }
        }
        int queries = viewQueries - queriesBefore;
        long millis = now() - startMillis;
        long tolerated =
                allowance(TOLERATED_MESSAGES_PER_SECOND, millis) + (long) TOLERATED_VIEW_QUERIES_PER_OPERATION * count;
        if (Conventions.exceeds(queries, allowance(MAX_VIEW_QUERIES_PER_SECOND, millis), tolerated)) {
            String statement = "A client asked for the view more than 40 times per second while the primary answered.";
            throw Violation.of("retry", statement, statement + " S4 sent " + queries + " in " + millis + " ms.")
                    .withHint(
                            "Keep the view from one operation to the next. Ask again only after silence or a refusal.");
        }
        return this;
    }

    /** Takes random steps with outages, new primaries and repeated messages, and then requires a working client. */
    public void runAtRandom(int steps) {
        for (int step = 0; step < steps; step++) {
            RandomStream random = schedule.stream("client step", step);
            switch (schedule.choose(8, "client event", step)) {
                case 1 -> changePrimary(random.chance(500));
                case 2 -> begin().runDuring(Outage.ALL_SILENT, Draw.oneOf(random, 200, 2_000, 12_000));
                case 3 -> begin().runDuring(Outage.SERVERS_SILENT, Draw.oneOf(random, 200, 2_000));
                case 4 -> {
                    Outage refusals = Draw.oneOf(random, Outage.SERVERS_REFUSE, Outage.ONLY_REFUSALS);
                    begin().runDuring(refusals, Draw.oneOf(random, 20, 600));
                }
                case 5 -> oldMessages.repeatSome(CLIENT, random);
                case 6 -> {
                    begin();
                    oldMessages.repeatSome(CLIENT, random);
                }
                case 7 -> begin().runFor(600);
                default -> {}
            }
        }
        changePrimary(false).requireRememberedView(20);
    }

    /** Takes one client through a long outage of each kind, a long idle time, every order of four events, and 1,000 operations. */
    public void runLongLife() {
        RandomStream random = schedule.stream("long life");
        changePrimary(false).begin().awaitResult();
        for (Outage kind : Outage.values()) {
            if (schedule.includes(kind.name())) {
                // A client may retry at once after a refusal, so only slow links keep its messages few.
                nodes.cluster().network().options(LinkOptions.delay(20_000, 20_000));
                begin().runDuring(kind, kind.serversRefuse() ? 12_000 : 130_000);
                (random.chance(500) ? changePrimary(false) : this).awaitResult().runFor(100);
                nodes.cluster().network().options(Deployment.FAST_LINKS);
                requireRememberedView(3);
            }
        }
        runFor(100 * Draw.scaled(random, 100L, 700L)).begin().awaitResult();
        List<List<Runnable>> orders = Orders.of(List.of(
                this::begin,
                () -> runDuring(
                        Draw.oneOf(random, Outage.SERVERS_REFUSE, Outage.ONLY_REFUSALS), Draw.scaled(random, 1, 120)),
                () -> oldMessages.repeatSome(CLIENT, random),
                () -> IntStream.rangeClosed(0, random.nextInt(12)).forEach(_ -> changePrimary(random.chance(500)))));
        for (int index = 0; index < orders.size(); index++) {
            if (schedule.includes("order", index)) {
                orders.get(index).forEach(Runnable::run);
                requireRememberedView(10);
            }
        }
        requireRememberedView(schedule.size("operations", 800));
    }

    private void serve(int server, Request request) {
        if (outage == null && server == view.primary()) {
            nodes.cluster().sendAs(server, CLIENT, new Reply(request.number(), "result " + request.number()));
        } else if (outage == null ? oldPrimariesRefuse : outage.serversRefuse()) {
            nodes.cluster().sendAs(server, CLIENT, new NotPrimary(request.number()));
        }
    }

    private boolean completesWithin(long millis) {
        BooleanSupplier isComplete = () -> !rules.isWaiting();
        return runUntil(isComplete, millis)
                || (!Conventions.areEnforced() && runUntil(isComplete, (TOLERATED_TIME_FACTOR - 1) * millis));
    }

    private boolean runUntil(BooleanSupplier condition, long withinMillis) {
        boolean reached = nodes.cluster().runUntil(condition, withinMillis);
        requireRecentActivity();
        return reached;
    }

    private void requireRecentActivity() {
        long silenceMillis = now() - lastActivityMillis;
        if (rules.isWaiting()
                && Conventions.exceeds(silenceMillis, MAX_SILENCE_MILLIS, TOLERATED_TIME_FACTOR * MAX_SILENCE_MILLIS)) {
            throw Violation.of(
                            "retry",
                            "A client with an operation in progress did nothing after more than 500 ms of silence.",
                            "The client S4 had an operation in progress, and did nothing for " + silenceMillis
                                    + " ms. It must try again after at most 500 ms of silence.")
                    .withHint("Keep a retry timer of 50 to 500 ms running until the operation is complete, also after a"
                            + " refusal. Never give up.");
        }
    }

    private static void requireRate(int messages, int maxPerSecond, long millis, String statement) {
        Require.that(
                "retry",
                !Conventions.exceeds(
                        messages, allowance(maxPerSecond, millis), allowance(TOLERATED_MESSAGES_PER_SECOND, millis)),
                statement,
                statement + " S4 sent " + messages + " in " + millis + " ms.");
    }

    private static long allowance(int perSecond, long millis) {
        return perSecond * millis / 1_000 + EXTRA_MESSAGES;
    }

    private long now() {
        return nodes.cluster().nowMillis();
    }

    /** Counts the client's messages. Every message on this bench is from or to the client, so it ends a silence. */
    private final class Traffic implements Monitor<Record> {
        @Override
        public void sent(int from, int to, Record message) {
            if (from == CLIENT) {
                requireRecentActivity();
                lastActivityMillis = now();
                if (message instanceof Request) {
                    requests++;
                } else {
                    viewQueries++;
                }
            }
        }

        @Override
        public void delivered(int from, int to, Record message) {
            lastActivityMillis = now();
        }
    }
}
