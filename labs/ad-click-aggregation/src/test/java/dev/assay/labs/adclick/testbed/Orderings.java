package dev.assay.labs.adclick.testbed;

import dev.assay.exam.Conventions;
import dev.assay.labs.adclick.AdCount;
import dev.assay.labs.adclick.Correction;
import dev.assay.labs.adclick.TopN;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;

/**
 * Tolerates results that differ only in their order, which is a convention. In a graded test, each method returns the
 * expected value if the actual one is equivalent to it. Otherwise it returns the actual value.
 */
public final class Orderings {
    private Orderings() {}

    /** Corrections may come in any order. */
    public static List<Correction> corrections(List<Correction> expected, List<Correction> actual) {
        boolean hasSameSize = actual != null && actual.size() == expected.size();
        return normalized(expected, actual, hasSameSize && new HashSet<>(actual).containsAll(expected));
    }

    /** Ties may be broken in any way; {@code counts} has the true count of every ad. */
    public static List<AdCount> ranking(List<AdCount> expected, List<AdCount> actual, Map<String, Long> counts) {
        return normalized(expected, actual, actual != null && ranksEqually(expected, actual, counts));
    }

    /** Lists may come in any order and break ties in any way; {@code expected} maps each to its true counts. */
    public static List<TopN> topLists(Map<TopN, Map<String, Long>> expected, List<TopN> actual) {
        if (actual == null || actual.stream().anyMatch(Objects::isNull)) {
            return actual;
        }
        List<TopN> lists = actual.stream().filter(list -> !list.top().isEmpty()).toList();
        boolean hasAll = expected.keySet().stream()
                .allMatch(wanted -> lists.stream()
                        .filter(list ->
                                list.windowStartMs() == wanted.windowStartMs() && list.filterId() == wanted.filterId())
                        .anyMatch(list -> ranksEqually(wanted.top(), list.top(), expected.get(wanted))));
        return normalized(List.copyOf(expected.keySet()), actual, hasAll && lists.size() == expected.size());
    }

    private static boolean ranksEqually(List<AdCount> expected, List<AdCount> actual, Map<String, Long> counts) {
        List<Long> trueCounts = actual.stream()
                .filter(ad -> ad != null && ad.adId() != null && counts.getOrDefault(ad.adId(), 0L) == ad.count())
                .distinct()
                .map(AdCount::count)
                .toList();
        return actual.size() == expected.size()
                && trueCounts.equals(expected.stream().map(AdCount::count).toList());
    }

    private static <T> T normalized(T expected, T actual, boolean isEquivalent) {
        return isEquivalent && !expected.equals(actual) && !Conventions.areEnforced() ? expected : actual;
    }
}
