package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;

/** Checks that servers ping often enough, and never with the number of a view that does not exist. */
final class PingRules implements Monitor<Record> {
    private static final long MAX_GAP_MILLIS = 50;
    /** After a longer gap, a view service may declare the server dead. */
    private static final long TOLERATED_GAP_MILLIS = 100;

    private final Deployment nodes;
    private final ScriptedViewService views;
    private final long[] lastPingMillis;

    /** All servers must start at time 0. */
    PingRules(Deployment nodes, ScriptedViewService views) {
        this.nodes = nodes;
        this.views = views;
        this.lastPingMillis = new long[nodes.cluster().size()];
    }

    @Override
    public void sent(int from, int to, Record message) {
        if (to == ViewServiceNode.ID && message instanceof Ping ping) {
            requireRecentPing(from);
            lastPingMillis[from] = nodes.cluster().nowMillis();
            if (ping.viewNumber() > views.view().number()) {
                throw Violation.of(
                                "ping",
                                "A server pinged with the number of a view that does not exist yet.",
                                "S" + from + " pinged with number " + ping.viewNumber() + " during "
                                        + Deployment.describe(views.view()) + ".")
                        .withHint("Ping with 0, or with the number of a View that you have received.")
                        .about(Deployment.name(from));
            }
        }
    }

    /** Notices servers that have stopped pinging altogether. */
    void requireRecentPings() {
        nodes.servers().forEach(this::requireRecentPing);
    }

    private void requireRecentPing(int server) {
        long gapMillis = nodes.cluster().nowMillis() - lastPingMillis[server];
        if (nodes.isRunning(server) && Conventions.exceeds(gapMillis, MAX_GAP_MILLIS, TOLERATED_GAP_MILLIS)) {
            throw Violation.of(
                            "ping",
                            "A server let more than 50 ms pass without a ping.",
                            "S" + server + " sent no ping for " + gapMillis + " ms; at most 50 ms are allowed.")
                    .withHint("Ping in start, and again from a timer every PING_MILLIS, in every role.")
                    .about(Deployment.name(server));
        }
    }
}
