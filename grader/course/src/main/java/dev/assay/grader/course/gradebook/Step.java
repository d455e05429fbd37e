package dev.assay.grader.course.gradebook;

import dev.assay.grader.course.StoredScore;
import dev.assay.grader.intake.PrintableText;
import java.util.Optional;
import java.util.stream.Collectors;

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
    /** A step that states a fact and needs no remark. */
    static Step fact(String topic, String value, String source) {
        return new Step(topic, value, Optional.empty(), source, "");
    }

    /** For example "late penalty: 20 % -> 80 (course.json, late)". */
    public String describe() {
        return oneLine(topic + ": " + value
                + total.map(StoredScore::points)
                        .filter(points -> !(topic.equals("score") && points.equals(value)))
                        .map(" -> "::concat)
                        .orElse("")
                + (source.isEmpty() ? "" : " (" + source + ")"));
    }

    /** Text for one line or cell: line breaks become spaces, and other control characters become visible. */
    public static String oneLine(String text) {
        return PrintableText.line(text.lines().map(String::strip).collect(Collectors.joining(" ")), Integer.MAX_VALUE);
    }
}
