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
        // TODO Begin a transaction, apply the work, commit, and return the result. Start again with a new
        // transaction if the work returns empty or the store throws TxAborted.
        throw new UnsupportedOperationException("Transactions.run");
    }
}
