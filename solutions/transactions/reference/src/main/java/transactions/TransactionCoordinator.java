package transactions;

import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Groups;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.Transaction;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import transactions.Messages.*;

/** Executes transactions by sending requests to the groups. */
final class TransactionCoordinator implements Coordinator {
    private final Groups groups;
    private final Time time;

    TransactionCoordinator(Groups groups, Time time) {
        this.groups = groups;
        this.time = time;
    }

    @Override
    public Map<String, String> execute(Transaction transaction) {
        // BEGIN SOLUTION
        // STUB: // TODO Find the owners with groups.owners(), read the keys with groups.ask, call transaction.run, and write
        // STUB: // its result. Return the values that you read. The later steps add locks, retries and recovery.
        // STUB: throw new UnsupportedOperationException("TransactionCoordinator.execute");
        int home = transaction.shards().first();
        while (true) {
            Status status = (Status) send(new Begin(home, transaction.client(), transaction.number()));
            if (status.attempt().number() > transaction.number()) {
                return Map.of(); // the client already has its answer
            }
            if (status.decision() == Decision.OPEN) {
                status = decide(prepareAll(transaction, status.attempt()));
            }
            // Finish every shard before answering: the client's next transaction overwrites the decision.
            for (int shard : transaction.shards()) {
                finish(shard, status);
            }
            if (status.decision() == Decision.COMMIT) {
                return status.reads();
            }
        }
        // END SOLUTION
    }

    // BEGIN SOLUTION
    private static final long RETRY_MILLIS = 100;
    private static final long LOCK_TIMEOUT_MILLIS = 500;

    /** The owner of each shard; null if the directory has to be asked. */
    private List<Integer> owners;

    /** Returns the decision to propose. Shards are locked in ascending order, so there is no deadlock. */
    private Status prepareAll(Transaction transaction, Attempt attempt) {
        Map<String, String> reads = new TreeMap<>();
        for (int shard : transaction.shards()) {
            Set<String> readKeys = keysIn(shard, transaction.reads());
            Set<String> writeKeys = keysIn(shard, transaction.writes());
            if (!(prepare(new Prepare(shard, attempt, readKeys, writeKeys)) instanceof Prepared prepared)) {
                return Status.of(attempt, Decision.ABORT);
            }
            reads.putAll(prepared.values());
        }
        return new Status(attempt, Decision.COMMIT, reads, transaction.run(reads));
    }

    private static Set<String> keysIn(int shard, Set<String> keys) {
        Set<String> selected = new TreeSet<>(keys);
        selected.removeIf(key -> Shards.of(key) != shard);
        return selected;
    }

    /** Waits until the request is no longer blocked by a lock. */
    private Record prepare(Prepare request) {
        long deadline = time.now() + LOCK_TIMEOUT_MILLIS;
        while (true) {
            Record answer = send(request);
            if (!(answer instanceof Blocked blocked)) {
                return answer;
            }
            if (time.now() < deadline) {
                time.sleep(RETRY_MILLIS);
            } else {
                resolve(request.shard(), blocked.holder());
                deadline = time.now() + LOCK_TIMEOUT_MILLIS;
            }
        }
    }

    /** Aborts the holder of a lock unless it has committed, and releases its locks in one shard. */
    private void resolve(int shard, Attempt holder) {
        finish(shard, decide(Status.of(holder, Decision.ABORT)));
    }

    private Status decide(Status proposal) {
        return (Status) send(new Decide(proposal.attempt().home(), proposal));
    }

    private void finish(int shard, Status status) {
        send(new Finish(shard, status.attempt(), status.decision(), status.writes()));
    }

    /** Retries until the shard's owner answers. Every request is safe to repeat. */
    private Record send(Request request) {
        while (true) {
            Record answer = trySend(request);
            if (!(answer instanceof WrongGroup)) {
                return answer;
            }
            owners = null;
            time.sleep(RETRY_MILLIS);
        }
    }

    private Record trySend(Request request) {
        try {
            if (owners == null) {
                owners = groups.owners();
            }
            return groups.ask(owners.get(request.shard()), (Record) request);
        } catch (OutcomeUnknown | Unavailable failed) {
            return new WrongGroup(); // a group that has lost its shards may never answer
        }
    }
    // END SOLUTION
}
