package transactions;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Groups;
import dev.assay.labs.transactions.Transaction;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import transactions.Messages.*;

final class TransactionCoordinator implements Coordinator {
    private static final long LOCK_TIMEOUT_MILLIS = 1_000;

    private final Groups groups;
    private final Time time;
    private final Ids ids;

    TransactionCoordinator(Groups groups, Time time, Ids ids) {
        this.groups = groups;
        this.time = time;
        this.ids = ids;
    }

    @Override
    public Map<String, String> execute(Transaction transaction) {
        while (true) {
            List<Grant> grants = new ArrayList<>();
            if (attempt(transaction, grants) instanceof Outcome outcome) {
                outcome.grants().stream().skip(1).forEach(grant -> unlock(grant, outcome));
                return outcome.reads();
            }
            grants.forEach(grant -> unlock(grant, new Aborted()));
        }
    }

    private Record attempt(Transaction transaction, List<Grant> grants) {
        String attempt = ids.next();
        Map<String, String> reads = new TreeMap<>();
        for (String key : transaction.keys()) {
            Optional<Grant> primary = grants.stream().findFirst();
            Record answer = acquire(new Acquire(key, transaction.client(), transaction.number(), attempt, primary));
            if (!(answer instanceof Granted granted)) {
                return answer;
            }
            grants.add(granted.grant());
            reads.put(key, granted.value());
        }
        reads.keySet().retainAll(transaction.reads());
        Outcome outcome = new Outcome(transaction.number(), grants, reads, transaction.run(reads));
        return send(new Commit(transaction.keys().first(), transaction.client(), outcome));
    }

    private Record acquire(Acquire request) {
        Lock watched = null;
        long since = 0;
        while (true) {
            Record answer = send(request);
            if (!(answer instanceof Lock lock)) {
                return answer;
            }
            if (!lock.equals(watched)) {
                watched = lock;
                since = time.now();
            }
            if (time.now() - since < LOCK_TIMEOUT_MILLIS) {
                time.sleep(250);
            } else {
                Grant primary = lock.primary().orElse(lock.grant());
                unlock(lock.grant(), send(new Abort(primary.key(), lock.client(), primary)));
            }
        }
    }

    private void unlock(Grant grant, Record decision) {
        String value = decision instanceof Outcome outcome && outcome.grants().contains(grant)
                ? outcome.writes().get(grant.key())
                : null;
        send(new Unlock(grant.key(), grant.token(), Optional.ofNullable(value)));
    }

    private Record send(Request request) {
        while (true) {
            try {
                Record answer = groups.ask(groups.owners().get(request.shard()), (Record) request);
                if (!(answer instanceof WrongGroup)) {
                    return answer;
                }
            } catch (OutcomeUnknown | Unavailable failed) {
                time.sleep(100);
            }
        }
    }
}
