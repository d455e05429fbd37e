package dev.assay.labs.keyvalue;

import dev.assay.kit.port.Versioned;

/**
 * An in-memory store of strings by key. It handles one call at a time, and never crashes. Any string can be a key or a
 * value, including the empty string.
 *
 * <p>A client calls the server through this same interface, over a network. A call or its answer can be lost, and a
 * call can arrive up to a second late, after the client has given up and retried. In these cases the call throws
 * {@link dev.assay.kit.port.OutcomeUnknown} after 200 ms. It throws {@link dev.assay.kit.port.Unavailable} if the
 * server could not be reached and the call had no effect. Arguments and results arrive as copies.
 */
public interface KeyValueServer {
    /** A key's value and version. A key that was never written has version 0 and an empty string. */
    Versioned<String> get(String key);

    /**
     * Writes a value if the key's version is the given one. The version then grows by 1, whatever the value is.
     *
     * @param version the version that is to be replaced; 0 for a key that was never written
     * @return whether it was written; if not, nothing has changed
     */
    boolean put(String key, String value, long version);
}
