package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Selection;
import dev.assay.grader.course.read.table.TimeText;
import dev.assay.grader.course.update.Gradebook;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Option;

/** Selects one of a student's submissions, for the student alone or for their whole group. */
final class SubmissionOption {
    @Option(
            names = "--lab",
            paramLabel = "LAB",
            converter = AssignmentName.class,
            description = "The lab's id. Required to select a student's submission.")
    private String labId;

    @Option(
            names = "--submission",
            paramLabel = "DIGEST",
            description = "The start of the submission's digest, as shown by `assay class status --lab` (default: the"
                    + " latest submission).")
    private String digest;

    @Option(
            names = "--submitted-at",
            paramLabel = "TIME",
            description = "Select the submission by its time. You need this only if the same sources were submitted"
                    + " twice.")
    private String time;

    @Option(names = "--group", description = "Apply the change to every member of the student's group.")
    private boolean isForGroup;

    /** The lab that --lab names; empty if it is not given. */
    Optional<String> lab() {
        return Optional.ofNullable(labId);
    }

    Selection of(String student, StoreOption options, Gradebook store) {
        return new Selection(
                student,
                lab().orElseThrow(() -> options.usage("--lab is missing")),
                Optional.ofNullable(digest),
                Optional.ofNullable(time).map(text -> parseTime(options, store, "--submitted-at", text)),
                isForGroup);
    }

    /** Reads a time that the instructor has typed, in the course's time zone unless it has an offset. */
    static Instant parseTime(StoreOption options, Gradebook store, String option, String text) {
        try {
            return TimeText.read(text, options.zone(store)).toInstant();
        } catch (TimeText.Unclear e) {
            throw options.usage("%s is \"%s\": %s".formatted(option, text, e.getMessage()));
        }
    }
}
