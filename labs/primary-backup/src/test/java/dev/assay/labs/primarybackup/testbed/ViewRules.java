package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Checks that the solution's view service answers, and that each view is a valid successor of the previous one. */
final class ViewRules implements Monitor<Record> {
    private static final long TOLERATED_ANSWER_MILLIS = 100;

    private final Deployment nodes;

    /** For each node that waits for a view, when its oldest unanswered message arrived. */
    private final Map<Integer, Long> askedMillis = new TreeMap<>();

    /** The servers in the order of their first pings. */
    private final List<Integer> known = new ArrayList<>();

    private View view = View.INITIAL;
    private boolean acknowledged = true;
    private boolean crashed;

    /** The sender of the message that is being handled, if that is a ping with the current number. */
    private int informed = View.NONE;

    private boolean hasOmittedAnswer;

    ViewRules(Deployment nodes) {
        this.nodes = nodes;
    }

    /** Whether the latest handler left a message unanswered, which only a graded test tolerates. */
    boolean hasOmittedAnswer() {
        return hasOmittedAnswer;
    }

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
        askedMillis.putIfAbsent(from, nodes.cluster().nowMillis());
        informed = message instanceof Ping(long number) && number == view.number() ? from : View.NONE;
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
        askedMillis.remove(to);
        if (!next.equals(view)) {
            checkChange(next);
            view = next;
            acknowledged = false;
        }
    }

    @Override
    public void handled(int id) {
        if (id != ViewServiceNode.ID || crashed) {
            return;
        }
        askedMillis.forEach((sender, millis) -> {
            if (nodes.cluster().nowMillis() - millis > TOLERATED_ANSWER_MILLIS || Conventions.areEnforced()) {
                throw Violation.of(
                                "answer",
                                "The view service did not answer a Ping or GetView in the handler that received it.",
                                "S0, the view service, did not answer the message from S" + sender + " with a View.")
                        .about("S0", Deployment.name(sender));
            }
        });
        // A server that knows the current view loses nothing if it gets no answer.
        hasOmittedAnswer = askedMillis.remove(informed) != null;
    }

    @Override
    public void crashed(int id) {
        crashed |= id == ViewServiceNode.ID; // Only a user of assay explore does that.
    }

    private void checkChange(View next) {
        boolean skipsNumbers = next.number() > view.number() + 1;
        require(
                skipsNumbers ? !Conventions.areEnforced() : next.number() == view.number() + 1,
                next,
                "A new view must have the next number.");
        require(acknowledged, next, "A view must not change before its primary has acknowledged it.");
        if (view.number() == 0) {
            boolean isFirstServerAlone = known.indexOf(next.primary()) == 0 && next.backup() == View.NONE;
            require(
                    isFirstServerAlone || (known.contains(next.primary()) && !Conventions.areEnforced()),
                    next,
                    "View 1 must have the first server that pinged as its primary, and no backup.");
        } else {
            require(
                    next.primary() != View.NONE
                            && (next.primary() == view.primary() || next.primary() == view.backup()),
                    next,
                    "The primary of a view must be the primary or the backup of the previous view.");
        }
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
                            "S0 sent " + Deployment.describe(next) + " after " + Deployment.describe(view) + ". "
                                    + statement)
                    .about("S0");
        }
    }
}
