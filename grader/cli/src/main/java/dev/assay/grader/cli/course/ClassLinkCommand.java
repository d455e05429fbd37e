package dev.assay.grader.cli.course;

import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class link}: two ids belong to one student. */
@Command(
        name = "link",
        description = {
            "Record that two ids belong to the same student.",
            "The student keeps the id TO and gets the submissions of both ids.",
            "If FROM is not in the grade database yet, it becomes an alias of TO. FROM can be an id, an email address,"
                    + " canvas:NUMBER or github:ACCOUNT."
        },
        footer = {
            "  assay class link github:kv-fan student-1",
            "  assay class link 417 00417 --reason \"A spreadsheet dropped the zeros.\""
        })
final class ClassLinkCommand extends DecisionCommand {
    @Parameters(index = "0", paramLabel = "FROM", description = "The unmatched or duplicate id.")
    private String from;

    @Parameters(index = "1", paramLabel = "TO", description = "The id that the student keeps.")
    private String to;

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            description = "The reason for the change, shown by `assay class history`.")
    private String reason = "Both ids belong to the same student.";

    @Override
    Recorded decide(Decisions decisions) {
        return decisions.link(from, to, reason);
    }
}
