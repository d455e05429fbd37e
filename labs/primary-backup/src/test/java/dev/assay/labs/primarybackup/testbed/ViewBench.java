package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.GetView;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.PrimaryBackupSolution;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.Arrays;

/**
 * The solution's view service with the scripted servers S1 to S4 and the scripted client S5. A test only decides who
 * pings and when. Monitors check every view against the contract. All servers are silent at first.
 */
public final class ViewBench {
    /** The number of servers. */
    public static final int SERVERS = 4;

    private static final int CLIENT = SERVERS + 1;
    private static final long STEP_MILLIS = 5;
    private static final long MAX_OVERTIME_MILLIS = 1_000;
    private static final long SILENT = 0;

    private final Deployment nodes;
    private final Schedule schedule;
    private final ViewRules rules;
    private final ViewTiming timing;
    private final long[] periodMillis = new long[SERVERS + 1];
    private final long[] nextPingMillis = new long[SERVERS + 1];
    private final View[] received = new View[CLIENT + 1];
    private boolean acknowledging = true;

    /** Starts the view service. */
    public ViewBench(PrimaryBackupSolution solution, Schedule schedule) {
        this.nodes = new Deployment(solution, schedule, SERVERS, 1);
        this.schedule = schedule;
        this.rules = new ViewRules(nodes);
        this.timing = new ViewTiming(nodes, rules);
        Arrays.fill(received, View.INITIAL);
        for (int id = 1; id <= CLIENT; id++) {
            int peer = id;
            nodes.cluster().puppet(peer, (from, message) -> received[peer] = (View) message);
        }
        nodes.cluster().network().options(Deployment.FAST_LINKS);
        nodes.cluster().watch(rules);
        nodes.cluster().watch(timing);
        nodes.cluster().bootAll();
        // The pings must not always coincide with a timer of the view service.
        nodes.cluster().runFor(schedule.stream("first ping").nextInt(100));
    }

    /** The newest view that the view service has sent. */
    public View view() {
        return rules.view();
    }

    /** These servers ping now, in this order, and then every 25 ms. */
    public ViewBench startPinging(int... servers) {
        for (int server : servers) {
            pingEvery(server, ServerNode.PING_MILLIS);
        }
        return this;
    }

    /** A server pings now, and then with this period, which is rounded up to a multiple of 5 ms. */
    public ViewBench pingEvery(int server, long millis) {
        periodMillis[server] = millis;
        ping(server);
        return this;
    }

    /** These servers ping once more, now, and then fall silent. */
    public ViewBench stopPinging(int... servers) {
        for (int server : servers) {
            pingEvery(server, SILENT);
        }
        return this;
    }

    /** Sets whether primaries acknowledge their views, as they do at first, or ping with the previous number. */
    public ViewBench acknowledging(boolean isOn) {
        acknowledging = isOn;
        return this;
    }

    /** Delivers a ping that a server sent before it had received any view. */
    public ViewBench deliverOldPing(int server) {
        return deliver(server, new Ping(0));
    }

    /** The client asks for the view. */
    public ViewBench getView() {
        return getView(CLIENT);
    }

    /** A server or the client asks for the view. */
    public ViewBench getView(int node) {
        return deliver(node, new GetView());
    }

    /** Lets time pass while the servers ping. A graded test also waits for a change of view that is overdue. */
    public ViewBench runFor(long millis) {
        for (long passed = 0;
                passed < millis || (timing.isOverdue() && passed < millis + MAX_OVERTIME_MILLIS);
                passed += STEP_MILLIS) {
            nodes.cluster().runFor(STEP_MILLIS);
            for (int server = 1; server <= SERVERS; server++) {
                if (periodMillis[server] != SILENT && nodes.cluster().nowMillis() >= nextPingMillis[server]) {
                    ping(server);
                }
            }
        }
        return this;
    }

    /** Takes random steps in which servers start, slow down, stop, ask for the view, or delay acknowledgements. */
    public void runAtRandom(int steps) {
        for (int step = 0; step < steps; step++) {
            RandomStream random = schedule.stream("view step", step);
            int server = Draw.oneOf(random, view().primary(), view().backup(), View.NONE, View.NONE);
            if (server == View.NONE) {
                server = 1 + random.nextInt(SERVERS);
            }
            switch (schedule.choose(11, "view event", step)) {
                case 1, 2, 3 -> startPinging(server);
                case 4 -> pingEvery(server, 95);
                case 5, 6 -> stopPinging(server);
                case 7 -> acknowledging(random.chance(600));
                case 8 -> deliverOldPing(server);
                case 9 -> getView(random.chance(500) ? server : CLIENT);
                case 10 -> stopOneByOne(random);
                default -> {}
            }
            runFor(Draw.oneOf(random, 5, 30, 110, 210, 350));
        }
    }

    private void stopOneByOne(RandomStream random) {
        for (int server : Draw.shuffled(random, nodes.servers()).subList(1, SERVERS)) {
            stopPinging(server).runFor(STEP_MILLIS);
        }
    }

    private void ping(int server) {
        View view = received[server];
        boolean withholds = view.primary() == server && !acknowledging;
        nextPingMillis[server] = nodes.cluster().nowMillis() + periodMillis[server];
        deliver(server, new Ping(withholds ? view.number() - 1 : view.number()));
        if (rules.hasOmittedAnswer()) {
            getView(); // The monitors see only the views that are sent.
        }
    }

    private ViewBench deliver(int from, Record message) {
        if (nodes.isRunning(ViewServiceNode.ID)) { // Shrinking may leave the node out.
            nodes.cluster().deliver(from, ViewServiceNode.ID, message);
        }
        return this;
    }
}
