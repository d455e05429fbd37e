package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.AssayCommand;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.Action;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Fact;
import java.io.IOException;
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
final class ClassRetimeCommand extends AssayCommand {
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

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        try (ClassStore grades = store.openExisting()) {
            Instant right = SubmissionOption.parseTime(store, grades, "--to", time);
            for (SubmissionOption.Selected one : submission.select(store, grades, student, false)) {
                if (grades.ledger()
                        .fact(one.labId(), one.person(), Fact.Kind.LOCAL_CLOCK)
                        .isPresent()) {
                    throw usage(("the submission times of %s have no time zone; first grade the download again with"
                                    + " --time-zone")
                            .formatted(one.labId()));
                }
                long number = grades.history().add(one.action(Action.Kind.RETIME, right.toString(), reason.text()));
                ReasonOption.confirm(terminal, number, one.describe() + " now has the time " + right);
            }
        }
        return ExitCode.HOLDS;
    }
}
