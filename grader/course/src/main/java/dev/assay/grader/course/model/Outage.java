package dev.assay.grader.course.model;

import java.time.Duration;
import java.time.Instant;

/**
 * A period in which the course's server could not accept uploads.
 *
 * @param from the last time before it at which the server is known to have worked
 * @param until the first such time after it
 */
public record Outage(Instant from, Instant until) {
    /** A server that gives no sign of life for longer than this is down. */
    public static final Duration MAX_GAP = Duration.ofSeconds(30);

    /** Throws an {@link IllegalArgumentException} if it ends before it begins. */
    public Outage {
        if (until.isBefore(from)) {
            throw new IllegalArgumentException("an outage from %s cannot end at %s".formatted(from, until));
        }
    }
}
