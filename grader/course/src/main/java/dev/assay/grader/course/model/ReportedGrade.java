package dev.assay.grader.course.model;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.UnaryOperator;

/**
 * What is remembered of a final grade. The names of the components are stored.
 *
 * @param value the points, "excused", or "-" if there are none
 * @param inputs by the topic of each step
 * @param isUnreleased whether it has always been withheld or absent
 * @param testScore the points of the attempt that counts, by its {@link Attempt#fingerprint}; empty if there is none
 * @param upload that attempt's {@link Attempt#upload}; empty if it is unknown
 */
public record ReportedGrade(
        String value, Map<String, Input> inputs, boolean isUnreleased, Map<String, Integer> testScore, String upload) {
    /** A released grade without a test score. */
    public ReportedGrade(String value, Map<String, Input> inputs) {
        this(value, inputs, false, Map.of(), "");
    }

    /** The same grade once students may have seen it or an earlier one. */
    public ReportedGrade released() {
        return new ReportedGrade(value, inputs, false, testScore, upload);
    }

    /** Identifies a final grade. */
    public record Key(String labId, String studentId) {}

    /** A step's value and source. The names of the components are stored. */
    public record Input(String value, String source) {}

    /** The same grade with other texts. */
    public ReportedGrade redacted(UnaryOperator<String> redact) {
        Map<String, Input> redacted = new LinkedHashMap<>();
        inputs.forEach((topic, input) -> redacted.put(
                redact.apply(topic), new Input(redact.apply(input.value()), redact.apply(input.source()))));
        return new ReportedGrade(value, redacted, isUnreleased, testScore, upload);
    }
}
