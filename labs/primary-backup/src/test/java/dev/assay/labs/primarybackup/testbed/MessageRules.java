package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.primarybackup.GetView;
import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.Arrays;

/** Checks that only servers exchange messages of the solution's own design, and that no node floods the network. */
final class MessageRules implements Monitor<Record> {
    private static final int MAX_MESSAGES_PER_WINDOW = 5_000;
    private static final long WINDOW_MILLIS = 100;

    private final Deployment nodes;
    private final int[] sentInWindow;
    private long window;

    MessageRules(Deployment nodes) {
        this.nodes = nodes;
        this.sentInWindow = new int[nodes.cluster().size()];
    }

    @Override
    public void sent(int from, int to, Record message) {
        if (!isAllowed(from, to, message)) {
            throw Violation.of(
                            "message",
                            "A node sent a kind of message that the contract does not allow between it and the receiver.",
                            "S" + from + " sent " + message.getClass().getSimpleName() + " to S" + to
                                    + ", but the contract does not allow that message from " + role(from) + " to "
                                    + role(to)
                                    + ".")
                    .about(Deployment.name(from), Deployment.name(to));
        }
        long now = nodes.cluster().nowMillis() / WINDOW_MILLIS;
        if (now != window) {
            window = now;
            Arrays.fill(sentInWindow, 0);
        }
        if (++sentInWindow[from] > MAX_MESSAGES_PER_WINDOW) {
            throw Violation.of(
                            "flood",
                            "A node sent more than 5,000 messages within 100 ms.",
                            "S" + from + " sent more than 5,000 messages within 100 ms.")
                    .about(Deployment.name(from));
        }
    }

    private boolean isAllowed(int from, int to, Record message) {
        if (from == ViewServiceNode.ID) {
            return message instanceof View;
        }
        if (to == ViewServiceNode.ID) {
            return message instanceof GetView || (message instanceof Ping && nodes.isServer(from));
        }
        if (nodes.isClient(from)) {
            return message instanceof Request && nodes.isServer(to);
        }
        boolean isAnswer = message instanceof Reply || message instanceof NotPrimary;
        // A client can ignore any other message from a server.
        return nodes.isServer(to) || isAnswer || !Conventions.areEnforced();
    }

    private String role(int id) {
        if (id == ViewServiceNode.ID) {
            return "the view service";
        }
        return nodes.isServer(id) ? "a server" : "a client";
    }
}
