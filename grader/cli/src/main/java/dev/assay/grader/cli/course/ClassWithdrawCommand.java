package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class withdraw}: a submission or a whole run no longer counts. */
@Command(
        name = "withdraw",
        description = {
            "Stop a submission, or a whole grading run, from counting.",
            "Nothing is deleted. A withdrawn submission stays withdrawn if you grade the same download again. If you"
                    + " withdraw a whole grading run instead, its submissions count again when another run includes"
                    + " them."
        },
        footer = {
            "  assay class withdraw student-1 --lab chat --reason \"Uploaded for the wrong lab.\"",
            "  assay class withdraw --run last --reason \"Graded with the wrong --lab.\""
        })
final class ClassWithdrawCommand extends DecisionCommand {
    @Parameters(
            paramLabel = "STUDENT",
            arity = "0..1",
            description = "The student's id, email address or name. Give it together with --lab, or omit it and use"
                    + " --run.")
    private String student;

    @Mixin
    private SubmissionOption submission;

    @Option(names = "--all", description = "Withdraw all of the student's submissions for the lab.")
    private boolean isEvery;

    @Option(
            names = "--run",
            paramLabel = "N",
            description = "Withdraw a whole grading run. N is the run's number in `assay class history`, or the word"
                    + " `last`.")
    private String run;

    @Mixin
    private ReasonOption reason;

    @Override
    Recorded decide(Decisions decisions) {
        if ((student == null) == (run == null)) {
            throw usage("name either a STUDENT with --lab, or a run with --run");
        }
        return run != null
                ? decisions.withdrawRun(run, submission.lab(), reason.text())
                : decisions.withdraw(submission.of(student, store, decisions.book()), isEvery, reason.text());
    }
}
