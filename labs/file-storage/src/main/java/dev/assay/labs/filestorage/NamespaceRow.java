package dev.assay.labs.filestorage;

/**
 * A namespace.
 *
 * @param owner the user who owns it
 * @param lastSeq the last entry of its journal; 0: there is none
 */
public record NamespaceRow(String owner, long lastSeq) {}
