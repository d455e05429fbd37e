package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code assay class publish-marks}: students see what markers have entered in the browser. */
@Command(
        name = "publish-marks",
        description = {
            "Show students the marks and comments from the browser.",
            "Until then, the grades that these marks affect are withheld. Afterwards, later edits show at once, and a late"
                    + " upload needs an extension. `assay class update` puts the comments into the feedback files."
                    + " Rubric files need no publishing."
        },
        footer = "  assay class publish-marks --lab chat")
final class ClassPublishMarksCommand extends DecisionCommand {
    @Option(
            names = "--lab",
            paramLabel = "LAB",
            required = true,
            converter = AssignmentName.class,
            description = "The assignment whose marks are published.")
    private String labId;

    @Override
    Recorded decide(Decisions decisions) {
        return decisions.publishMarks(labId);
    }
}
