package dev.assay.labs.raftkv.hidden;

import dev.assay.exam.Check;
import dev.assay.exam.Expect;
import dev.assay.exam.Footprint;
import dev.assay.exam.Part;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.simulator.PlainValues;
import dev.assay.simulator.Violation;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The key/value machine by itself. */
@Part(id = "B", title = "The state machine")
final class MachineAnswers {
    /** Texts that a careless encoding or comparison confuses; "Aa" and "BB" have one hash code. */
    private static final List<String> TEXTS = List.of("k", "K", "k ", "", "a=b,c;d:e|f\ng", "Aa", "BB");

    private static void expect(
            StateMachine<KeyCommand, KeyAnswer> store, KeyCommand command, long version, String value, boolean wrote) {
        Expect.equal("store", "The machine's answer to " + command,
                new KeyAnswer(new Versioned<>(version, value), wrote), store.apply(command));
    }

    private static Record snapshotOf(StateMachine<KeyCommand, KeyAnswer> machine) {
        Record snapshot = machine.snapshot();
        Expect.that("API", snapshot != null, "The machine's snapshot is null.");
        return PlainValues.copy(snapshot, "the network");
    }

    @Test
    @Check(id = "B1", title = "Reads, writes and refusals", points = 3,
            hint = "A write needs exactly the key's version. Every answer has the version and value after the command.")
    void table(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> machine = solution.keyValues();
        for (String key : TEXTS) {
            expect(machine, new Get(key), 0, "", false);
            expect(machine, new Put(key, "early", 1), 0, "", false);
            expect(machine, new Put(key, "one", 0), 1, "one", true);
            expect(machine, new Put(key, "one", 0), 1, "one", false);
            expect(machine, new Put(key, "early", 2), 1, "one", false);
            expect(machine, new Put(key, "one", 1), 2, "one", true);
            expect(machine, new Put(key, "late", 1), 2, "one", false);
            expect(machine, new Put(key, "", 2), 3, "", true);
            expect(machine, new Get(key), 3, "", false);
        }
        for (int version = 0; version < 200; version++) {
            expect(machine, new Put("busy", "v" + version, version), version + 1, "v" + version, true);
        }
    }

    @Test
    @Check(id = "B2", title = "A snapshot replaces the whole state", points = 3,
            hint = "Values and versions move, whatever their texts are. Nothing of the earlier state is left.")
    void moves(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> source = solution.keyValues();
        StateMachine<KeyCommand, KeyAnswer> target = solution.keyValues();
        Record empty = snapshotOf(source);
        for (String text : TEXTS) {
            source.apply(new Put(text, "first", 0));
            source.apply(new Put(text, text, 1));
            snapshotOf(source);
        }
        target.apply(new Put("other", "gone", 0));
        for (int version = 0; version < 3; version++) {
            target.apply(new Put("k", "gone", version));
        }
        snapshotOf(target);
        target.restore(snapshotOf(source));
        StateMachine<KeyCommand, KeyAnswer> third = solution.keyValues();
        third.restore(snapshotOf(target));
        for (StateMachine<KeyCommand, KeyAnswer> machine : List.of(source, target, third)) {
            expect(machine, new Get("other"), 0, "", false);
            for (String text : TEXTS) {
                expect(machine, new Get(text), 2, text, false);
                expect(machine, new Put(text, "next", 2), 3, "next", true);
            }
        }
        target.restore(empty);
        expect(target, new Get("k"), 0, "", false);
    }

    @Test
    @Check(id = "B3", title = "Machine and snapshot do not grow with the number of commands", points = 2,
            hint = "Keep a value and a version for each key that was written. Reads and refusals leave nothing.")
    void size(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> machine = solution.keyValues();
        long before = slots(machine);
        int rounds = 1_000;
        for (int version = 0; version < rounds; version++) {
            expect(machine, new Put("k", "v" + version, version), version + 1, "v" + version, true);
            machine.apply(new Get("r" + version));
            machine.apply(new Put("w" + version, "refused", 7));
        }
        long growth = slots(machine) - before;
        if (growth >= rounds) {
            throw new Violation("size", "With one key written, the machine and its snapshot have grown by " + growth
                    + " fields and elements.");
        }
    }

    private static long slots(StateMachine<KeyCommand, KeyAnswer> machine) {
        return Footprint.slots(machine).orElse(0) + Footprint.slots(snapshotOf(machine)).orElse(0);
    }
}
