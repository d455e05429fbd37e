package dev.assay.grader.questions;

import dev.assay.grader.coverage.Coverage;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The tests that questions are about: those that the submission passes with little fuel. They play one small case each,
 * which a person can follow, and take a small part of the time of all tests. The limit is in fuel and never in time,
 * so that a sheet is the same on every machine.
 */
final class ShortTests {
    /** What a short test may spend at first; some 20 ms in a lab of services. */
    private static final long FIRST_LIMIT = 600_000;
    private static final int LIMIT_FACTOR = 8;
    /** A changed program that needs so many times the fuel of the submission is taken to be in an endless loop. */
    private static final int LOOP_FACTOR = 10;
    private static final long LEAST_FUEL = 100_000;

    /** @param own how the submission does in it */
    record ShortTest(LabManifest.Test test, Outcome own, Coverage coverage) {
        String id() {
            return test.id();
        }

        /** What a changed program may spend in it. */
        long fuel() {
            return LEAST_FUEL + LOOP_FACTOR * own.fuelSpent();
        }
    }

    private final LabManifest lab;
    private final ProgramRuns runs;
    private final int atOnce;
    private final List<ShortTest> passed = new ArrayList<>();
    private final Set<String> failed = new HashSet<>();
    private final Map<List<String>, BitSet> lines = new HashMap<>();
    private List<LabManifest.Test> left;
    private long limit;

    /** Finds them; raises the limit until there is one, if the submission passes any test. */
    ShortTests(LabManifest lab, ProgramRuns runs, int atOnce) {
        this.lab = lab;
        this.runs = runs;
        this.atOnce = atOnce;
        this.left = lab.tests();
        widen();
    }

    /** Raises the limit until more tests are short. False if the submission passes no more. */
    boolean widen() {
        int before = passed.size();
        while (passed.size() == before && !left.isEmpty() && limit < lab.fuelPerTest()) {
            limit = limit == 0 ? FIRST_LIMIT : limit * LIMIT_FACTOR;
            measure();
        }
        return passed.size() > before;
    }

    private void measure() {
        Coverage coverage = runs.coverage(left, limit, atOnce);
        List<LabManifest.Test> ended = left.stream().filter(test -> coverage.failure(test.id()).isEmpty()).toList();
        Stream<Outcome> others = left.stream().flatMap(test -> coverage.failure(test.id()).stream());
        List<LabManifest.Test> outOfFuel = new ArrayList<>();
        for (Outcome own : Stream.concat(runs.own(ended, limit, coverage).stream(), others).toList()) {
            LabManifest.Test test = lab.test(own.testId()).orElseThrow();
            switch (own.status()) {
                case PASSED -> passed.add(new ShortTest(test, own, coverage));
                case FAILED -> failed.add(test.id());
                case SPENT, SKIPPED -> outOfFuel.add(test);
            }
        }
        passed.sort(Comparator.comparingLong(one -> one.own().fuelSpent()));
        left = outOfFuel;
    }

    /** Whether the submission has failed a test before the limit was reached. */
    boolean hasFailed(String testId) {
        return failed.contains(testId);
    }

    /** All of them, the least fuel first. */
    List<ShortTest> all() {
        return List.copyOf(passed);
    }

    Set<String> ids() {
        return passed.stream().map(ShortTest::id).collect(Collectors.toSet());
    }

    /** @throws java.util.NoSuchElementException if it is none of them */
    ShortTest get(String id) {
        return passed.stream().filter(one -> one.id().equals(id)).findFirst().orElseThrow();
    }

    /** Ids of those that run code in which these admitted classes differ from the submission's. */
    Set<String> reaching(SortedMap<String, byte[]> changed) {
        Map<Coverage, Predicate<String>> affected = new HashMap<>();
        return passed.stream()
                .filter(one -> affected.computeIfAbsent(one.coverage(), it -> it.affectedBy(changed)).test(one.id()))
                .map(ShortTest::id)
                .collect(Collectors.toSet());
    }

    /** Whether one of these is a public test, whose sentences can be quoted whole. */
    boolean hasPublic(Set<String> ids) {
        return passed.stream().anyMatch(one -> ids.contains(one.id()) && !one.test().isHidden());
    }

    /** Ids of those that run a line of a change, as far as that can be told before it is compiled. */
    Set<String> running(Mutant change) {
        return passed.stream()
                .filter(one -> !lines(one, change).get(change.line(), CodeExcerpt.lastLine(change) + 1).isEmpty())
                .map(ShortTest::id)
                .collect(Collectors.toSet());
    }

    private BitSet lines(ShortTest one, Mutant change) {
        String file = ChangeWords.fileName(change);
        return lines.computeIfAbsent(
                List.of(one.id(), file), _ -> one.coverage().lines(one.id(), file).orElseGet(BitSet::new));
    }
}
