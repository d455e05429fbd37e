package raftkv;

import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.LogPosition;
import dev.assay.labs.raftkv.RaftReplica;
import dev.assay.labs.raftkv.ReplicaContext;
import dev.assay.labs.raftkv.ServerReply;

/** Puts clients' commands into Raft's log, executes the committed ones, and replies to the clients. */
final class MachineReplica<C, A> implements RaftReplica<C, A> {
    /** An entry of the log. You may add to it. */
    private record Proposal<C>(C command) {}

    private ReplicaContext<A> context;
    private StateMachine<C, A> machine;

    @Override
    public void start(ReplicaContext<A> context, StateMachine<C, A> machine) {
        this.context = context;
        this.machine = machine;
    }

    @Override
    public void request(int client, long id, C command) {
        // TODO Step 1: submit a Proposal with the command, and remember which request waits for the returned
        // position. If this server is not the leader, reply ELSEWHERE.
        throw new UnsupportedOperationException("MachineReplica.request");
    }

    @Override
    public void committed(LogPosition position, Record entry) {
        @SuppressWarnings("unchecked") // every entry was submitted by a replica of this class
        Proposal<C> proposal = (Proposal<C>) entry;
        // TODO Step 1: apply the command to the machine, and reply DONE if a request on this server waits for
        // this entry. Step 3: pass a snapshot to context.compact every 5 to 30 entries.
        throw new UnsupportedOperationException("MachineReplica.committed");
    }

    @Override
    public void restored(long index, Record snapshot) {
        // TODO Step 3: restore the machine from the snapshot, and count the entries until your next snapshot
        // from this index.
        throw new UnsupportedOperationException("MachineReplica.restored");
    }

    @Override
    public void leadership(long term, boolean leads) {
        // TODO Step 2: when this server stops leading, reply to all waiting requests and forget them. Which
        // status is true, given that the next leader may still commit their entries?
    }
}
