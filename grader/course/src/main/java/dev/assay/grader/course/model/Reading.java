package dev.assay.grader.course.model;

import java.util.LinkedHashMap;
import java.util.List;

/**
 * Everything that a source says. It is stored as a {@link Run} in one transaction, before anything is graded.
 *
 * @param rows in the order of the source
 */
public record Reading(Source source, List<Fact> facts, List<Submission> rows) {
    /** Copies the lists. Of rows for the same attempt, the last one stays. */
    public Reading {
        facts = List.copyOf(facts);
        LinkedHashMap<Submission.Key, Submission> distinct = new LinkedHashMap<>();
        rows.forEach(row -> distinct.putLast(row.key(), row));
        rows = List.copyOf(distinct.values());
    }
}
