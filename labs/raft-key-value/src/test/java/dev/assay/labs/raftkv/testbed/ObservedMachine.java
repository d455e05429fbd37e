package dev.assay.labs.raftkv.testbed;

import dev.assay.kit.StateMachine;
import java.util.HashSet;
import java.util.Set;

/** The machine that a replica is given. It tells the monitors what it executes, and counts that across snapshots. */
final class ObservedMachine<C, A> implements StateMachine<C, A> {
    private record CountedState(int commands, Record state) {}

    private final ReplicaGroup<C, A> group;
    private final ServerContext server;
    private final StateMachine<C, A> machine;

    /** The command counts of the initial state, and of every snapshot that it has taken or restored. */
    private final Set<Integer> snapshotted = new HashSet<>(Set.of(0));

    private int commands;

    ObservedMachine(ReplicaGroup<C, A> group, ServerContext server, StateMachine<C, A> machine) {
        this.group = group;
        this.server = server;
        this.machine = machine;
    }

    /** How many commands have led to its state. */
    int commands() {
        return commands;
    }

    /** How many commands can have led to a replica's snapshot. Its own record may wrap any of the machine's. */
    Set<Integer> possibleCommandsIn(Record snapshot) {
        return snapshot instanceof CountedState counted ? Set.of(counted.commands()) : Set.copyOf(snapshotted);
    }

    @Override
    public A apply(C command) {
        server.requireAlive();
        ClientRequest<C, A> request = group.requests.withCommand(command);
        if (request == null) {
            throw server.failure("called apply() with something other than a client's command; pass it on unchanged.");
        }
        A answer = group.answerType.cast(server.copyOf(machine.apply(command)));
        server.perform(new ServerEffect.Executed(request.id, answer), () -> commands++);
        return answer;
    }

    @Override
    public Record snapshot() {
        server.requireAlive();
        snapshotted.add(commands);
        return new CountedState(commands, server.copyOf(machine.snapshot()));
    }

    @Override
    public void restore(Record snapshot) {
        server.requireAlive();
        if (!(snapshot instanceof CountedState counted)) {
            throw server.failure("called restore() with a record that the machine's snapshot() did not return.");
        }
        machine.restore(server.copyOf(counted.state()));
        commands = counted.commands();
        snapshotted.add(commands);
    }
}
