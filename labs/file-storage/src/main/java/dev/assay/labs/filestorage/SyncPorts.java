package dev.assay.labs.filestorage;

/**
 * The ports and the identity of a device.
 *
 * @param ns the namespace that it keeps in sync
 * @param deviceId its name, at most 40 characters, different from those of all other devices
 * @param files its files
 * @param remote the service
 * @param disk storage that survives a crash
 * @param uploader uploads chunks
 * @param digest SHA-256
 */
public record SyncPorts(
        String ns,
        String deviceId,
        LocalFiles files,
        RemoteFiles remote,
        DeviceDisk disk,
        Uploader uploader,
        Digest digest) {}
