package dev.assay.labs.hashing.testbed;

import dev.assay.exam.Conventions;
import dev.assay.exam.Require;
import dev.assay.labs.hashing.Hasher;
import dev.assay.simulator.fuel.Fuel;

/** Counts how often a hasher is asked. */
public final class Counting implements Hasher {
    private final Hasher inner;
    private long calls;
    private long firstExcessCall = -1;
    private String excessPlace = "";

    /** Passes every call on to another hasher. */
    public Counting(Hasher inner) {
        this.inner = inner;
    }

    @Override
    public long hash(String text) {
        if (++calls == firstExcessCall) {
            excessPlace = Fuel.hereInSubmission();
        }
        return inner.hash(text);
    }

    /** How many calls this work makes. */
    public long callsOf(Runnable work) {
        long before = calls;
        work.run();
        return calls - before;
    }

    /** Requires that this work makes at most {@code max} calls, which is a convention. */
    public void requireCalls(int max, Runnable work, String statement) {
        firstExcessCall = calls + max + 1;
        excessPlace = "";
        long made = callsOf(work);
        firstExcessCall = -1;
        Require.that("hashes", !Conventions.exceeds(made, max, 4L * max), statement,
                statement + " The test counted " + made + " hashes, and expected at most " + max + "."
                        + (excessPlace.isEmpty() ? "" : " The first one over the limit came from " + excessPlace + "."));
    }
}
