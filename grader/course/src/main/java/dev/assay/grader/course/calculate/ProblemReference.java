package dev.assay.grader.course.calculate;

import java.util.Comparator;
import java.util.Locale;

/** Writes docs/reference/problems.md, which has the same texts as {@code assay class status}. */
public final class ProblemReference {
    private static final String INTRODUCTION = """
            # Problems
            <!-- Generated from ProblemType and DoubtReason. To update: ./assay reference --problems > docs/reference/problems.md -->

            `assay class status` prints a problem as `[KIND ID] LAB: MESSAGE; REMEDY: CASES`. To look one up, go to the
            section for its kind, where the messages are in alphabetical order. A line without a kind is a [note](#note).

            After you apply a remedy, run `assay class update`. If the grades are right as they are, and the problem can
            be accepted, run `assay class update --accept ID --reason TEXT` instead. An open problem withholds these grades:

            - **Grades that would differ:** Assay calculates the student's term under the alternative that the message suggests,
              and withholds each grade that comes out differently. The case shows the range. If no grade differs, there is no problem.
            - **Affected students:** the grades of the students whom the cases name or could affect.
            - **Whole lab:** every grade in the lab.
            - **Later labs:** also these students' grades for late work in later labs, if free late days could change them.

            A problem that names no lab applies to every lab. Feedback and exports omit a withheld final grade, and a grade on
            your platform stays. **The test score is not withheld:** feedback shows it, and `csv` and `json` have it in
            `reached`, which is not meant for upload. `class update` also prints remarks that are not on this page.
            """;

    private ProblemReference() {}

    /** The page as Markdown, with a section for each kind of problem. */
    public static String markdown() {
        StringBuilder page = new StringBuilder(INTRODUCTION);
        for (ProblemReason.Kind kind : ProblemReason.Kind.values()) {
            page.append(
                    "\n## " + kind.name().charAt(0) + kind.name().substring(1).toLowerCase(Locale.ROOT));
            page.append("\n\n| Message | Withholds | Can be accepted | Remedy |\n|---|---|---|---|\n");
            ProblemReason.all().stream()
                    .filter(type -> type.kind() == kind)
                    .sorted(Comparator.comparing(ProblemReason::text, String.CASE_INSENSITIVE_ORDER))
                    .forEach(type -> page.append(row(type)));
        }
        return page.toString();
    }

    private static String row(ProblemReason type) {
        String[] parts = type.text().split("; ", 2);
        String remedy = parts.length > 1 ? parts[1] : "(for your information)";
        return "| %s | %s | %s | %s |\n"
                .formatted(parts[0], withheld(type), type.isAcceptable() ? "yes" : "no", remedy);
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
