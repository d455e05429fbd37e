package dev.assay.grader.course.model;

import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/**
 * Which submissions for a lab look alike. That is a reason to read both, and proves nothing.
 *
 * @param pairs the most similar ones first
 * @param groups ids of students whose submissions look alike among each other, the largest group first
 * @param notCompared ids of students whose submission was too small to be compared, or is no Java
 */
public record Similarity(List<Pair> pairs, List<List<String>> groups, List<String> notCompared) {
    /** Copies the lists. */
    public Similarity {
        pairs = List.copyOf(pairs);
        groups = groups.stream().map(List::copyOf).toList();
        notCompared = List.copyOf(notCompared);
    }

    /** The same result under other ids. A student for whom the function gives no id is left out. */
    public Similarity map(Function<String, Optional<String>> rename) {
        UnaryOperator<List<String>> all =
                ids -> ids.stream().flatMap(id -> rename.apply(id).stream()).toList();
        return new Similarity(
                pairs.stream()
                        .flatMap(pair -> rename.apply(pair.one())
                                .flatMap(one -> rename.apply(pair.other()).map(two -> new Pair(one, two, pair.percent())))
                                .stream())
                        .toList(),
                groups.stream().map(all).filter(group -> group.size() > 1).toList(),
                all.apply(notCompared));
    }

    /**
     * Two submissions.
     *
     * @param one a student's id
     * @param other another one's
     * @param percent how much of both is the same, from 0 to 100, without what everybody was given
     */
    public record Pair(String one, String other, int percent) {}
}
