package dev.assay.labs.filestorage;

/**
 * An upload.
 *
 * @param ns the namespace that it is for
 * @param state whether it is open, committed or aborted
 * @param createdAtMs when it was opened, on the service's clock
 */
public record UploadRow(String ns, UploadState state, long createdAtMs) {}
