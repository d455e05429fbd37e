package dev.assay.labs.filestorage;

/** Brings a file's chunks to the store. */
public interface Uploader {
    /**
     * Sends the chunks that are missing, each once. Afterwards every chunk is stored. A failing call is attempted three
     * times in total. After a crash and restart, a device sends only what had not arrived.
     *
     * @return what the content is made of; no chunks for no content
     * @throws IllegalArgumentException if something is {@code null}
     * @throws dev.assay.kit.port.PortException if a call has failed three times
     */
    Manifest upload(String uploadId, byte[] content);
}
