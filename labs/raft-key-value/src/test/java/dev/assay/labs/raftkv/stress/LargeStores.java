package dev.assay.labs.raftkv.stress;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.Versioned;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Get;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.Situation;
import dev.assay.labs.raftkv.testbed.Snapshots;
import dev.assay.simulator.Draw;
import dev.assay.simulator.Schedule;
import dev.assay.simulator.SituationLog;
import dev.assay.simulator.Violation;
import java.util.List;

/** Moves stores with many keys, long texts and high versions from machine to machine. */
final class LargeStores {
    private record Size(int keys, int textLength, int writesPerKey) {}

    private static final List<Size> SIZES = List.of(
            new Size(40, 300, 2),
            new Size(1_100, 0, 1),
            new Size(2, 70_000, 1),
            new Size(1, 0, 1_100),
            new Size(1, 0, 66_000));

    private LargeStores() {}

    static void run(RaftKeyValueSolution solution, Schedule schedule) {
        SituationLog.everyCase(
                SIZES,
                size -> schedule.trial().runCase(() -> {
                    String text = Draw.text(schedule.stream("text"), "aZ09 ,;:=|%\\\"\t\r\n\0é€", size.textLength());
                    StateMachine<KeyCommand, KeyAnswer> source = solution.keyValues();
                    StateMachine<KeyCommand, KeyAnswer> target = solution.keyValues();
                    for (int version = 0; version < size.writesPerKey(); version++) {
                        for (int key = 0; key < size.keys(); key++) {
                            source.apply(new Put(text + key, key + text, version));
                        }
                    }
                    target.restore(Snapshots.of(source));
                    Situation.LARGE_SNAPSHOT.reachedIf(size.keys() > 1_000);
                    for (int key = 0; key < size.keys(); key++) {
                        KeyAnswer expected = new KeyAnswer(new Versioned<>(size.writesPerKey(), key + text), false);
                        if (!expected.equals(target.apply(new Get(text + key)))) {
                            String statement =
                                    "A machine that was restored from a large store lacks a key's value or version.";
                            throw Violation.of(
                                            "store",
                                            statement,
                                            statement + " It is key number " + (key + 1) + " of "
                                                    + size.keys() + ", with version " + size.writesPerKey()
                                                    + " and a value of "
                                                    + (key + text).length() + " characters.")
                                    .withHint(
                                            "Keep every written key, in the machine and in its snapshot. Keys and values can"
                                                    + " have any length and any characters.");
                        }
                    }
                }));
    }
}
