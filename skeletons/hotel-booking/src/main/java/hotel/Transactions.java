package hotel;

import dev.assay.kit.port.Store;
import dev.assay.kit.port.Tx;
import dev.assay.kit.port.TxAborted;
import java.util.Optional;
import java.util.function.Function;

/** Runs transactions, and retries them whenever they lose a race. */
final class Transactions {
    private final Store store;

    Transactions(Store store) {
        this.store = store;
    }

    /**
     * Runs and commits a transaction.
     *
     * @param work returns empty if it lost a race; its writes are then discarded, and it runs again
     */
    <R> R run(Function<Tx, Optional<R>> work) {
        // TODO What if the work returns empty? What if the database aborts the transaction?
        throw new UnsupportedOperationException("Transactions.run");
    }
}
