package dev.assay.labs.filestorage;

/**
 * Uploads a file's chunks.
 *
 * <p><b>Recovery.</b> An uploader has no clock, so it neither backs off nor uses a circuit breaker. Earlier failures
 * must not change what a later upload does.
 *
 * <p>Conventions: A failing call is attempted three times in total.
 */
public interface Uploader {
    /**
     * Sends the chunks that are missing, each once, and retries failed calls. Afterwards every chunk is stored. After a
     * crash and restart, a device sends only what had not arrived.
     *
     * @return the content's manifest, which has no chunks if the content is empty
     * @throws IllegalArgumentException if something is {@code null}
     * @throws dev.assay.kit.port.PortException if a call keeps failing
     */
    Manifest upload(String uploadId, byte[] content);
}
