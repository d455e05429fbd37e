package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import java.time.Instant;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class retime}: fixes the time of a submission. */
@Command(
        name = "retime",
        description = {
            "Change the recorded time of a submission.",
            "The new time is kept if you grade the same download again."
        },
        footer = {"  assay class retime student-1 --lab chat --to \"2026-10-09 23:40\" --reason \"Sent by email.\""})
final class ClassRetimeCommand extends DecisionCommand {
    @Parameters(paramLabel = "STUDENT", description = "The student's id, email address or name.")
    private String student;

    @Mixin
    private SubmissionOption submission;

    @Option(
            names = "--to",
            paramLabel = "TIME",
            required = true,
            description = "The new submission time. A time without an offset is read in the course's time zone.")
    private String time;

    @Mixin
    private ReasonOption reason;

    @Override
    Recorded decide(Decisions decisions) {
        Instant right = SubmissionOption.parseTime(store, decisions.book(), "--to", time);
        return decisions.retime(submission.of(student, store, decisions.book()), right, reason.text());
    }
}
