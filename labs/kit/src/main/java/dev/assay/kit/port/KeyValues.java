package dev.assay.kit.port;

/**
 * A key/value store as its clients use it. Every key has a version, which grows by 1 with each write. Calls return as
 * soon as the store can be reached, and throw no {@link PortException}, because the implementation retries.
 *
 * <p>Calls are linearizable: each takes effect at one moment between its beginning and its end, so a call that begins
 * after another one has ended sees its effect. A write that ends with {@link PutResult#MAYBE} takes effect at most once,
 * perhaps later.
 */
public interface KeyValues {
    /** A key's value and version. A key that was never written has version 0 and an empty string. */
    Versioned<String> get(String key);

    /**
     * Writes a value if the key still has the given version.
     *
     * @param version the version that is to be replaced; 0 for a key that was never written
     */
    PutResult put(String key, String value, long version);
}
