package dev.assay.kit.port;

/**
 * The database aborted this transaction, and nothing of it was written. To get its effect, run the whole transaction
 * again. This is not a bug in your code. Letting it escape from a request means "internal error", unless the lab says
 * otherwise.
 */
public abstract sealed class TxAborted extends RuntimeException permits Deadlock, SerializationFailure {
    private static final long serialVersionUID = 1;

    TxAborted(String what) {
        super(what, null, false, false);
    }
}
