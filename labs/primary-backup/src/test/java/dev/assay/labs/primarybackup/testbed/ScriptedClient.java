package dev.assay.labs.primarybackup.testbed;

import dev.assay.labs.primarybackup.Reply;
import dev.assay.labs.primarybackup.Request;

/** A client of a {@link ServerBench}. It sends its request only when the test says so, and to any server. */
public final class ScriptedClient {
    private final Deployment nodes;
    private final ValueHistory history;
    private final int id;
    private long nextNumber = 1;

    /** Null while no operation is in progress. */
    private ValueHistory.Call call;

    /** The request of the latest operation; null before the first. */
    private Request request;

    ScriptedClient(Deployment nodes, ValueHistory history, int id) {
        this.nodes = nodes;
        this.history = history;
        this.id = id;
        nodes.cluster().puppet(id, (from, message) -> {
            if (message instanceof Reply reply && awaits(reply)) {
                call = null;
            }
        });
    }

    /** The client's node id. */
    public int id() {
        return id;
    }

    /** Whether an operation is in progress. */
    public boolean isWaiting() {
        return call != null;
    }

    /** Sets the number of the first operation, which is otherwise 1. Call it before that operation begins. */
    public ScriptedClient numberFrom(long first) {
        nextNumber = first;
        return this;
    }

    /** Leaves a gap of so many numbers before the next operation. */
    public ScriptedClient skipNumbers(long count) {
        nextNumber += count;
        return this;
    }

    /** Begins an append of a unique text, without sending it. No operation may be in progress. */
    public ScriptedClient append(String key) {
        return begin(history.append(id, key));
    }

    /** Begins a read, without sending it. No operation may be in progress. */
    public ScriptedClient get(String key) {
        return begin(history.get(id, key));
    }

    /** Sends the request of the operation in progress, if there is one. */
    public ScriptedClient sendTo(int server) {
        if (isWaiting()) {
            nodes.cluster().sendAs(id, server, request);
        }
        return this;
    }

    /** Sends the latest request again, as a retry that was delayed until now. */
    void repeatLatestRequest(int server) {
        nodes.cluster().sendAs(id, server, request);
    }

    /** Checks a reply as it is sent. The network might deliver it at once, so it must be right even if it is lost. */
    void check(int server, Reply reply) {
        if (awaits(reply)) {
            history.returned(call, new ValueHistory.Result(reply.value(), server));
        }
    }

    /** The operation in progress, for failure messages. */
    String describe() {
        return "S" + id + "'s " + ValueHistory.describe(call.operation());
    }

    private boolean awaits(Reply reply) {
        return isWaiting() && reply.number() == request.number();
    }

    private ScriptedClient begin(ValueHistory.Call next) {
        if (isWaiting()) {
            throw new IllegalStateException(describe() + " is still in progress; complete it first.");
        }
        call = next;
        request = new Request(nextNumber++, next.operation());
        return this;
    }
}
