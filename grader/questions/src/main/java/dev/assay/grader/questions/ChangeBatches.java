package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which changes of a submission are examined, and in which order. A batch is of one file, so that wrong answers
 * can come from nearby. Its changes are in lines that different tests run, so that each test tells some from the
 * others. Files with many such lines and much logic tend to come first, files of formulas last.
 */
final class ChangeBatches {
    private static final int SIZE = 8;
    private static final int LATE_TURN = 3;
    private static final int MOST_CHANGED_LINES = 4;
    private static final Set<String> TRUTH_VALUES = Set.of("true", "false");
    /** Chance multiplies the weight of a batch by 1 to 3, in so many steps for each. */
    private static final int STEPS = 100;

    /** @param tests ids of the short tests that run its lines */
    private record Change(Mutant mutant, Set<String> tests, boolean isDull) {}

    /**
     * @param weight how promising it is, from 0
     * @param opensFile whether it is the first of a file with logic that short tests run
     */
    record Batch(List<Mutant> changes, long weight, boolean opensFile) {}

    private ChangeBatches() {}

    /**
     * The changes that are worth a question, in batches, the most promising one first.
     *
     * @param running ids of the short tests that run the lines of a change
     * @param isDull whether a change is to be taken only where a file has few others
     */
    static List<Batch> of(
            List<Mutant> all, Function<Mutant, Set<String>> running, Predicate<Mutant> isDull, Draw draw) {
        Map<Boolean, List<Change>> isRun = all.stream()
                .filter(ChangeBatches::isWorthAsking)
                .map(mutant -> new Change(mutant, running.apply(mutant), isDull.test(mutant)))
                .collect(Collectors.partitioningBy(change -> !change.tests().isEmpty()));
        Map<String, Long> logic = all.stream()
                .filter(mutant -> mutant.kind() == Mutant.Kind.STATEMENT_LEFT_OUT && !isDull.test(mutant))
                .collect(Collectors.groupingBy(Mutant::file, Collectors.counting()));
        // Only longer tests can notice those that are not run.
        return Stream.concat(batches(isRun.get(true), logic, draw), batches(isRun.get(false), logic, draw)).toList();
    }

    /** @param logic for each file how many statements with an effect it has */
    private static Stream<Batch> batches(List<Change> all, Map<String, Long> logic, Draw draw) {
        List<Batch> batches = new ArrayList<>();
        all.stream()
                .collect(Collectors.groupingBy(change -> change.mutant().file(), TreeMap::new, Collectors.toList()))
                .forEach((file, changes) -> {
                    List<Change> ordered = spread(changes, draw);
                    long chance = STEPS + draw.below(2 * STEPS, file);
                    for (int from = 0; from < ordered.size(); from += SIZE) {
                        List<Change> rest = ordered.subList(from, ordered.size());
                        long weight = chance * logic.getOrDefault(file, 0L) * Math.min(variety(rest), SIZE)
                                / (1 + 2 * from / SIZE);
                        boolean opensFile = from == 0 && weight > 0 && !rest.getFirst().tests().isEmpty();
                        batches.add(new Batch(rest.stream().limit(SIZE).map(Change::mutant).toList(), weight,
                                opensFile));
                    }
                });
        return batches.stream().sorted(Comparator.comparingLong(Batch::weight).reversed());
    }

    /**
     * One change of each line before the second of any; among those, one for each set of tests before the second. Dull
     * ones wait, and so do all swaps but one: most change nothing.
     */
    private static List<Change> spread(List<Change> changes, Draw draw) {
        record Placed(Change change, int ofLine, int ofTests) {}
        Map<Integer, Integer> lines = new HashMap<>();
        Map<List<?>, Integer> tests = new HashMap<>();
        List<Placed> placed = new ArrayList<>();
        boolean hasSwap = false;
        for (Change change : draw.shuffled(changes, one -> one.mutant().toString())) {
            boolean isSwap = change.mutant().kind() == Mutant.Kind.NEIGHBOURS_SWAPPED;
            int ofLine = (isSwap && hasSwap) || change.isDull()
                    ? LATE_TURN
                    : lines.merge(change.mutant().line(), 1, Integer::sum);
            placed.add(new Placed(change, ofLine, tests.merge(List.of(ofLine, change.tests()), 1, Integer::sum)));
            hasSwap |= isSwap;
        }
        return placed.stream()
                .sorted(Comparator.comparingInt(Placed::ofLine).thenComparingInt(Placed::ofTests))
                .map(Placed::change)
                .toList();
    }

    /** How many different sets of tests run some changes. */
    private static long variety(List<Change> changes) {
        return changes.stream().map(Change::tests).distinct().count();
    }

    /**
     * A large number is a bound of the contract, not of the code; that a method is of no use if it returns nothing is
     * known to everybody; and nobody reads twenty lines in a minute.
     */
    private static boolean isWorthAsking(Mutant change) {
        return change.before().lines().count() <= MOST_CHANGED_LINES && switch (change.kind()) {
            case NUMBER -> change.before().chars().filter(Character::isDigit).count() == 1;
            case RETURN_VALUE -> TRUTH_VALUES.contains(change.after());
            default -> true;
        };
    }
}
