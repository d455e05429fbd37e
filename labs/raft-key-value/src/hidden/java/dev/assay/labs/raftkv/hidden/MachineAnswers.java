package dev.assay.labs.raftkv.hidden;

import dev.assay.exam.AlsoRuns;
import dev.assay.exam.Check;
import dev.assay.exam.Part;
import dev.assay.exam.Require;
import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.Costs;
import dev.assay.labs.raftkv.testbed.Snapshots;
import dev.assay.simulator.FixedText;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The key/value machine by itself. */
@Part(id = "B", title = "The state machine")
final class MachineAnswers {
    /** Texts that a careless encoding or comparison confuses; "Aa" and "BB" have one hash code. */
    private static final List<String> TEXTS = List.of("k", "K", "k ", "", "a=b,c;d:e|f\ng", "Aa", "BB");

    private static void expect(
            StateMachine<KeyCommand, KeyAnswer> store, KeyCommand command, long version, String value, boolean wrote) {
        String subject = command instanceof Get
                ? "The machine's answer to a read"
                : wrote
                        ? "The machine's answer to a write over the key's version"
                        : "The machine's answer to a write over another version than the key's";
        KeyAnswer expected = new KeyAnswer(new Versioned<>(version, value), wrote);
        Require.matches(
                "store",
                FixedText.of(
                        subject,
                        " must have the key's version and value after the command, and say whether it wrote. apply()"
                                + " returned something else."),
                "The machine's answer to " + command,
                expected,
                store.apply(command));
    }

    @Test
    @Check(
            id = "B1",
            title = "Reads, writes and refusals",
            points = 3,
            hint = "A Put writes exactly if it has the key's version, and then adds 1 to it, whatever the value is."
                    + " Every answer has the version and value after the command. A key that was never written has"
                    + " version 0 and an empty string.",
            hintFor = {"store"})
    void table(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> machine = solution.keyValues();
        for (String key : TEXTS) {
            expect(machine, new Get(key), 0, "", false);
            expect(machine, new Put(key, "early", 1), 0, "", false);
            expect(machine, new Put(key, "negative", -1), 0, "", false);
            expect(machine, new Put(key, "beyond int", 1L << 32), 0, "", false);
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
    @Check(
            id = "B2",
            title = "A snapshot replaces the whole state",
            points = 3,
            hint = "Check apply() first. Then check that a snapshot has the value and version of every written key,"
                    + " whatever the strings contain, and that restore() leaves nothing of the earlier state.",
            hintFor = {"store"})
    @AlsoRuns(stress = "KeyValueStress#largeStores", schedules = 1)
    void moves(RaftKeyValueSolution solution) {
        StateMachine<KeyCommand, KeyAnswer> source = solution.keyValues();
        StateMachine<KeyCommand, KeyAnswer> target = solution.keyValues();
        Record empty = Snapshots.of(source);
        for (String text : TEXTS) {
            source.apply(new Put(text, "first", 0));
            source.apply(new Put(text, text, 1));
            Snapshots.of(source);
        }
        source.apply(new Put("once", "first", 0));
        source.apply(new Put("once, empty", "", 0));
        target.apply(new Put("other", "gone", 0));
        for (int version = 0; version < 3; version++) {
            target.apply(new Put("k", "gone", version));
        }
        Snapshots.of(target);
        target.restore(Snapshots.of(source));
        StateMachine<KeyCommand, KeyAnswer> third = solution.keyValues();
        third.restore(Snapshots.of(target));
        for (StateMachine<KeyCommand, KeyAnswer> machine : List.of(source, target, third)) {
            expect(machine, new Get("other"), 0, "", false);
            expect(machine, new Get("once"), 1, "first", false);
            expect(machine, new Get("once, empty"), 1, "", false);
            for (String text : TEXTS) {
                expect(machine, new Get(text), 2, text, false);
                expect(machine, new Put(text, "next", 2), 3, "next", true);
            }
        }
        target.restore(empty);
        expect(target, new Get("k"), 0, "", false);
    }

    @Test
    @Check(
            id = "B3",
            title = "Machine and snapshot do not grow with the number of commands",
            points = 2,
            hint = "Keep a value and a version for each key that was written. Reads and refused writes must store"
                    + " nothing.",
            hintFor = {"size"})
    @AlsoRuns(stress = "KeyValueStress#machine", schedules = 15)
    void size(RaftKeyValueSolution solution) {
        Costs.requireBoundedMemory(solution.keyValues());
    }
}
