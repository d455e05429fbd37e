package dev.assay.kit.port;

/** How much transactions see of each other. */
public enum Isolation {
    /**
     * Every statement sees what had been committed when it began, and what its own transaction has written. A write
     * waits until no other open transaction has written or locked the row, and then looks at the row again.
     */
    READ_COMMITTED,
    /**
     * Serializable transactions behave as if they ran one after the other. When that cannot be guaranteed, a statement
     * or the commit throws {@link SerializationFailure}.
     *
     * <p>As in PostgreSQL, this holds only among serializable transactions. If a {@link #READ_COMMITTED} transaction,
     * {@link Store#transact} or a single statement changes a row that this transaction has only read, both may commit.
     * Make every transaction on those rows serializable, or {@linkplain Tx#lock lock} what you read.
     */
    SERIALIZABLE
}
