package dev.assay.kit.port;

/** Data that this transaction read was changed by another transaction that committed first (SQLSTATE 40001). */
public final class SerializationFailure extends TxAborted {
    private static final long serialVersionUID = 1;

    /**
     * Made by stores.
     *
     * @param what which statement, on which row
     */
    public SerializationFailure(String what) {
        super(what);
    }
}
