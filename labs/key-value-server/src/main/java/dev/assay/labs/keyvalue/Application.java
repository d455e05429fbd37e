package dev.assay.labs.keyvalue;

/** The application that a {@link CommandServer} runs. The tests provide it. */
public interface Application {
    /** Executes a command. Calling it again executes the command again. */
    String execute(String text);
}
