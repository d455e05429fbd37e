package raftkv;

import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.LogPosition;
import dev.assay.labs.raftkv.RaftReplica;
import dev.assay.labs.raftkv.ReplicaContext;
import dev.assay.labs.raftkv.ServerReply;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;

/** Puts clients' commands into Raft's log, executes the committed ones, and replies to the clients. */
final class MachineReplica<C, A> implements RaftReplica<C, A> {
    /** An entry of the log. You may add to it. */
    private record Proposal<C>(C command) {}

    // BEGIN SOLUTION
    private record Waiter(int client, long id) {}

    private static final int ENTRIES_PER_SNAPSHOT = 30;

    /** By index and term: another leader's entry may be committed at the same index. */
    private final Map<LogPosition, Waiter> waiting = new LinkedHashMap<>();

    private long snapshotIndex;
    // END SOLUTION
    private ReplicaContext<A> context;
    private StateMachine<C, A> machine;

    @Override
    public void start(ReplicaContext<A> context, StateMachine<C, A> machine) {
        this.context = context;
        this.machine = machine;
    }

    @Override
    public void request(int client, long id, C command) {
        // BEGIN SOLUTION
        // STUB: // TODO Submit a Proposal. How will you recognize it when it is committed?
        Optional<LogPosition> position = context.submit(new Proposal<>(command));
        if (position.isPresent()) {
            waiting.put(position.get(), new Waiter(client, id));
        } else {
            context.reply(client, id, ServerReply.elsewhere());
        }
        // END SOLUTION
    }

    @Override
    public void committed(LogPosition position, Record entry) {
        @SuppressWarnings("unchecked") // the log has only what replicas of this class have submitted
        Proposal<C> proposal = (Proposal<C>) entry;
        // BEGIN SOLUTION
        // STUB: // TODO Execute it. Is a request waiting for it on this server? Is it time for a snapshot?
        A answer = machine.apply(proposal.command());
        Waiter waiter = waiting.remove(position);
        if (waiter != null) {
            context.reply(waiter.client(), waiter.id(), ServerReply.done(answer));
        }
        if (position.index() - snapshotIndex >= ENTRIES_PER_SNAPSHOT) {
            snapshotIndex = position.index();
            context.compact(snapshotIndex, machine.snapshot());
        }
        // END SOLUTION
    }

    @Override
    public void restored(long index, Record snapshot) {
        // BEGIN SOLUTION
        // STUB: // TODO The entries up to this index will not be delivered.
        machine.restore(snapshot);
        snapshotIndex = index;
        // END SOLUTION
    }

    @Override
    public void leadership(long term, boolean leads) {
        // BEGIN SOLUTION
        // STUB: // TODO What can a server that is no longer the leader reply to the waiting requests?
        if (!leads) {
            // The next leader may have their entries, and commit them.
            for (Waiter left : waiting.values()) {
                context.reply(left.client(), left.id(), ServerReply.unknown());
            }
            waiting.clear();
        }
        // END SOLUTION
    }
}
