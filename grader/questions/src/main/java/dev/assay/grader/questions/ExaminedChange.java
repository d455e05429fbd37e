package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.mutate.Mutant;
import java.util.List;
import java.util.Set;

/**
 * How a change of a submission does in the short tests.
 *
 * @param outcomes of the tests that run the changed code, the least fuel first; some lack if it fails one after another
 * @param unreached ids of the tests that never run the changed code, and so pass
 * @param isComplete whether every short test is among these or those
 */
record ExaminedChange(Mutant mutant, List<Outcome> outcomes, Set<String> unreached, boolean isComplete) {
    /** A change that fails more tests than these breaks the program as a whole. */
    static final int FEW_TESTS = 4;

    /** Copies the collections. */
    ExaminedChange {
        outcomes = List.copyOf(outcomes);
        unreached = Set.copyOf(unreached);
    }

    /** Failures, and tests in which it runs out of fuel. */
    List<Outcome> failures() {
        return outcomes.stream().filter(one -> !one.hasPassed()).toList();
    }

    /** Whether it is proven to pass a test. */
    boolean passes(String testId) {
        return unreached.contains(testId)
                || outcomes.stream().anyMatch(one -> one.testId().equals(testId) && one.hasPassed());
    }

    /** Whether a test runs the changed code. */
    boolean isReachedBy(String testId) {
        return !unreached.contains(testId);
    }

    boolean isOfSameFile(ExaminedChange other) {
        return mutant.file().equals(other.mutant.file());
    }

    /** Whether it breaks a rule, in whatever words. */
    boolean breaks(String rule) {
        return failures().stream().anyMatch(one -> one.rule().equals(rule));
    }

    /** Whether there is a test that both fail. */
    boolean failsWith(ExaminedChange other) {
        return failures().stream()
                .anyMatch(one -> other.failures().stream().anyMatch(too -> too.testId().equals(one.testId())));
    }

    /** Whether it fails so many tests that most of them fail for a reason that they are not about. */
    boolean breaksMuch() {
        return failures().size() > FEW_TESTS;
    }

    /** Whether it is known to fail no short test. */
    boolean isUnnoticed() {
        return isComplete && failures().isEmpty();
    }

    /** For the key: the whole sentence of a test that it fails, and which test and rule that is. */
    String report(String testId) {
        Outcome failure = failures().stream().filter(one -> one.testId().equals(testId)).findFirst().orElseThrow();
        int failures = failures().size();
        return "%s (%s, rule %s%s)".formatted(
                failure.message().strip(), testId, failure.rule(),
                failures > 1 ? "; at least %d tests fail".formatted(failures) : "");
    }

    /** From 0 to 4. A line that many tests miss is known to whoever wrote it; a bound that one test knows is not. */
    int difficulty() {
        int kind = switch (mutant.kind()) {
            case STATEMENT_LEFT_OUT -> 0;
            case CONDITION_NEGATED, CONDITION_ALWAYS_TRUE, RETURN_VALUE -> 1;
            case HALF_OF_CONDITION, NUMBER -> 2;
            case BOUND, NEIGHBOURS_SWAPPED -> 3;
        };
        return kind + (failures().size() == 1 ? 1 : 0);
    }
}
