package dev.assay.grader.course.gradebook;

import dev.assay.grader.io.JsonValue;
import java.time.LocalDate;
import java.time.ZoneId;
import java.time.ZonedDateTime;
import java.time.format.DateTimeParseException;
import java.util.Optional;

/**
 * How a course publishes one lab on its site. Grading ignores these settings.
 *
 * @param release when the handout and the project appear; empty if they are there from the start
 * @param howToSubmit the instructor's plain text for this lab, or else the one for the whole course
 * @param hasOpenTests whether the project includes the graded tests
 * @param hasStressTests whether the project includes the stress tests
 * @param allowsOwn whether students may run the public tests on their own solution to an earlier lab
 */
public record Publication(
        Optional<ZonedDateTime> release,
        Optional<String> howToSubmit,
        boolean hasOpenTests,
        boolean hasStressTests,
        boolean allowsOwn) {

    static Publication read(JsonValue lab, Optional<ZoneId> zone, Optional<String> courseHowToSubmit) {
        return new Publication(
                lab.get("release").optional().map(json -> release(json, zone)),
                lab.get("howToSubmit").optional().map(JsonValue::string).or(() -> courseHowToSubmit),
                lab.get("openTests").optional().map(JsonValue::bool).orElse(false),
                lab.get("stressTests").optional().map(JsonValue::bool).orElse(true),
                lab.get("allowOwn").optional().map(JsonValue::bool).orElse(false));
    }

    /** Unlike a deadline, a release may be a date alone, which means the start of that day in the course's zone. */
    private static ZonedDateTime release(JsonValue json, Optional<ZoneId> zone) {
        try {
            return zone.map(LocalDate.parse(json.string())::atStartOfDay)
                    .orElseGet(() -> PolicyJson.deadline(json, zone));
        } catch (DateTimeParseException notADateAlone) {
            return PolicyJson.deadline(json, zone);
        }
    }
}
