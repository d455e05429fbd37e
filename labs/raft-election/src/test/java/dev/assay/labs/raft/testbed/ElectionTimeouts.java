package dev.assay.labs.raft.testbed;

import dev.assay.exam.Conventions;
import dev.assay.simulator.FixedText;
import dev.assay.simulator.Violation;
import java.util.TreeSet;
import java.util.function.IntFunction;

/** Measures a server's election timeouts, which must be random so that split votes end. */
public final class ElectionTimeouts {
    /** The longest legal election timeout, 1,000 ms, and room for the round trip of a pre-vote. */
    public static final long LATEST_CAMPAIGN_MILLIS = 1_200;

    private ElectionTimeouts() {}

    /**
     * Requires a hundred timeouts to differ as the contract says. With a range of 100 ms in steps of 10 ms, they span
     * less than 75 ms or take fewer than 9 values with a probability below 10<sup>-8</sup>.
     *
     * @param since a string constant: what happened last to a server
     * @param event makes that happen, for the rounds 1 to 100
     */
    public static void requireRandom(String since, IntFunction<Bench> event) {
        TreeSet<Long> timeouts = new TreeSet<>();
        for (int round = 1; round <= 100; round++) {
            Bench bench = event.apply(round);
            long began = bench.now();
            bench.awaitCampaign(since, LATEST_CAMPAIGN_MILLIS);
            timeouts.add(bench.now() - began);
        }
        if (timeouts.first() < 150 || Conventions.exceeds(timeouts.last(), 1_020, LATEST_CAMPAIGN_MILLIS)) {
            throw Violation.of(
                    "timeout",
                    FixedText.of("A server's election timeout after ", since, " was not between 150 and 1,000 ms."),
                    "S0 campaigned " + timeouts.first() + " to " + timeouts.last() + " ms after " + since
                            + "; a timeout must be between 150 and 1000 ms.");
        }
        if (timeouts.size() < 9 || timeouts.last() - timeouts.first() < 75) {
            throw Violation.of(
                            "timeout",
                            FixedText.of(
                                    "A server's election timeouts after ",
                                    since,
                                    " were too similar. Each must be drawn from a range of at least 100 ms, in steps of at most"
                                            + " 10 ms."),
                            "S0's 100 timeouts after " + since + " took " + timeouts.size()
                                    + " different values between "
                                    + timeouts.first() + " and " + timeouts.last()
                                    + " ms. Each must be drawn from a range of at least 100 ms, in steps of at most 10 ms.")
                    .withHint("Draw a new number of milliseconds from ctx.random() each time you arm the timer.");
        }
    }
}
