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
        // TODO Submit a Proposal. How will you recognize it when it is committed?
    }

    @Override
    public void committed(LogPosition position, Record entry) {
        @SuppressWarnings("unchecked") // the log has only what replicas of this class have submitted
        Proposal<C> proposal = (Proposal<C>) entry;
        // TODO Execute it. Is a request waiting for it on this server? Is it time for a snapshot?
    }

    @Override
    public void restored(long index, Record snapshot) {
        // TODO The entries up to this index will not be delivered.
    }

    @Override
    public void leadership(long term, boolean leads) {
        // TODO What can a server that is no longer the leader reply to the waiting requests?
    }
}
