package dev.assay.labs.filestorage;

/**
 * A version of a file.
 *
 * @param version 1, 2, 3 ... for each path; never reused, even if the file is deleted and created again
 * @param manifest {@code null}: the file is deleted (a tombstone)
 */
public record FileEntry(long version, Manifest manifest) {}
