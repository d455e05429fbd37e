package dev.assay.kit.port;

import java.util.List;

/**
 * A relational database, seen through a few statements and transactions.
 *
 * <p><b>Failures.</b> A statement that does not belong to a transaction may throw {@link Unavailable} or
 * {@link OutcomeUnknown}; the latter 1,000 ms after it was called. There is no timeout on waiting for a row that others
 * have locked.
 */
public interface Store extends Statements {
    /**
     * Applies all writes atomically if all checks pass, and otherwise writes nothing. It is one round trip, and waits
     * for rows that others have locked.
     *
     * @return whether all checks passed
     * @throws IllegalArgumentException if a list is {@code null} or a row is written twice
     */
    boolean transact(List<Check> checks, List<Write> writes);

    /** Begins a transaction. No round trip, never fails. Close it before the request ends. */
    Tx begin(Isolation isolation);

    /** Begins a transaction with {@link Isolation#READ_COMMITTED}. */
    default Tx begin() {
        return begin(Isolation.READ_COMMITTED);
    }
}
