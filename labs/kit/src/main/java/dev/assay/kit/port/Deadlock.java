package dev.assay.kit.port;

/**
 * Two transactions waited for each other's rows, and this one was aborted (SQLSTATE 40P01). The simulator reports it at
 * once. PostgreSQL waits a second first, with the rows still locked, so retrying is correct but much slower than
 * locking rows in one order.
 */
public final class Deadlock extends TxAborted {
    private static final long serialVersionUID = 1;

    /**
     * Made by stores.
     *
     * @param what which statement, on which row
     */
    public Deadlock(String what) {
        super(what);
    }
}
