package dev.assay.labs.filestorage;

/**
 * Decides when to synchronise. The channel reports changes in the namespace and saves on this device.
 *
 * <ul>
 *   <li>It synchronises at the start, and then within two seconds of each event, whatever its topic.
 *   <li>While connected, it also synchronises every 600 s, because an event may be lost. In an hour without events it
 *       synchronises at most eight times.
 *   <li>While disconnected, it synchronises every 60 s, and immediately when the connection returns.
 *   <li>If the engine throws a {@link dev.assay.kit.port.PortException}, it retries after at most 60 s, and not more
 *       than once a second. This limit is for the retries that the agent schedules itself; an event may start an
 *       attempt at once.
 * </ul>
 */
public interface SyncAgent {
    /** Runs forever. */
    void run();
}
