package dev.assay.kit.port;

/**
 * A service that runs as several instances on machines of their own. Requests come at the same time, each on a fiber of
 * its own.
 *
 * <p><b>Threading.</b> The requests and ticks of one instance take turns, and another one can run only while yours waits
 * in a port call. Code between two port calls is never interrupted, so a plain {@code HashMap} in a field is safe, but
 * it may have changed when a port call returns. This is the model of an event loop. On a server that runs requests on
 * parallel threads, the same code would need locks or concurrent collections.
 */
public interface Service {
    /**
     * Runs once after every start of the process, before any request. If a port's exception escapes, it is called again
     * a second later.
     */
    default void start() {}

    /**
     * Called periodically on every running instance, never twice at once on the same instance. A port's exception may
     * escape, and the next tick still runs.
     */
    default void tick() {}
}
