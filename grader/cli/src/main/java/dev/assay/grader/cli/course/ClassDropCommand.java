package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code assay class drop}: a student has left the course. */
@Command(
        name = "drop",
        description = {
            "Exclude a student who has left the course.",
            "The student no longer appears in exports, reports or feedback. Their data stays in the grade database."
        },
        footer = "  assay class drop student-1 --reason \"Left the course in week 4.\"")
final class ClassDropCommand extends DecisionCommand {
    @Parameters(paramLabel = "STUDENT", description = "The student's id, email address or name.")
    private String student;

    @Mixin
    private ReasonOption reason;

    @Override
    Recorded decide(Decisions decisions) {
        return decisions.drop(student, reason.text());
    }
}
