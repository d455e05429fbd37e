package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import dev.assay.grader.course.model.LineComment;
import dev.assay.grader.course.model.MarkedWork;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The points and comments that markers have entered for a student in the browser, as they apply to one piece of work.
 *
 * <p>Each item and each comment has a slot. Suppose that a marker gave 8 for "design" in the first attempt, and the
 * second attempt now counts. The slot still shows 8, but as {@linkplain #unconfirmed unconfirmed}. Confirming records 8
 * for the second attempt. If the marker enters 5 instead, and the first attempt comes to count again, it has its 8, and nothing that was
 * added for the second. Marks are handed on only to work that was first marked later, or not at all.
 *
 * @param slots by {@link Decision.Marking#slot}: the last action for this work, or else the last one for earlier work
 */
public record MarkSheet(MarkedWork work, Map<String, Entry> slots) {
    /** The sheet from a student's actions that are in force, oldest first. Those that are no marks are ignored. */
    public static MarkSheet of(List<Entry> actions, MarkedWork work) {
        List<Entry> marks = actions.stream()
                .filter(one -> one.decision() instanceof Decision.Marking)
                .toList();
        Set<MarkedWork> earlier = marks.stream()
                .map(one -> marking(one).work())
                .takeWhile(other -> !other.equals(work))
                .collect(Collectors.toSet());
        Map<String, Entry> slots = new LinkedHashMap<>();
        marks.stream()
                .filter(one -> earlier.contains(marking(one).work()))
                .forEach(one -> slots.put(marking(one).slot(), one));
        marks.stream()
                .filter(one -> marking(one).work().equals(work))
                .forEach(one -> slots.put(marking(one).slot(), one));
        return new MarkSheet(work, Collections.unmodifiableMap(slots));
    }

    /** The decision of one of the {@link #slots}. */
    public static Decision.Marking marking(Entry entry) {
        return (Decision.Marking) entry.decision();
    }

    /** Whether one of the {@link #slots} was filled for this work. */
    public boolean isCurrent(Entry entry) {
        return marking(entry).work().equals(work);
    }

    /** The slots that have points or a text, in the order in which they were first filled. */
    public List<Entry> filled() {
        return slots.values().stream().filter(one -> !marking(one).isCleared()).toList();
    }

    /** The filled slots that belong to other work. */
    public List<Entry> unconfirmed() {
        return filled().stream().filter(one -> !isCurrent(one)).toList();
    }

    /** The slots that have points. */
    public List<Entry> points() {
        return filled().stream()
                .filter(one -> one.decision() instanceof Decision.ItemPoints)
                .toList();
    }

    /** The comments on this work, by file and line. */
    public List<LineComment> comments() {
        return filled().stream()
                .filter(this::isCurrent)
                .flatMap(one -> one.decision() instanceof Decision.Comment comment
                        ? Stream.of(comment.content())
                        : Stream.empty())
                .sorted(LineComment.ORDER)
                .toList();
    }
}
