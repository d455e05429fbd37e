package dev.assay.labs.keyvalue;

/**
 * A server that executes each command at most once, however often it arrives.
 *
 * <p>A client calls the server through this same interface, over a network with the same faults as for
 * {@link KeyValueServer}. A command may also arrive again after it was answered.
 */
public interface CommandServer {
    /**
     * Executes a command, unless a command of the same client with this number or a larger one has arrived before.
     *
     * @return the application's answer; for the client's latest command it is the same answer every time. The answer to
     *     an older command does not matter, because its client has moved on.
     */
    String execute(Command command);
}
