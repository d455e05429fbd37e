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
     * <p><b>Retries.</b> For an operation it sends that command and no other, until a server replies {@code DONE},
     * however long that takes. It begins with the server that replied {@code DONE} last. It may try the servers in any
     * order, but must reach every server within 200 attempts.
     *
     * <p><b>Pauses.</b> It pauses only after a failed attempt, and for at most 1,000 ms. After two rounds at the latest
     * (twice as many attempts as there are servers) it has paused for at least 10 ms, and the same applies to further
     * rounds.
     *
     * <p><b>Results.</b> A write returns {@code DONE} only if it wrote the value, and {@code REFUSED} only if it did
     * not and never will. It returns {@code MAYBE} only if it was refused after an attempt of the same operation that
     * ended with {@code UNKNOWN} or without a reply.
     *
     * @param servers all servers of the group, 1 to 7; the list cannot be changed
     */
    KeyValues clerk(List<GroupMember> servers, Time time);
}
