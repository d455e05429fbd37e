package dev.assay.grader.course.calculate;

import java.util.Comparator;
import java.util.stream.Collectors;

/** Writes docs/reference/problems.md, which has the same texts as {@code assay class status}. */
public final class ProblemReference {
    private static final String INTRODUCTION = """
            # Problems
            <!-- Generated from ProblemType and DoubtReason. To update: ./assay reference --problems > docs/reference/problems.md -->

            `assay class status` prints a problem as `[id ID] LAB: MESSAGE; REMEDY: CASES`. The tables list the messages in
            alphabetical order. A message may have several causes, which its cases name. Each cause has its own id.

            After you apply a remedy, run `assay class update`. If the grades are right as they are, and the problem can
            be accepted, run `assay class update --accept ID --reason TEXT` instead. Some problems
            [ask nothing of you](gradebook.md#open-assignments) while the assignment is open, because the student can
            still fix them. An open problem withholds these grades:

            - **Grades that would differ:** Assay calculates the student's term under the alternative that the message suggests,
              and withholds each grade that comes out differently. The case shows the range. If no grade differs, there is no problem.
            - **Affected students:** the grades of the students whom the cases name or could affect.
            - **Whole lab:** every grade in the lab.
            - **Later labs:** also these students' grades for late work in later labs, if free late days could change them.

            A problem that names no lab applies to every lab. Feedback and exports omit a withheld final grade, and a grade on
            your platform stays. **The test score is not withheld:** feedback shows it, and `csv` and `json` have it in
            `reached`, which is not meant for upload. `class update` also prints remarks that are not on this page.
            """;

    private static final String HEADER = """
            | Message | Withholds | Reported | Can be accepted | Remedy |
            |---|---|---|---|---|
            """;

    private ProblemReference() {}

    /** The page as Markdown, with one row for each of {@link ProblemReason#all}. */
    public static String markdown() {
        return INTRODUCTION + table("Problems and doubts", false) + table("Notes", true);
    }

    private static String table(String title, boolean ofNotes) {
        return ProblemReason.all().stream()
                .filter(type -> (type.kind() == ProblemReason.Kind.NOTE) == ofNotes)
                .sorted(Comparator.comparing(ProblemReason::text, String.CASE_INSENSITIVE_ORDER))
                .map(ProblemReference::row)
                .collect(Collectors.joining("", "\n## " + title + "\n\n" + HEADER, ""));
    }

    private static String row(ProblemReason type) {
        String[] parts = type.text().split("; ", 2);
        String remedy = parts.length > 1 ? parts[1] : "(for your information)";
        return "| %s | %s | %s | %s | %s |\n"
                .formatted(parts[0], withheld(type), reported(type), type.isAcceptable() ? "yes" : "no", remedy);
    }

    private static String reported(ProblemReason type) {
        if (type.isProgress()) {
            return "as progress";
        }
        return type.isUpToStudent() ? "after the deadline" : "at once";
    }

    private static String withheld(ProblemReason reason) {
        if (!(reason instanceof ProblemType type)) {
            return "grades that would differ";
        }
        if (type.kind() == ProblemReason.Kind.NOTE) {
            return type.isAcceptable() ? "the 0 for missing work" : "nothing";
        }
        return switch (type.reach) {
            case POINTS -> "affected students";
            case ATTEMPTS -> "affected students, later labs";
            case OWNER -> "affected students, students without a submission that counts, later labs";
            case LAB_POINTS -> "whole lab";
            case LAB_ATTEMPTS -> "whole lab, later labs";
        };
    }
}
