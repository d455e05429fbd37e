package dev.assay.grader.course.model;

import java.time.ZonedDateTime;
import java.util.Optional;

/**
 * What students get of one lab, and when. Grading ignores these settings.
 *
 * @param release when the handout and the project appear; empty if they are there from the start
 * @param howToSubmit the instructor's plain text for this lab, or else the one for the whole course
 * @param hasOpenTests whether the project includes the graded tests
 * @param hasStressTests whether the project includes the stress tests
 * @param allowsOwn whether students may run the public tests on their own solution to an earlier lab
 * @param allowsEarlySolution whether the project is released while it gives away the solution to an open lab
 * @param fullFeedbackFrom when full feedback no longer waits for the last attempt
 * @param requestsUntil the last moment for a regrade request; empty if the assignment takes none
 */
public record Publication(
        Optional<ZonedDateTime> release,
        Optional<String> howToSubmit,
        boolean hasOpenTests,
        boolean hasStressTests,
        boolean allowsOwn,
        boolean allowsEarlySolution,
        Optional<ZonedDateTime> fullFeedbackFrom,
        Optional<ZonedDateTime> requestsUntil) {}
