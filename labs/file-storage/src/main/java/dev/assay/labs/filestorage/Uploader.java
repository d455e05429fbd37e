package dev.assay.labs.filestorage;

/** Uploads a file's chunks. */
public interface Uploader {
    /**
     * Sends the chunks that are missing, each once. Afterwards every chunk is stored. A failing call is attempted three
     * times in total. After a crash and restart, a device sends only what had not arrived.
     *
     * @return the content's manifest, which has no chunks if the content is empty
     * @throws IllegalArgumentException if something is {@code null}
     * @throws dev.assay.kit.port.PortException if a call has failed three times
     */
    Manifest upload(String uploadId, byte[] content);
}
