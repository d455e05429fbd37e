package dev.assay.kit.port;

/** Generates ids that are unique across all machines and restarts, and cannot be guessed. */
public interface Ids {
    /** A new id of 20 characters, a-z and 0-9. This is not a port call, and takes no time. */
    String next();
}
