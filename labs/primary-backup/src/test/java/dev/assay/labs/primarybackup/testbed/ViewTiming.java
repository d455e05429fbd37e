package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.Arrays;

/**
 * Checks that the view service changes the view when it must, and only when it may. A decision becomes visible only in
 * the next message, so a change is accepted if it was justified at any time since the previous message.
 */
final class ViewTiming implements Monitor<Record> {
    private static final long ALIVE_MILLIS = 100;
    private static final long DEAD_MILLIS = 200;
    private static final long CHANGE_WITHIN_MILLIS = 100;
    private static final long TOLERATED_ALIVE_MILLIS = 50;
    private static final long TOLERATED_DEAD_MILLIS = 500;
    private static final long TOLERATED_CHANGE_MILLIS = 400;
    private static final long NEVER = Integer.MIN_VALUE;

    private final Deployment nodes;
    private final ViewRules rules;
    private final long[] lastPingMillis;

    /** The same, without a ping that the view service is handling now. It may decide before it notes that ping. */
    private final long[] handledPingMillis;

    private final long[] lastMessageMillis;

    private View view = View.INITIAL;
    private long lastSentMillis;

    /** Why the view must change, or the empty string. */
    private String reason = "";

    private long reasonSinceMillis;

    /** The rules must watch the cluster before this monitor does. */
    ViewTiming(Deployment nodes, ViewRules rules) {
        this.nodes = nodes;
        this.rules = rules;
        this.lastPingMillis = new long[nodes.cluster().size()];
        Arrays.fill(lastPingMillis, NEVER);
        this.handledPingMillis = lastPingMillis.clone();
        this.lastMessageMillis = lastPingMillis.clone();
    }

    /** Whether the view was last sent after its change was due, and still has to change. Only a graded test gets so far. */
    boolean isOverdue() {
        boolean wasSentLate = !reason.isEmpty() && lastSentMillis - reasonSinceMillis > CHANGE_WITHIN_MILLIS;
        return wasSentLate && reason.equals(currentReason());
    }

    @Override
    public void delivered(int from, int to, Record message) {
        updateReason(); // The reason may have lapsed since the last message.
        lastMessageMillis[from] = now();
        if (to == ViewServiceNode.ID && view.backup() != View.NONE) {
            Situation.BOTH_SILENT.reachedIf(isLongDead(view.primary()) && isLongDead(view.backup()));
        }
        if (message instanceof Ping ping) {
            Situation.SERVER_RETURNS.reachedIf(isLongDead(from));
            Situation.OLD_PING.reachedIf(
                    from == view.primary() && rules.isAcknowledged() && ping.viewNumber() < view.number());
            lastPingMillis[from] = now();
        }
    }

    @Override
    public void handled(int id) {
        System.arraycopy(lastPingMillis, 0, handledPingMillis, 0, lastPingMillis.length);
    }

    @Override
    public void sent(int from, int to, Record message) {
        if (!(message instanceof View next)) {
            return;
        }
        if (!next.equals(view)) {
            checkChange(next);
            view = next;
        }
        updateReason();
        if (!reason.isEmpty()
                && Conventions.exceeds(now() - reasonSinceMillis, CHANGE_WITHIN_MILLIS, TOLERATED_CHANGE_MILLIS)) {
            throw Violation.of(
                    "overdue",
                    FixedText.of("The view service kept an acknowledged view for over 100 ms although ", reason, "."),
                    "S0 still sent " + Deployment.describe(view) + ", although for " + (now() - reasonSinceMillis)
                            + " ms that view had been acknowledged and " + reason + ".");
        }
        lastSentMillis = now();
    }

    private void checkChange(View next) {
        if (view.number() == 0) {
            return;
        }
        if (next.primary() != view.primary()) {
            requireDead(view.primary(), next, "The view service replaced a primary that was alive.");
            requireSurvivor(view.backup(), view.primary(), next, "The view service promoted a backup that was dead.");
        } else if (view.backup() != View.NONE) {
            requireDead(view.backup(), next, "The view service dropped a backup that was alive.");
            requireSurvivor(
                    view.primary(),
                    view.backup(),
                    next,
                    "The view service dropped the backup while the primary was dead too.");
        }
        if (next.backup() != View.NONE) {
            requireAlive(next.backup(), next, "The view service chose a dead server as the backup.");
        }
    }

    private void requireDead(int server, View next, String statement) {
        if (Conventions.fallsBelow(now() - handledPingMillis[server], ALIVE_MILLIS, TOLERATED_ALIVE_MILLIS)) {
            throw unjustified(server, next, statement);
        }
    }

    private void requireAlive(int server, View next, String statement) {
        if (Conventions.exceeds(lastSentMillis - signOfLifeMillis(server), DEAD_MILLIS, TOLERATED_DEAD_MILLIS)) {
            throw unjustified(server, next, statement);
        }
    }

    private void requireSurvivor(int survivor, int dead, View next, String statement) {
        requireAlive(survivor, next, statement);
        if (signOfLifeMillis(survivor) < handledPingMillis[dead]) {
            throw Violation.of(
                    "detector",
                    statement,
                    statement + " In " + Deployment.describe(next) + ", S0 treats S" + dead + " as dead and S"
                            + survivor + " as alive, although S" + survivor + " has been silent for longer.");
        }
    }

    /** A graded test lets a GetView count too, because a server that sends one is running. */
    private long signOfLifeMillis(int server) {
        boolean hasAskedSincePing = lastMessageMillis[server] > lastPingMillis[server];
        return hasAskedSincePing && !Conventions.areEnforced() ? lastMessageMillis[server] : lastPingMillis[server];
    }

    private Violation unjustified(int server, View next, String statement) {
        return Violation.of(
                "detector",
                statement,
                statement + " S0 sent " + Deployment.describe(next) + " after " + Deployment.describe(view) + ", "
                        + (now() - lastPingMillis[server]) + " ms after the last ping of S" + server + ".");
    }

    private void updateReason() {
        String current = rules.isAcknowledged() ? currentReason() : "";
        if (!current.equals(reason)) {
            reason = current;
            reasonSinceMillis = now();
        }
    }

    private String currentReason() {
        if (view.number() == 0) {
            return nodes.servers().stream().anyMatch(this::isAlive) ? "a server was waiting to become primary" : "";
        }
        if (view.backup() == View.NONE) {
            boolean hasIdle = nodes.servers().stream().anyMatch(id -> id != view.primary() && isAlive(id));
            return isAlive(view.primary()) && hasIdle ? "an idle server could have become its backup" : "";
        }
        if (isDead(view.primary()) && isAlive(view.backup())) {
            return "its primary was dead and its backup alive";
        }
        return isAlive(view.primary()) && isDead(view.backup()) ? "its backup was dead and its primary alive" : "";
    }

    private boolean isAlive(int server) {
        return now() - lastPingMillis[server] < ALIVE_MILLIS;
    }

    private boolean isDead(int server) {
        return now() - lastPingMillis[server] > DEAD_MILLIS;
    }

    private boolean isLongDead(int server) {
        return lastPingMillis[server] != NEVER && now() - lastPingMillis[server] >= 30_000;
    }

    private long now() {
        return nodes.cluster().nowMillis();
    }
}
