package dev.assay.exam.child.limits;

import dev.assay.exam.Verdict;
import dev.assay.simulator.fuel.Exhausted;

/**
 * What the tests of one examination may spend together, and how much of that the next one gets. Each has a share of its
 * own, a seventh of what a test may spend at most, about as much as honest solutions need for their dearest one; what
 * tests leave of it, and what four tests may spend at most, is there for all. A test gets its share and half of what is
 * there. So one that spends everything leaves enough to all others, and however many do, the examination ends, after a
 * number of steps that no clock decides.
 */
public final class FuelBudget {
    private static final int SHARES_A_TEST = 7;
    private static final int SPARE_TESTS = 4;

    private final long most;
    private final long share;
    private long spare;

    /** @param most how much one test may spend at most, at least 1 */
    public FuelBudget(long most) {
        this.most = most;
        share = Math.max(1, most / SHARES_A_TEST);
        spare = SPARE_TESTS * Math.min(most, Long.MAX_VALUE / (2 * SPARE_TESTS));
    }

    /** How much the next test may spend, at least 1. */
    public long next() {
        return Math.min(most, share + spare / 2);
    }

    /** Adds the reason to the verdict on a test that used up a budget which earlier tests had reduced. */
    public Verdict explain(Verdict verdict, long budget) {
        boolean isReduced = verdict.kind() == Verdict.Kind.SPENT
                && verdict.rule().equals(Exhausted.Kind.FUEL.name())
                && budget < most;
        return isReduced
                ? verdict.saying(verdict.message() + "\nThis test had a smaller budget than usual, because earlier tests"
                        + " used up most of the budget that all tests share.")
                : verdict;
    }

    /** A test has spent this much, or has not been run and spent nothing. */
    public void spent(long fuel) {
        spare = Math.max(0, Math.min(spare + share - fuel, Long.MAX_VALUE / 4));
    }
}
