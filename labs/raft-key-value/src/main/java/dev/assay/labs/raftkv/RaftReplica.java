package dev.assay.labs.raftkv;

import dev.assay.kit.StateMachine;

/**
 * The layer between clients, Raft and a state machine on one server. It must work for any state machine. Its methods
 * are handlers: they are called one at a time, never from within a call that the replica makes, and they must not wait.
 * A crash discards the replica, its machine and the waiting requests. The next boot creates a new replica and a new
 * machine.
 *
 * <p><b>Executing.</b> Commands are executed in {@link #committed} and nowhere else, including reads. Every server
 * executes the same commands in the same order. The command of a request is executed at most once in that order.
 * Requests with equal commands are different requests.
 *
 * <p><b>Replying.</b> A request gets one reply, from the replica that received it, and what the reply says is true (see
 * {@link ReplyStatus}). A server that does not lead replies {@code ELSEWHERE} at once. As long as a server leads, its
 * only reply is {@code DONE}, as soon as it has executed the command. Once it has been told that it no longer leads, no
 * request is left waiting.
 *
 * <p><b>Snapshots.</b> Every server, in any role, keeps its log short with {@link ReplicaContext#compact}. A snapshot
 * writes the whole state, so it must not be taken after every entry.
 *
 * <p><b>Limits:</b> A request that comes to an idle leader is answered after one round trip between the servers.
 * Without requests and elections the log does not grow. Neither a replica nor its snapshot grows with the number of
 * requests that have been answered.
 *
 * <p><b>Conventions:</b> When {@link #committed} returns, its index is at most 30 beyond the server's latest snapshot,
 * taken or restored. On average a replica takes at most one snapshot per 5 entries. A request that arrives at a
 * follower gets {@code ELSEWHERE} rather than {@code UNKNOWN}, and no reply is repeated.
 *
 * @param <C> the machine's commands, plain data; pass them on as they are
 * @param <A> the machine's answers
 */
public interface RaftReplica<C, A> {
    /**
     * Called once, before any other handler. The server does not lead yet.
     *
     * @param context what the replica can do; keep it
     * @param machine in its initial state; keep it
     */
    void start(ReplicaContext<A> context, StateMachine<C, A> machine);

    /**
     * A client wants a command executed. A request arrives at most once, at one server; a client that retries makes a
     * new one. A client may have several requests waiting.
     *
     * @param client the client's id, at least 0
     * @param id distinguishes the request from all others of this client, on all servers. Ids can be any numbers and
     *     come in any order, and other clients use the same ones
     */
    void request(int client, long id, C command);

    /**
     * An entry is committed. Entries come in the order of the log, each once per boot, starting at index 1 or after the
     * snapshot that was restored last. The provided Raft, which grading uses, skips no index.
     *
     * @param position what {@link ReplicaContext#submit} returned for this entry, on whichever server it was submitted
     * @param entry a copy of what was submitted
     */
    void committed(LogPosition position, Record entry);

    /**
     * A snapshot replaces all entries up to an index, either after a boot or because this server has fallen behind.
     * Afterwards the machine must be in the state that it would have after these entries.
     *
     * @param snapshot a copy of what was given to {@link ReplicaContext#compact}, on whichever server that was
     */
    void restored(long index, Record snapshot);

    /**
     * This server has become the leader, or has learned that it no longer leads. This call comes before the next
     * request, but <em>after</em> the entries or the snapshot from the next leader's message. A leader that is cut off
     * is not told, and continues to lead although nothing is committed.
     *
     * @param term the server's present term
     * @param leads alternates between true and false, starting with true
     */
    void leadership(long term, boolean leads);
}
