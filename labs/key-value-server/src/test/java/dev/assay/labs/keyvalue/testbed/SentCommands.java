package dev.assay.labs.keyvalue.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.keyvalue.Command;
import dev.assay.simulator.Violation;
import java.util.Objects;
import java.util.Set;

/** Checks the name and the number of each {@link Command} that one session sends. */
public final class SentCommands {
    private final Set<String> takenNames;
    private Command previous;
    private boolean isNew;

    /** Watches a new session. All sessions of one server share the set, to which each adds its name. */
    public SentCommands(Set<String> takenNames) {
        this.takenNames = takenNames;
    }

    /** Notes that the session is given its next text. */
    public void beginCommand() {
        isNew = true;
    }

    /** Checks one attempt, and throws a {@link Violation} if it breaks the contract. */
    public void check(Command command) {
        if (previous == null) {
            if (!takenNames.add(command.client())) {
                throw Violation.of(
                        "once",
                        "Two sessions used the same client name.",
                        "A session sent " + command + ", but another session has the same client name.");
            }
        } else if (!Objects.equals(previous.client(), command.client())) {
            // An unused name for a new command costs only memory, which has its own test.
            boolean isSafe = isNew && takenNames.add(command.client());
            if (!isSafe || Conventions.areEnforced()) {
                throw violation(
                        "Session.execute did not send all of a session's commands under one client name.", command);
            }
        } else if (isNew && command.number() <= previous.number()) {
            throw violation("A session's new command did not have a larger number than its previous one.", command);
        }
        previous = command;
        isNew = false;
    }

    private Violation violation(String statement, Command command) {
        return Violation.of("once", statement, statement + " It sent " + command + " after " + previous + ".")
                .about(previous.client(), command.client());
    }
}
