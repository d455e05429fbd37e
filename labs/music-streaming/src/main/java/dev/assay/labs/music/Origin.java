package dev.assay.labs.music;

import java.util.Optional;

/** The server from which an edge fetches what it does not have. Each fetch is one round trip. */
public interface Origin {
    /**
     * Fetches.
     *
     * @param path begins with {@code /hls/}
     * @param ifNoneMatch the etag of a body that the caller has; if it is still current, the answer is 304
     * @throws dev.assay.kit.port.PortException if no answer came
     */
    OriginResponse fetch(String path, Optional<String> ifNoneMatch);
}
