package dev.assay.labs.filestorage;

/**
 * The event that a commit publishes. Its topic is the namespace.
 *
 * @param ns the namespace
 * @param seq the journal's new entry
 */
public record NamespaceChanged(String ns, long seq) {}
