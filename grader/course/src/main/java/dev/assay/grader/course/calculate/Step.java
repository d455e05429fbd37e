package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.Wording;
import java.util.Optional;

/**
 * One step in the calculation of a final grade. Remarks, explanations and the causes of changes are all made of steps.
 *
 * @param topic what it is about, such as "late penalty" or a rubric item
 * @param value what applies, such as "20 %"
 * @param total hundredths of a point after this step; empty if the step only states a fact
 * @param source the file and row, the field or the action that it came from; empty if there is none
 * @param remark its sentence in the student's remark; empty if it needs none
 */
public record Step(String topic, String value, Optional<Integer> total, String source, String remark) {
    // Topics are stored with the reported grades, and GradeChanges looks these up there.
    public static final String ATTEMPT = "attempt";
    public static final String DEADLINE = "deadline";
    public static final String LATE = "late";
    public static final String SCORE = "score";
    public static final String SCALE = "tests are worth";
    public static final String CORRECTION = "correction";
    public static final String CAP = "cap";
    static final String OTHER_CAP = "cap of another attempt";
    static final String MISSING = "missing work";

    /** A step that states a fact and needs no remark. */
    static Step fact(String topic, String value, String source) {
        return new Step(topic, value, Optional.empty(), source, "");
    }

    /** For example "late penalty: 20 % -> 80 (course.json, late)". */
    public String describe() {
        return Wording.oneLine(topic + ": " + value
                + total.map(StoredScore::points)
                        .filter(points -> !(topic.equals(SCORE) && points.equals(value)))
                        .map(" -> "::concat)
                        .orElse("")
                + (source.isEmpty() ? "" : " (" + source + ")"));
    }
}
