package dev.assay.labs.music;

import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The revisions that one listener has seen. The client passes it with every request, whichever instance answers. This
 * class is provided.
 */
public final class Session {
    private final Map<String, Long> seen = new LinkedHashMap<>();

    /** The newest revision of a playlist that the listener has seen; 0 if none. */
    public long seen(String playlistId) {
        return seen.getOrDefault(playlistId, 0L);
    }

    /** Records that the listener has seen a revision. */
    public void observe(String playlistId, long revision) {
        seen.merge(playlistId, revision, Math::max);
    }
}
