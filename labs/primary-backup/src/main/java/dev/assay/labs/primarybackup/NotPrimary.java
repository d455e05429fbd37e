package dev.assay.labs.primarybackup;

/**
 * Tells a client that its view may be out of date. Sending it is optional: a server may also ignore a request that it
 * cannot serve. It does not say whether the operation has been executed.
 *
 * @param number the number of the refused {@link Request}
 */
public record NotPrimary(long number) {}
