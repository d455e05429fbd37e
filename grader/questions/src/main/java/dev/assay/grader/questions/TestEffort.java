package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import java.util.List;
import java.util.Set;

/**
 * Decides which of the tests that reach a change are run. They are offered quickest first. Effort is counted in fuel
 * and never in time, so that a sheet is the same on every machine.
 */
@FunctionalInterface
interface TestEffort {
    /** A first look runs so many tests whatever they cost. */
    int LEAST_TESTS = 2;
    /** What a first look may spend; some 0.2 s in a lab of services. */
    long FIRST_LOOK_FUEL = 3_000_000;
    /** Loading a program for a test takes about as long as so much fuel. */
    long FUEL_OF_START = 150_000;

    /**
     * Whether a test is run.
     *
     * @param next how the unchanged submission does in it
     * @param done how the change has done in those that were run before it
     */
    boolean runs(Outcome next, List<Outcome> done);

    /** Enough to learn what most changes break. It ends at an endless loop, and when a change fails test after test. */
    static TestEffort firstLook() {
        return (next, done) -> done.stream().noneMatch(one -> one.status() == Outcome.Status.SPENT)
                && done.stream().filter(one -> !one.hasPassed()).count() <= Findings.FEW_TESTS
                && (done.size() < LEAST_TESTS
                        || next.fuelSpent() + done.stream().mapToLong(one -> FUEL_OF_START + one.fuelSpent()).sum()
                                <= FIRST_LOOK_FUEL);
    }

    /** Every test with one of these ids. */
    static TestEffort all(Set<String> ids) {
        return (next, _) -> ids.contains(next.testId());
    }

    /** Every test, until one fails. */
    static TestEffort untilFailure() {
        return (_, done) -> done.stream().allMatch(Outcome::hasPassed);
    }
}
