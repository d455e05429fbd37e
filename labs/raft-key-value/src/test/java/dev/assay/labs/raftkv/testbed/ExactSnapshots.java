package dev.assay.labs.raftkv.testbed;

import dev.assay.simulator.Violation;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** A snapshot has the state at exactly its index, whether or not any server ever restores it. */
final class ExactSnapshots {
    /** A saved snapshot, with the numbers of commands that can have led to the state in it. */
    private record Saved(long index, Set<Integer> commands) {}

    private final String server;
    private final ObservedMachine<?, ?> machine;
    private final Map<Long, Integer> commandsAfter = new HashMap<>();
    private final List<Saved> unchecked = new ArrayList<>();

    /** Watches one boot of a server. */
    ExactSnapshots(int server, ObservedMachine<?, ?> machine) {
        this.server = "S" + server;
        this.machine = machine;
    }

    void saved(long index, Record snapshot) {
        unchecked.add(new Saved(index, machine.possibleCommandsIn(snapshot)));
    }

    /** Called between the replica's handlers, because only then are all commands of its latest entry known. */
    void check(long index) {
        commandsAfter.put(index, machine.commands());
        for (Saved saved : unchecked) {
            // A student's own Raft may skip an index, for which there is nothing to compare.
            Integer expected = commandsAfter.get(saved.index());
            if (expected != null && !saved.commands().contains(expected)) {
                throw Violation.of(
                                "state",
                                "A replica passed compact() a snapshot that is not the state after exactly the entries up to its index.",
                                server + " called compact() with index " + saved.index()
                                        + ", where its machine had executed " + expected
                                        + " commands. The snapshot was taken after a different number of commands; the machine has now executed "
                                        + machine.commands() + ".")
                        .about(server);
            }
        }
        unchecked.clear();
    }
}
