package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Puppet;
import java.util.Arrays;

/** A view service that changes an acknowledged view whenever the test says so, even if all are alive. */
final class ScriptedViewService implements Puppet<Record> {
    private final Deployment nodes;

    /** For each server that must not learn of newer views, the view that it gets instead; otherwise null. */
    private final View[] frozen;

    private View view = View.INITIAL;
    private boolean acknowledged = true;

    ScriptedViewService(Deployment nodes) {
        this.nodes = nodes;
        this.frozen = new View[nodes.cluster().size()];
    }

    View view() {
        return view;
    }

    boolean isAcknowledged() {
        return acknowledged;
    }

    void change(int primary, int backup) {
        boolean hasData = view.number() == 0 || primary == view.primary() || primary == view.backup();
        boolean differs = primary != view.primary() || backup != view.backup();
        View next = new View(view.number() + 1, primary, backup);
        if (!acknowledged || !hasData || !differs || primary == backup || !nodes.isServer(primary)) {
            throw new IllegalStateException("The contract does not allow " + next + " after "
                    + (acknowledged ? "" : "the unacknowledged ") + view + "; change the test.");
        }
        view = next;
        acknowledged = false;
    }

    /** To the server, this looks as if new answers were lost and an old one were duplicated. */
    void freeze(int server) {
        if (frozen[server] == null) {
            frozen[server] = view;
        }
    }

    void unfreeze(int server) {
        frozen[server] = null;
    }

    void unfreezeAll() {
        Arrays.fill(frozen, null);
    }

    void sendView(int server) {
        nodes.cluster().sendAs(ViewServiceNode.ID, server, frozen[server] == null ? view : frozen[server]);
    }

    @Override
    public void receive(int from, Record message) {
        if (message instanceof Ping ping) {
            acknowledged |= from == view.primary() && ping.viewNumber() == view.number();
        }
        sendView(from);
    }
}
