package dev.assay.labs.raftkv.testbed;

import dev.assay.labs.raftkv.ReplyStatus;
import dev.assay.labs.raftkv.ServerReply;

/** One request of a client, and what has become of it. */
public final class ClientRequest<C, A> {
    final RequestId id;
    final int server;
    final C command;
    final long askedNanos;
    /** The term that its server led when it came; 0 if the server did not lead. */
    final long ledTerm;

    /** What the machines answer; null as long as none has executed the command. */
    A answer;
    /** Null as long as there is none. */
    ServerReply<A> reply;
    /** How often its server has sent that same reply again. */
    int repeatedReplies;
    /** Runs inside the server's handler. */
    Runnable whenReplied = () -> {};

    ClientRequest(RequestId id, int server, C command, long askedNanos, long ledTerm) {
        this.id = id;
        this.server = server;
        this.command = command;
        this.askedNanos = askedNanos;
        this.ledTerm = ledTerm;
    }

    /** Whether it has a reply with this status. */
    public boolean is(ReplyStatus status) {
        return reply != null && reply.status() == status;
    }
}
