package dev.assay.labs.filestorage;

/**
 * The commit took effect.
 *
 * @param version the file's new version
 * @param seq its place in the namespace's journal
 */
public record Committed(long version, long seq) implements CommitResult {}
