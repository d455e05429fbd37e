package dev.assay.labs.filestorage;

/**
 * Decides when to synchronise. The channel reports changes in the namespace and saves on this device.
 *
 * <p>The agent synchronises at the start, after each event, whatever its topic, and when the connection returns. It
 * also polls, because an event may be lost. If the engine throws a {@link dev.assay.kit.port.PortException}, the agent
 * retries after a pause, or at the next event.
 *
 * <p><b>Recovery.</b> The pause may grow from 1 s to 60 s while syncs keep failing. A successful sync resets the pause.
 * An agent must not ignore events, so it uses no circuit breaker.
 * {@link FileStorageSolution} says when normal service must be back.
 *
 * <p>Conventions: It reacts within two seconds. While connected, it polls every 600 s, and at most eight times an hour;
 * while disconnected, every 60 s. Without events, it retries after at most 60 s, and not more than once a second.
 */
public interface SyncAgent {
    /** Runs forever. */
    void run();
}
