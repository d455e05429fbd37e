package dev.assay.kit.port;

/** The status of a transfer to a bank account. */
public enum TransferStatus {
    /** The provider does not know yet. */
    PROCESSING,
    /** The money has arrived. */
    PAID,
    /** The bank has refused permanently; no money has moved. */
    REJECTED
}
