package dev.assay.labs.primarybackup.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.primarybackup.Operation;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.View;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Monitor;
import dev.assay.simulator.Violation;
import java.util.HashSet;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** Checks the rules for one of the solution's clients that do not depend on time. */
final class ClientRules implements Monitor<Record> {
    /** How often a graded test lets a client repeat the request of a completed operation, which servers ignore. */
    private static final int TOLERATED_LATE_REQUESTS = 2_000;

    private final int id;

    /** The primaries of the views that the client has received and has not yet left behind, by view number. */
    private final NavigableMap<Long, Integer> primaries = new TreeMap<>();

    /** The values of the replies to the operation in progress. */
    private final Set<String> replies = new HashSet<>();

    /** Null while no operation is in progress. */
    private Operation operation;

    /** Null until the operation in progress has been sent. */
    private Request request;

    private long previousNumber = -1;

    /** Null until an operation is complete. */
    private Request previousRequest;

    private int lateRequests;

    /** The oldest view that can explain the client's latest request. */
    private long usedView;

    ClientRules(int id) {
        this.id = id;
    }

    /** The test is about to call {@link ClientNode#begin}. */
    void begins(Operation next) {
        operation = next;
    }

    boolean isWaiting() {
        return operation != null;
    }

    @Override
    public void delivered(int from, int to, Record message) {
        if (to != id) {
            return;
        }
        if (message instanceof View view && view.number() >= usedView) {
            primaries.put(view.number(), view.primary());
        } else if (message instanceof Reply reply && request != null && reply.number() == request.number()) {
            replies.add(reply.value());
        } else {
            Situation.OLD_REPLY.reachedIf(message instanceof Reply && isWaiting());
        }
    }

    @Override
    public void sent(int from, int to, Record message) {
        if (from != id || !(message instanceof Request next)) {
            return;
        }
        if (!isWaiting() && next.equals(previousRequest)) {
            lateRequests++;
            if (!Conventions.exceeds(lateRequests, 0, TOLERATED_LATE_REQUESTS)) {
                return;
            }
        }
        require(
                "request",
                next.operation().equals(operation),
                "sent a request for an operation that is not in progress.");
        if (request == null) {
            require(
                    "request",
                    next.number() > previousNumber,
                    "gave an operation a number that is negative, or not greater than that of its previous operation.");
            request = next;
        }
        boolean isRenumberedRead = operation instanceof Operation.Get && next.number() > request.number();
        if (isRenumberedRead && !Conventions.areEnforced()) {
            request = next;
        }
        require("request", next.number() == request.number(), "retried an operation with a different number.");
        if (!primaries.containsValue(to) && !Conventions.areEnforced()) {
            return; // Only the current primary can complete a request, whichever servers receive it.
        }
        while (!primaries.isEmpty() && primaries.firstEntry().getValue() != to) {
            primaries.pollFirstEntry();
        }
        if (primaries.isEmpty()) {
            throw Violation.of(
                            "target",
                            "A client sent a request to a server that is not the primary of a view that it has received, or"
                                    + " went back to an older view.",
                            "The client S" + id + " sent a Request to S" + to
                                    + ", which is not the primary of any view that it" + " has received from view "
                                    + usedView + " on.")
                    .about(Deployment.name(id));
        }
        usedView = primaries.firstKey();
    }

    @Override
    public void effect(int node, Object effect) {
        if (node == id && effect instanceof TraceEntry.Completed completed) {
            require("complete", isWaiting(), "called complete() while no operation was in progress.");
            require(
                    "complete",
                    replies.contains(completed.value()),
                    "called complete() with a value that was not in a Reply with the number of that operation.");
            previousNumber = request.number();
            previousRequest = request;
            lateRequests = 0;
            operation = null;
            request = null;
            replies.clear();
        }
    }

    private void require(String rule, boolean holds, String what) {
        if (!holds) {
            throw Violation.of(rule, FixedText.of("A client ", what), "The client S" + id + " " + what)
                    .about(Deployment.name(id));
        }
    }
}
