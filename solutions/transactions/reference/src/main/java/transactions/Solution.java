package transactions;

import dev.assay.kit.port.Ids;
import dev.assay.kit.port.Time;
import dev.assay.labs.transactions.Coordinator;
import dev.assay.labs.transactions.Group;
import dev.assay.labs.transactions.Groups;
import dev.assay.labs.transactions.TransactionsSolution;

/** How the tests reach your classes. Pass on the group's id or the Ids too, if your design needs them. */
public final class Solution implements TransactionsSolution {
    @Override
    public Group group(int id) {
        return new ShardGroup();
    }

    @Override
    public Coordinator coordinator(Groups groups, Time time, Ids ids) {
        return new TransactionCoordinator(groups, time);
    }
}
