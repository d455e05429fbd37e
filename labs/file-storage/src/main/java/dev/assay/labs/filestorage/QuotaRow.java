package dev.assay.labs.filestorage;

/**
 * The storage that a user's files use.
 *
 * @param usedBytes the sum of the sizes of the current versions in all namespaces that the user owns
 */
public record QuotaRow(long usedBytes) {}
