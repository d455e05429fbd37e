package transactions;

import dev.assay.kit.port.OutcomeUnknown;
import dev.assay.kit.port.Time;
import dev.assay.kit.port.Unavailable;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Groups;
import dev.assay.labs.transactions.Shards;
import dev.assay.labs.transactions.Transaction;
import java.util.Map;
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
        // TODO Find the owners with groups.owners(), read the keys with groups.ask, call transaction.run, and write
        // its result. Return the values that you read. The later steps add locks, retries and recovery.
        throw new UnsupportedOperationException("TransactionCoordinator.execute");
    }
}
