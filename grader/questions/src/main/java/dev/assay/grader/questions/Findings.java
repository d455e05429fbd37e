package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantResult;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * What each of some changes to a submission breaks, and what it is proven not to break. Only tests count that the
 * submission itself passes.
 */
final class Findings {
    /** A change that fails more tests than these breaks the program as a whole. */
    static final int FEW_TESTS = 4;

    private final Set<String> sound;
    private final ConsequenceReader reader;
    private final Map<Mutant, MutantResult> results = new LinkedHashMap<>();
    private final Map<Mutant, List<Consequence>> broken = new LinkedHashMap<>();
    /** By the id of a consequence the tests that have ever said it. */
    private final Map<String, Set<String>> saidBy = new TreeMap<>();
    private final Map<String, Integer> frequencies = new TreeMap<>();
    private final Set<String> excluded = new HashSet<>();

    /**
     * @param sound ids of the tests that the submission passes
     * @param reader turns failures into sentences
     */
    Findings(Set<String> sound, ConsequenceReader reader) {
        this.sound = Set.copyOf(sound);
        this.reader = reader;
    }

    /** Takes note of an outcome of the submission itself: what goes wrong without a change is no answer about one. */
    void exclude(Outcome own) {
        reader.read(own).ifPresent(one -> excluded.add(one.id()));
    }

    /** Takes note of a change that compiles, in place of what was known of it from fewer tests. */
    void add(MutantResult result) {
        Map<String, Consequence> all = new LinkedHashMap<>();
        for (Outcome failure : result.failures()) {
            if (sound.contains(failure.testId())) {
                reader.read(failure).filter(one -> !excluded.contains(one.id())).ifPresent(one -> {
                    saidBy.computeIfAbsent(one.id(), unused -> new HashSet<>()).add(one.testId());
                    all.putIfAbsent(one.id(), one);
                });
            }
        }
        all.keySet().forEach(id -> frequencies.merge(id, 1, Integer::sum));
        broken.getOrDefault(result.mutant(), List.of()).forEach(one -> frequencies.merge(one.id(), -1, Integer::sum));
        results.put(result.mutant(), result);
        broken.put(result.mutant(), List.copyOf(all.values()));
    }

    /** All changes, in the order in which they were added. */
    List<MutantResult> changes() {
        return List.copyOf(results.values());
    }

    /** What a change breaks; one consequence for all sentences that differ only in values. */
    List<Consequence> of(MutantResult change) {
        return broken.get(change.mutant());
    }

    /**
     * What one would expect of a change. If it fails many tests, most of them fail for a reason that they are not
     * about; then it is only the sentence of the first, which is the quickest and plainest.
     */
    List<Consequence> typical(MutantResult change) {
        return failures(change) <= FEW_TESTS
                ? of(change)
                : of(change).stream().filter(one -> !one.isTitle()).limit(1).toList();
    }

    /** Whether none of the tests that a change has met can tell it from the submission. */
    boolean isUnnoticed(MutantResult change) {
        return failed(change).isEmpty();
    }

    /** How many of the changes break it. */
    int frequency(Consequence consequence) {
        return frequencies.getOrDefault(consequence.id(), 0);
    }

    /** How many of the sound tests a change fails. */
    int failures(MutantResult change) {
        return failed(change).size();
    }

    /** Whether a change is proven not to break it: it passes every test that has ever said so of any change. */
    boolean isRefuted(Consequence consequence, MutantResult by) {
        return by.tests(Outcome.Status.PASSED).containsAll(saidBy.getOrDefault(consequence.id(), Set.of()));
    }

    /**
     * Whether the consequence's own test is proven not to say it of a change, and no other test has: the change passes
     * that test, or breaks another rule there. A title is said by every failure of its test.
     */
    boolean isRefutedByItsTest(Consequence consequence, MutantResult by) {
        boolean breaksOtherRule = !consequence.isTitle()
                && by.tests(Outcome.Status.FAILED).contains(consequence.testId())
                && !breaks(by, consequence.rule());
        return !shows(by, consequence)
                && (breaksOtherRule || by.tests(Outcome.Status.PASSED).contains(consequence.testId()));
    }

    /** The title of the test that says it. */
    String testTitle(Consequence consequence) {
        return reader.testTitle(consequence.testId());
    }

    /** Whether a change breaks a rule, in whatever words. */
    boolean breaks(MutantResult change, String rule) {
        return change.failures().stream().anyMatch(one -> sound.contains(one.testId()) && one.rule().equals(rule));
    }

    /** Whether a change breaks it. */
    boolean shows(MutantResult change, Consequence consequence) {
        return of(change).stream().anyMatch(one -> one.id().equals(consequence.id()));
    }

    private Set<String> failed(MutantResult change) {
        Set<String> failed = new HashSet<>();
        change.failures().stream().map(Outcome::testId).filter(sound::contains).forEach(failed::add);
        return failed;
    }

    /** Every consequence once, as the first change has shown it. */
    List<Consequence> consequences() {
        Map<String, Consequence> all = new LinkedHashMap<>();
        broken.values().forEach(list -> list.forEach(one -> all.putIfAbsent(one.id(), one)));
        return new ArrayList<>(all.values());
    }

    /** A change that breaks it, in this file if there is one: where a wrong answer comes from. */
    Mutant example(Consequence consequence, String file) {
        return changes().stream()
                .filter(change -> shows(change, consequence))
                .map(MutantResult::mutant)
                .min(Comparator.comparing(change -> !change.file().equals(file)))
                .orElseThrow();
    }
}
