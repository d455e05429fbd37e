package dev.assay.labs.keyvalue;

/** Sends one client's commands, one at a time, and all under the same client name. */
public interface Session {
    /**
     * Gets a command executed exactly once. It returns as soon as the server can be reached, and throws no
     * {@link dev.assay.kit.port.PortException}. It pauses between attempts.
     *
     * <p>Recovery: It may back off like a {@linkplain KeyValueSolution#clerk clerk}. After its faults have passed, it
     * is as good as a new session, within the same limits as a clerk.
     *
     * <p>Conventions: Between two attempts it sleeps 10 to 1,000 ms; after a timeout it may skip the sleep.
     *
     * @return the application's answer
     */
    String execute(String text);
}
