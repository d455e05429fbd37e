package dev.assay.grader.publish.site;

import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.publish.AssignedHandout;

/** An assignment's deadlines, points and how to submit, as Markdown for its student project. */
public final class SubmissionText {
    private SubmissionText() {}

    /** The paragraphs; empty if the course has nothing to add to the lab. */
    public static String of(Course.Assignment assignment) {
        StringBuilder text = new StringBuilder();
        if (assignment.ownTitle().isEmpty()
                && !assignment.name().equals(assignment.lab().id())) {
            text.append("**Assignment:** `%s`\n\n".formatted(assignment.name()));
        }
        assignment
                .continuation()
                .ifPresent(one -> text.append(
                        "**%s** To keep your work, run `./assay update path/to/%s.zip` in your existing project.\n\n"
                                .formatted(AssignedHandout.escaped(one.summary()), assignment.name())));
        assignment.due().ifPresent(time -> text.append("**Due:** %s\n\n".formatted(CoursePages.date(time))));
        assignment
                .sectionDue()
                .forEach((section, time) -> text.append("**Due** in section %s: %s\n\n"
                        .formatted(AssignedHandout.escaped(section), CoursePages.date(time))));
        if (assignment.maxPoints() != LabManifest.MAX_POINTS || assignment.testPoints() != LabManifest.MAX_POINTS) {
            text.append("**Worth:** %s points%s.\n\n"
                    .formatted(
                            CoursePages.points(assignment.maxPoints()),
                            assignment.testPoints() == assignment.maxPoints()
                                    ? ""
                                    : ", of which the tests give up to "
                                            + CoursePages.points(assignment.testPoints())));
        }
        assignment
                .server()
                .ifPresent(url -> text.append(
                        "**To submit,** run `./assay submit`, or upload your work at <%s>.\n\n".formatted(url)));
        // A code block keeps plain text as it was typed, both in an editor and when it is rendered.
        assignment.howToSubmit().ifPresent(plain -> {
            String fence = "```";
            while (plain.contains(fence)) {
                fence += "`";
            }
            text.append("**How to submit:**\n\n%s\n%s\n%s\n\n".formatted(fence, plain.strip(), fence));
        });
        return text.toString();
    }
}
