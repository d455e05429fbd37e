package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;

/**
 * One stored reading of a source.
 *
 * @param revision the number of the revision that it is part of; 0 if none
 * @param startedAt empty if it is unknown
 * @param isFinished false if it was stored only in part, which only a converted database can have
 * @param submissions how many submissions it delivered
 */
public record Run(
        long number, Source source, long revision, Optional<Instant> startedAt, boolean isFinished, int submissions) {
    /** Its lab; empty for a class list. */
    public String labId() {
        return source.labId();
    }

    /** Whether it read submissions from a place that the course file names. */
    public boolean hasCourseSubmissions() {
        return is(Source.Role.ROSTER) || is(Source.Role.DOWNLOAD) || onlyAdds();
    }

    /** Whether it has only what was new, so that it says nothing about the submissions of earlier runs. */
    public boolean onlyAdds() {
        return is(Source.Role.PUSHES) || is(Source.Role.UPLOADS);
    }

    /** Whether its source has a role. */
    public boolean is(Source.Role role) {
        return source.role() == role;
    }
}
