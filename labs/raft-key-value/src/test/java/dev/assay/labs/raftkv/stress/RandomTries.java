package dev.assay.labs.raftkv.stress;

import dev.assay.kit.StateMachine;
import dev.assay.kit.port.KeyValues;
import dev.assay.labs.raftkv.KeyAnswer;
import dev.assay.labs.raftkv.KeyCommand;
import dev.assay.labs.raftkv.KeyCommand.Put;
import dev.assay.labs.raftkv.RaftKeyValueSolution;
import dev.assay.labs.raftkv.testbed.ClerkBench;
import dev.assay.labs.raftkv.testbed.StartingState;
import dev.assay.labs.raftkv.testbed.TryOutcome;
import dev.assay.simulator.Draw;
import dev.assay.simulator.RandomStream;
import dev.assay.simulator.Schedule;
import java.util.EnumSet;
import java.util.List;
import java.util.stream.IntStream;

/** Clerks read and write one key while their tries fail in random ways, the leader changes, and others write. */
final class RandomTries {
    private static final String KEY = "k";

    private final Schedule schedule;
    private final RandomStream random;
    private final StateMachine<KeyCommand, KeyAnswer> machine;
    private final ClerkBench bench;
    private final int size;
    /** The ways in which tries fail under this schedule; at least one. */
    private final List<TryOutcome> failures;

    private final int failurePermille;
    private int leader;
    /** For so many more tries no server leads. */
    private int outage;

    RandomTries(RaftKeyValueSolution solution, Schedule schedule) {
        this.schedule = schedule;
        random = schedule.stream("tries");
        size = 1 + random.nextInt(7);
        machine = solution.keyValues();
        bench = new ClerkBench(solution, machine, size, schedule).startingFrom(StartingState.draw(schedule));
        List<TryOutcome> all = Draw.shuffled(random, List.copyOf(EnumSet.complementOf(EnumSet.of(TryOutcome.DONE))));
        failures = all.subList(0, Draw.scaled(random, 1, all.size()));
        failurePermille = Draw.oneOf(random, 0, 200, 500);
    }

    void run() {
        bench.script(this::outcomeAt);
        for (int id : IntStream.rangeClosed(0, random.nextInt(2)).toArray()) {
            bench.client("c" + id, clerk -> {
                for (int number = 0; number < 10; number++) {
                    if (schedule.choose(5, "operation", id, number) > 0) {
                        operate(clerk, schedule.stream("operation", id, number));
                    }
                }
            });
        }
        bench.finish();
    }

    private void operate(KeyValues clerk, RandomStream choices) {
        if (choices.chance(400)) {
            leader = choices.nextInt(size);
            outage = choices.chance(100) ? Draw.scaled(choices, 1, 120 * size) : 0;
        }
        if (choices.chance(300)) {
            clerk.get(KEY);
        } else {
            long version = Math.max(0, version() + Draw.oneOf(choices, -1, 0, 0, 0, 1));
            clerk.put(KEY, Draw.oneOf(choices, "red", "blue", ""), version);
        }
    }

    private TryOutcome outcomeAt(int server) {
        if (random.chance(100)) {
            machine.apply(new Put(KEY, Draw.oneOf(random, "red", "blue", ""), version()));
        }
        outage = Math.max(0, outage - 1);
        boolean fails = outage > 0 || server != leader || random.chance(failurePermille);
        return fails ? Draw.from(random, failures) : TryOutcome.DONE;
    }

    private long version() {
        return machine.apply(new KeyCommand.Get(KEY)).current().version();
    }
}
