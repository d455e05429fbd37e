package dev.assay.grader.course.calculate;

import java.time.Instant;

/** How much the {@link DailyLimit} lets a student learn about a push or an upload. */
public sealed interface Disclosure {

    /** The score and the feedback. */
    record Full() implements Disclosure {}

    /** Only the score, because the same sources already have their feedback. */
    record Repeated() implements Disclosure {}

    /** Nothing about hidden tests, because the daily limit is reached until that time. */
    record Withheld(Instant until) implements Disclosure {}
}
