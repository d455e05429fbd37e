package dev.assay.labs.raftkv.open;

import dev.assay.exam.Conventions;
import dev.assay.kit.StateMachine;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.ReplicaGroup;
import dev.assay.simulator.Schedule;
import java.util.Optional;

/** A machine to test replicas with: it adds numbers, and answers with the total so far. */
public final class RunningTotal implements StateMachine<RunningTotal.Plus, Long> {
    /** Its only command. */
    public record Plus(long amount) {}

    private record Total(long value) {}

    private long total;

    /** Three servers with the solution's replicas and this machine, none booted yet. */
    public static ReplicaGroup<Plus, Long> group(RaftKeyValueSolution solution, Schedule schedule) {
        return new ReplicaGroup<>(solution, RunningTotal::new, Long.class, 3, schedule);
    }

    /**
     * Has a leader execute so many commands, one after the other.
     * More than 30 are meant to lead to a snapshot, so a graded test adds commands for a replica that takes it late.
     */
    public static void execute(ReplicaGroup<Plus, Long> group, int leader, int commands) {
        Optional<Record> before = group.snapshot(leader);
        int limit = commands > 30 && !Conventions.areEnforced() ? 3 * commands : commands;
        for (int amount = 1; amount <= limit; amount++) {
            if (amount > commands && !group.snapshot(leader).equals(before)) {
                return;
            }
            group.execute(leader, new Plus(amount));
        }
    }

    /** The server of three that is neither of these two. */
    public static int third(int one, int other) {
        return 3 - one - other;
    }

    @Override
    public Long apply(Plus command) {
        total += command.amount();
        return total;
    }

    @Override
    public Record snapshot() {
        return new Total(total);
    }

    @Override
    public void restore(Record snapshot) {
        total = ((Total) snapshot).value();
    }
}
