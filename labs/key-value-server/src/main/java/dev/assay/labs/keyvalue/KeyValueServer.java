package dev.assay.labs.keyvalue;

import dev.assay.kit.port.Versioned;

/**
 * A store of texts by key, in memory. It works on one call at a time, and never crashes. Any text can be a key
 * or a value, including the empty one.
 *
 * <p>A client has the same interface as the way to the server. There a call can be lost, or its answer, or it arrives
 * up to a second late, when the client has given up and asked again. Then it throws {@link
 * dev.assay.kit.port.OutcomeUnknown}, after 200 ms, or {@link dev.assay.kit.port.Unavailable} if the server was not
 * there and the call had no effect.
 */
public interface KeyValueServer {
    /** A key's value and version; of a key that was never written, version 0 and an empty text. */
    Versioned<String> get(String key);

    /**
     * Writes a value if the key's version is the given one. The version then grows by 1, whatever the value is.
     *
     * @param version the version that is to be replaced; 0 for a key that was never written
     * @return whether it was written; if not, nothing has changed
     */
    boolean put(String key, String value, long version);
}
