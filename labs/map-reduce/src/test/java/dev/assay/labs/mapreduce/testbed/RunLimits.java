package dev.assay.labs.mapreduce.testbed;

import dev.assay.simulator.Violation;
import dev.assay.simulator.service.World;

/** What ends a run early: a broken rule, or more calls than any job here needs. */
final class RunLimits {
    /** Four workers that ask every 100 ms for five minutes make 12,000; a large job writes under 5,000 pairs. */
    private static final int MOST_CALLS = 20_000;

    private final World world;
    private int calls;

    RunLimits(World world) {
        this.world = world;
    }

    /** A violation to throw. The world throws it too, for on its way lies student code that may catch everything. */
    Violation broken(String rule, String statement) {
        return broken(rule, statement, statement);
    }

    /** The same for a statement whose details have values. */
    Violation broken(String rule, String statement, String details, String... subject) {
        Violation violation = Violation.of(rule, statement, details).about(subject);
        world.after(0, () -> {
            throw violation;
        });
        return violation;
    }

    /** One more call of the coordinator or the files. */
    void countCall() {
        if (++calls > MOST_CALLS) {
            String statement = "The workers made more than 20,000 calls. Look for a loop that never ends.";
            throw broken("ends", statement, statement + world.waiting());
        }
    }
}
