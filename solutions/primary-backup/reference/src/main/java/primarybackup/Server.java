package primarybackup;

import dev.assay.labs.primarybackup.NotPrimary;
import dev.assay.labs.primarybackup.Ping;
import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;
import dev.assay.labs.primarybackup.ServerContext;
import dev.assay.labs.primarybackup.ServerNode;
import dev.assay.labs.primarybackup.View;
import dev.assay.labs.primarybackup.ViewServiceNode;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Map;
import java.util.TreeMap;

/** A server that is primary, backup or idle, as the current view says. */
final class Server implements ServerNode {
    // BEGIN SOLUTION
    // STUB: // TODO From step 3 on, declare a record for each message that your servers send each other.
    // STUB:
    // The primary forwards one request at a time, and executes it after the backup has. Every message names its view,
    // and is ignored in any other view. A view has one primary and one backup, so this also checks the sender's role.
    private record Transfer(long view, Record snapshot, Map<Integer, Reply> lastReplies) {}

    private record TransferAck(long view) {}

    private record Forward(long view, long sequence, int client, Request request) {}

    private record ForwardAck(long view, long sequence) {}

    private record Waiting(int client, Request request) {}

    /** The primary's requests in the order of execution. The first one is in flight once the state is transferred. */
    private final Deque<Waiting> waiting = new ArrayDeque<>();

    /** The result of each client's latest operation. It is part of the replicated state. */
    private Map<Integer, Reply> lastReplies = new TreeMap<>();

    /** The latest view in which this server, as primary or backup, has finished the state transfer. */
    private long syncedView;

    /** Identifies the request that is in flight within this view. */
    private long sequence;
    // END SOLUTION
    private ServerContext context;
    private View view = View.INITIAL;

    @Override
    public void start(ServerContext context) {
        this.context = context;
        // BEGIN SOLUTION
        // STUB: // TODO Send a Ping to ViewServiceNode.ID, and set a timer that expires after PING_MILLIS.
        tick();
        // END SOLUTION
    }

    @Override
    public void receive(int from, Record message) {
        switch (message) {
            // BEGIN SOLUTION
            // STUB: case View next -> {} // TODO Adopt the view if it is newer. As its primary, send its backup the state.
            // STUB: case Request request -> {} // TODO As the primary, execute it once, and reply when any backup has it too.
            case View next when next.number() > view.number() -> adopt(next);
            case Request request -> accept(from, request);
            case Transfer transfer when transfer.view() == view.number() -> install(from, transfer);
            case TransferAck ack when ack.view() == view.number() && !isSynced() -> finishTransfer();
            case Forward forward when forward.view() == view.number() -> replicate(from, forward);
            case ForwardAck ack when ack.view() == view.number() && ack.sequence() == sequence -> commit();
            // END SOLUTION
            default -> {}
        }
    }

    @Override
    public void timer(String name) {
        // BEGIN SOLUTION
        // STUB: // TODO Ping again, and set the timer again. From step 3 on, resend what the backup has not confirmed.
        // STUB: throw new UnsupportedOperationException("Server.timer");
        tick();
        // END SOLUTION
    }
    // BEGIN SOLUTION

    private void tick() {
        context.send(ViewServiceNode.ID, new Ping(syncedView));
        sendToBackup();
        context.setTimer("tick", PING_MILLIS);
    }

    private void adopt(View next) {
        view = next;
        waiting.clear(); // Their clients will retry.
        sequence = 0;
        if (isPrimary() && view.backup() == View.NONE) {
            syncedView = view.number();
        }
        sendToBackup();
    }

    private void accept(int client, Request request) {
        Waiting entry = new Waiting(client, request);
        if (!isPrimary()) {
            context.send(client, new NotPrimary(request.number()));
        } else if (view.backup() == View.NONE || isExecuted(client, request)) {
            context.send(client, execute(client, request));
        } else if (!waiting.contains(entry)) {
            waiting.add(entry);
            if (waiting.size() == 1) {
                sendToBackup();
            }
        }
    }

    /** Sends whatever the backup has to confirm next. It is safe to call this any number of times. */
    private void sendToBackup() {
        if (isPrimary() && !isSynced()) {
            context.send(view.backup(), new Transfer(view.number(), context.application().snapshot(), lastReplies));
        } else if (!waiting.isEmpty()) {
            Waiting first = waiting.getFirst();
            context.send(view.backup(), new Forward(view.number(), sequence, first.client(), first.request()));
        }
    }

    private void install(int primary, Transfer transfer) {
        if (!isSynced()) { // A second copy would undo the operations that were forwarded since.
            context.application().restore(transfer.snapshot());
            lastReplies = new TreeMap<>(transfer.lastReplies());
            syncedView = view.number();
        }
        context.send(primary, new TransferAck(transfer.view()));
    }

    private void finishTransfer() {
        syncedView = view.number();
        sendToBackup();
    }

    private void replicate(int primary, Forward forward) {
        execute(forward.client(), forward.request());
        context.send(primary, new ForwardAck(forward.view(), forward.sequence()));
    }

    private void commit() {
        Waiting done = waiting.removeFirst();
        context.send(done.client(), execute(done.client(), done.request()));
        sequence++;
        sendToBackup();
    }

    /** Executes a request unless it is a duplicate, and returns the reply to the client's latest operation. */
    private Reply execute(int client, Request request) {
        if (!isExecuted(client, request)) {
            lastReplies.put(client, new Reply(request.number(), context.application().apply(request.operation())));
        }
        return lastReplies.get(client);
    }

    private boolean isExecuted(int client, Request request) {
        Reply last = lastReplies.get(client);
        return last != null && request.number() <= last.number();
    }

    private boolean isPrimary() {
        return view.primary() == context.self();
    }

    private boolean isSynced() {
        return syncedView == view.number();
    }
    // END SOLUTION
}
