package dev.assay.grader.questions.repair;

import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** Chooses the combinations of a student's changes that are worth testing. */
final class Subsets {
    /** Up to this many elements, every combination is listed. */
    static final int MAX_EXHAUSTIVE = 7;

    /** As many as seven elements have. */
    static final int MAX_SUBSETS = (1 << MAX_EXHAUSTIVE) - 2;

    private Subsets() {}

    /**
     * At most {@link #MAX_SUBSETS} subsets, without the empty and the full one. A repair and a wrong try are usually
     * small, so each element alone and all without it come first, then each pair and all without it, and so on.
     *
     * @param all distinct elements
     */
    static <T> List<Set<T>> proper(List<T> all) {
        Set<Set<T>> found = new LinkedHashSet<>();
        List<Set<T>> level = List.of(Set.of());
        for (int size = 1; size <= all.size() / 2 && found.size() < MAX_SUBSETS; size++) {
            level = level.stream()
                    .flatMap(smaller ->
                            all.stream().filter(one -> !smaller.contains(one)).map(one -> with(smaller, one)))
                    .distinct()
                    .limit(MAX_SUBSETS)
                    .toList();
            for (Set<T> few : level) {
                found.add(few);
                found.add(all.stream().filter(one -> !few.contains(one)).collect(Collectors.toSet()));
            }
        }
        return found.stream().limit(MAX_SUBSETS).toList();
    }

    private static <T> Set<T> with(Set<T> some, T one) {
        Set<T> more = new HashSet<>(some);
        more.add(one);
        return more;
    }
}
