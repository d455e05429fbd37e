package dev.assay.labs.filestorage;

/**
 * A file on a device.
 *
 * @param content its bytes
 * @param revision a device-wide write counter: every write gives the written file a higher revision
 */
public record LocalFile(byte[] content, long revision) {}
