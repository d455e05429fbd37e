package dev.assay.grader.questions;

import dev.assay.grader.examine.Outcome;
import dev.assay.grader.mutate.Mutant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** What each of some changes to a submission breaks in the short tests, and what it is proven not to break. */
final class Findings {
    private final ConsequenceReader reader;
    private final Map<Mutant, ExaminedChange> changes = new LinkedHashMap<>();
    /** For each test that a change fails, in their order. */
    private final Map<Mutant, List<Consequence>> broken = new LinkedHashMap<>();
    /** By the id of a consequence the tests that have ever said it. */
    private final Map<String, Set<String>> saidBy = new HashMap<>();
    private final Set<String> excluded = new HashSet<>();

    /** @param reader turns failures into sentences */
    Findings(ConsequenceReader reader) {
        this.reader = reader;
    }

    /** Takes note of a failure of the submission itself: what goes wrong without a change is no answer about one. */
    void exclude(Outcome own) {
        reader.read(own).ifPresent(one -> excluded.add(one.id()));
    }

    /** Takes note of a change, in place of what was known of it from fewer tests. */
    void add(ExaminedChange change) {
        List<Consequence> all = change.failures().stream()
                .flatMap(failure -> reader.read(failure).stream())
                .filter(one -> !excluded.contains(one.id()))
                .toList();
        all.forEach(one -> saidBy.computeIfAbsent(one.id(), _ -> new HashSet<>()).add(one.testId()));
        changes.put(change.mutant(), change);
        broken.put(change.mutant(), all);
    }

    /** All changes, in the order in which they were first added. */
    List<ExaminedChange> changes() {
        return List.copyOf(changes.values());
    }

    /** What is known of a change that has been added. */
    ExaminedChange get(Mutant change) {
        return changes.get(change);
    }

    /** What a change breaks, the shortest test's first. */
    List<Consequence> of(ExaminedChange change) {
        return broken.get(change.mutant());
    }

    /** What one would expect of a change: if it breaks much, only what the shortest and plainest test says. */
    List<Consequence> typical(ExaminedChange change) {
        return change.breaksMuch() ? of(change).stream().limit(1).toList() : of(change);
    }

    /** How many of the changes break it. */
    int frequency(Consequence consequence) {
        return (int) changes.values().stream().filter(change -> shows(change, consequence)).count();
    }

    /**
     * Whether a change is proven not to break it: it has met all short tests, breaks its rule in none, and passes each
     * one that has ever said so of any change.
     */
    boolean isRefuted(Consequence consequence, ExaminedChange by) {
        return by.isComplete()
                && !by.breaks(consequence.rule())
                && saidBy.get(consequence.id()).stream().allMatch(by::passes);
    }

    /** Whether a test fails with some change of this file. */
    boolean hasNoticed(String testId, String file) {
        return changes.values().stream()
                .filter(change -> change.mutant().file().equals(file))
                .anyMatch(change -> change.failures().stream().anyMatch(one -> one.testId().equals(testId)));
    }

    /** How failures and tests are told. */
    ConsequenceReader reader() {
        return reader;
    }

    /** Whether a change breaks it. */
    boolean shows(ExaminedChange change, Consequence consequence) {
        return of(change).stream().anyMatch(one -> one.id().equals(consequence.id()));
    }

    /** Every consequence once, as the first change has shown it. */
    List<Consequence> consequences() {
        Map<String, Consequence> all = new LinkedHashMap<>();
        broken.values().forEach(list -> list.forEach(one -> all.putIfAbsent(one.id(), one)));
        return new ArrayList<>(all.values());
    }
}
