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
        // STUB: // TODO Step 1: submit a Proposal with the command, and remember which request waits for the returned
        // STUB: // position. If this server is not the leader, reply ELSEWHERE.
        // STUB: throw new UnsupportedOperationException("MachineReplica.request");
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
        @SuppressWarnings("unchecked") // every entry was submitted by a replica of this class
        Proposal<C> proposal = (Proposal<C>) entry;
        // BEGIN SOLUTION
        // STUB: // TODO Step 1: apply the command to the machine, and reply DONE if a request on this server waits for
        // STUB: // this entry. Step 3: pass a snapshot to context.compact every 5 to 30 entries.
        // STUB: throw new UnsupportedOperationException("MachineReplica.committed");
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
        // STUB: // TODO Step 3: restore the machine from the snapshot, and count the entries until your next snapshot
        // STUB: // from this index.
        // STUB: throw new UnsupportedOperationException("MachineReplica.restored");
        machine.restore(snapshot);
        snapshotIndex = index;
        // END SOLUTION
    }

    @Override
    public void leadership(long term, boolean leads) {
        // BEGIN SOLUTION
        // STUB: // TODO Step 2: when this server stops leading, reply to all waiting requests and forget them. Which
        // STUB: // status is true, given that the next leader may still commit their entries?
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
