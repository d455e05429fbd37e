package dev.assay.grader.course.model;

import java.util.Map;

/**
 * The result of grading one submission.
 *
 * @param digest identifies its score.json among those under the key
 * @param chains how failures came about, by the ids of their tests; not every failure has one
 */
public record StoredGrade(GradeKey key, String digest, StoredScore score, Cost cost, Map<String, String> chains) {
    /**
     * What grading cost on the machine that did it.
     *
     * @param millis from intake to the last outcome
     * @param fuel steps of student code in all tests together
     */
    public record Cost(long millis, long fuel) {}
}
