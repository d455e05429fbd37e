package dev.assay.grader.questions;

import dev.assay.grader.mutate.Mutant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * Decides which changes of a submission are examined, and in which order. A batch is of one file, so that wrong answers
 * can come from nearby. Files in which much is decided tend to come first, files of formulas and constants last.
 */
final class ChangeBatches {
    private static final int SIZE = 12;
    private static final int MOST_CHANGED_LINES = 4;
    private static final Set<String> TRUTH_VALUES = Set.of("true", "false");
    /** Chance multiplies the weight of a batch by 1 to 3, in so many steps for each. */
    private static final int STEPS = 100;

    private record Batch(List<Mutant> changes, long weight) {}

    private ChangeBatches() {}

    /** The changes that are worth a question, in batches, the most promising one first. */
    static List<List<Mutant>> of(List<Mutant> all, Draw draw) {
        List<Batch> batches = new ArrayList<>();
        all.stream()
                .filter(ChangeBatches::isWorthAsking)
                .collect(Collectors.groupingBy(Mutant::file, TreeMap::new, Collectors.toList()))
                .forEach((file, changes) -> {
                    List<Mutant> ordered = spread(changes, draw);
                    for (int from = 0; from < ordered.size(); from += SIZE) {
                        List<Mutant> rest = ordered.subList(from, ordered.size());
                        long chance = STEPS + draw.below(2 * STEPS, file);
                        batches.add(new Batch(
                                rest.subList(0, Math.min(SIZE, rest.size())),
                                chance * linesOfLogic(rest) / (1 + from / SIZE)));
                    }
                });
        return batches.stream().sorted(Comparator.comparingLong(Batch::weight).reversed()).map(Batch::changes).toList();
    }

    /** One change of each line before the second of any. All swaps but one wait a turn: most change nothing. */
    private static List<Mutant> spread(List<Mutant> changes, Draw draw) {
        List<Mutant> drawn = draw.shuffled(changes, Mutant::toString);
        Map<Integer, Integer> seen = new HashMap<>();
        Map<Mutant, Integer> turns = new HashMap<>();
        boolean hasSwap = false;
        for (Mutant change : drawn) {
            boolean isSwap = change.kind() == Mutant.Kind.NEIGHBOURS_SWAPPED;
            turns.put(change, isSwap && hasSwap ? 2 : seen.merge(change.line(), 1, Integer::sum));
            hasSwap |= isSwap;
        }
        return drawn.stream().sorted(Comparator.comparing(turns::get)).toList();
    }

    private static long linesOfLogic(List<Mutant> changes) {
        return changes.stream().filter(one -> one.kind() != Mutant.Kind.NUMBER).map(Mutant::line).distinct().count();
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
