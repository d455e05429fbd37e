package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;

/** Checks the rules for the solution's view service that do not depend on time. */
final class ViewRules implements Monitor<Record> {
    /** The servers in the order of their first pings. */
    private final List<Integer> known = new ArrayList<>();

    private View view = View.INITIAL;
    private boolean acknowledged = true;
    private int unanswered = View.NONE;
    private boolean crashed;

    /** The newest view that the view service has sent. */
    View view() {
        return view;
    }

    /** Whether the acknowledgement of that view has reached the view service. */
    boolean isAcknowledged() {
        return acknowledged;
    }

    @Override
    public void delivered(int from, int to, Record message) {
        if (to != ViewServiceNode.ID) {
            return;
        }
        unanswered = from;
        if (message instanceof Ping ping) {
            acknowledged |= from == view.primary() && ping.viewNumber() == view.number();
            if (!known.contains(from)) {
                known.add(from);
            }
        }
    }

    @Override
    public void sent(int from, int to, Record message) {
        if (from != ViewServiceNode.ID || !(message instanceof View next)) {
            return;
        }
        if (to == unanswered) {
            unanswered = View.NONE;
        }
        if (!next.equals(view)) {
            checkChange(next);
            view = next;
            acknowledged = false;
        }
    }

    @Override
    public void handled(int id) {
        if (id == ViewServiceNode.ID && unanswered != View.NONE && !crashed) {
            throw Violation.of(
                    "answer",
                    "The view service did not answer a Ping or GetView in the handler that received it.",
                    "S0, the view service, did not answer the message from S" + unanswered + " with a View.");
        }
    }

    @Override
    public void crashed(int id) {
        crashed |= id == ViewServiceNode.ID; // Only a user of assay explore does that.
    }

    private void checkChange(View next) {
        require(next.number() == view.number() + 1, next, "A new view must have the next number.");
        require(acknowledged, next, "A view must not change before its primary has acknowledged it.");
        if (view.number() == 0) {
            require(
                    !known.isEmpty() && next.primary() == known.getFirst() && next.backup() == View.NONE,
                    next,
                    "View 1 must have the first server that pinged as its primary, and no backup.");
            return;
        }
        require(
                next.primary() != View.NONE && (next.primary() == view.primary() || next.primary() == view.backup()),
                next,
                "The primary of a view must be the primary or the backup of the previous view.");
        require(next.primary() != next.backup(), next, "A server must not be both primary and backup.");
        require(
                next.primary() != view.primary() || next.backup() != view.backup(),
                next,
                "A new view must differ from the previous one in its primary or its backup.");
        require(
                next.backup() == View.NONE || known.contains(next.backup()),
                next,
                "The backup must be a server that has pinged.");
    }

    private void require(boolean holds, View next, String statement) {
        if (!holds) {
            throw Violation.of(
                    "view",
                    statement,
                    "S0 sent " + Deployment.describe(next) + " after " + Deployment.describe(view) + ". " + statement);
        }
    }
}
