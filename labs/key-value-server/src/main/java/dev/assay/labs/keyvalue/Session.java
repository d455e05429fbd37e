package dev.assay.labs.keyvalue;

/** One client's commands, one at a time. */
public interface Session {
    /**
     * Has a command executed once. It ends as soon as the server can be reached, and throws no {@link
     * dev.assay.kit.port.PortException}. Between two tries it sleeps 10 to 1,000 ms, by the same rule as {@link
     * KeyValueSolution#clerk a clerk}.
     *
     * @return the application's answer
     */
    String execute(String text);
}
