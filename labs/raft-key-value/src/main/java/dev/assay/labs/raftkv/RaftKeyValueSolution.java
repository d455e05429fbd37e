package dev.assay.labs.raftkv;

import dev.assay.kit.Entry;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.kit.port.Time;
import java.util.List;

/** How the tests reach a solution. Every method returns a new object. */
@Entry("raftkv.Solution")
public interface RaftKeyValueSolution {
    /** A replica, not started yet. Called for every boot. It must also work with state machines that are not yours. */
    <C, A> RaftReplica<C, A> replica();

    /**
     * An empty store. It and its snapshots keep a value and a version for each key that was written, and nothing for
     * each command or for other keys. A snapshot is copied as soon as it is taken, as {@link ReplicaContext} says.
     */
    StateMachine<KeyCommand, KeyAnswer> keyValues();

    /**
     * A client of the group, which is used for one operation at a time.
     *
     * <p><b>Retries.</b> It sends the operation's command, unchanged, until a server replies {@code DONE}, however long
     * that takes. It may try the servers in any order, but must reach every server within 200 attempts. While attempts
     * keep failing, it pauses so that it does not flood the servers.
     *
     * <p><b>Results.</b> A write returns {@code DONE} only if it wrote the value, and {@code REFUSED} only if it did
     * not and never will. It returns {@code MAYBE} only if it was refused after an attempt of the same operation that
     * ended with {@code UNKNOWN} or without a reply.
     *
     * <p><b>Conventions:</b> It begins with the server that replied {@code DONE} last, and sends no additional reads.
     * It pauses only after a failed attempt, and for at most 1,000 ms. In every two rounds (twice as many attempts as
     * there are servers), it pauses for at least 10 ms.
     *
     * @param servers all servers of the group, 1 to 7; the list cannot be changed
     */
    KeyValues clerk(List<GroupMember> servers, Time time);
}
