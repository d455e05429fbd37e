package dev.assay.labs.raftkv.stress;

import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.Snapshots;
import dev.assay.simulator.Draw;
import dev.assay.simulator.PlainValues;
import dev.assay.simulator.RandomStream;
import java.util.ArrayList;
import java.util.List;

/** Gives key/value machines random commands, and moves their states around in snapshots. */
final class RandomCommands {
    private static final List<String> TEXTS = List.of("x", "X", " x", "", "0", "1:x,y=z;|\n", "Ea", "FB", "\u00e9\\");

    /** A machine or a snapshot, with the writes that have led to its state. */
    private record Traced<T>(T subject, List<Put> writes) {}

    private final List<Traced<StateMachine<KeyCommand, KeyAnswer>>> machines = new ArrayList<>();
    private final List<Traced<Record>> snapshots = new ArrayList<>();
    private final RandomStream random;
    private final List<String> keys;

    RandomCommands(RaftKeyValueSolution solution, RandomStream random) {
        this(solution, random, Draw.shuffled(random, TEXTS).subList(0, Draw.scaled(random, 1, TEXTS.size())));
    }

    RandomCommands(RaftKeyValueSolution solution, RandomStream random, List<String> keys) {
        this.random = random;
        this.keys = keys;
        machines.add(new Traced<>(solution.keyValues(), new ArrayList<>()));
        machines.add(new Traced<>(solution.keyValues(), new ArrayList<>()));
    }

    void run() {
        run(Draw.oneOf(random, 0, 50, 300), Draw.scaled(random, 10, 1_200));
    }

    void run(int snapshotPermille, int steps) {
        for (int step = 0; step < steps; step++) {
            Traced<StateMachine<KeyCommand, KeyAnswer>> machine = Draw.from(random, machines);
            if (!random.chance(snapshotPermille)) {
                execute(machine.subject(), machine.writes());
            } else if (snapshots.isEmpty() || random.chance(500)) {
                snapshots.add(new Traced<>(Snapshots.of(machine.subject()), List.copyOf(machine.writes())));
            } else {
                Traced<Record> snapshot = Draw.from(random, snapshots);
                machine.subject().restore(PlainValues.copy(snapshot.subject(), "the network"));
                machine.writes().clear();
                machine.writes().addAll(snapshot.writes());
            }
        }
    }

    private void execute(StateMachine<KeyCommand, KeyAnswer> machine, List<Put> writes) {
        String key = Draw.from(random, keys);
        Versioned<String> current = writes.reversed().stream()
                .filter(put -> put.key().equals(key))
                .findFirst()
                .map(put -> new Versioned<>(put.version() + 1, put.value()))
                .orElse(new Versioned<>(0, ""));
        long offset = random.chance(700) ? 0 : Draw.oneOf(random, -2L, -1L, 1L, 1L << 32);
        KeyCommand command =
                random.chance(300) ? new Get(key) : new Put(key, Draw.from(random, TEXTS), current.version() + offset);
        KeyAnswer expected = new KeyAnswer(current, false);
        if (command instanceof Put put && offset == 0) {
            writes.add(put);
            expected = new KeyAnswer(new Versioned<>(put.version() + 1, put.value()), true);
        }
        KeyAnswer answer = machine.apply(command);
        if (!expected.equals(answer)) {
            String when = snapshots.isEmpty() ? "" : ", after snapshots were taken or restored,";
            String what = "The answer to " + command + " on a key with " + current + when;
            Require.matches(
                    "store",
                    "The state machine's apply() did not return the key's version and value after the command, and"
                            + " whether the command wrote.",
                    what,
                    expected,
                    answer);
        }
    }
}
