package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.course.decide.Corrections;
import dev.assay.grader.course.decide.Decisions;
import dev.assay.grader.course.decide.Recorded;
import dev.assay.grader.course.decide.Selection;
import java.util.Optional;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class correct}: other points than were computed, with a reason. */
@Command(
        name = "correct",
        description = {
            "Correct the score of a submission or of one test.",
            "The student sees your reason. Final grades, exports and reports use your correction. The computed score is"
                    + " also kept.",
            "A correction applies to one submission. It survives regrading, but does not carry over to the student's"
                    + " later submissions. The latest correction counts, and earlier ones stay in the history."
        },
        exitCodeList = {
            "0:The correction was recorded.",
            "2:The grade database, student, submission or test does not exist, or the points are out of range.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay class correct student-1 --lab chat --test D2 --points 3/4 --reason \"Allowed by the handout.\"",
            "  assay class correct student-1 --lab chat --points 15/20 --reason \"Shown to work in the oral exam.\"",
            "  assay class correct student-1 --lab chat --computed --reason \"Meant for another student.\""
        })
final class ClassCorrectCommand extends DecisionCommand {
    @Parameters(
            paramLabel = "STUDENT",
            arity = "0..1",
            description = "The student's id, as listed by `assay class status`. Required unless you give --keep-scores.")
    private String student;

    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, required = true, description = "The lab's id or assignment's name.")
    private String labId;

    @Option(
            names = "--test",
            paramLabel = "TEST",
            description = "Correct the points of this test instead of the total score.")
    private String testId;

    @ArgGroup(exclusive = true, multiplicity = "1")
    private Worth worth;

    /** What it is worth from now on. */
    private static final class Worth {
        @Option(
                names = "--points",
                paramLabel = "N",
                required = true,
                description = "The new points, before any late penalty. Write 15/20 for 15 of 20 points. A bare number"
                        + " is on the scale of score.json: 0 to 100, or 0 to the test's maximum if you pass --test. It is"
                        + " refused if it could also be on the assignment's scale. You"
                        + " must give this option, --computed or --keep-scores.")
        private String points;

        @Option(
                names = "--computed",
                required = true,
                description = "Remove the correction, so that the computed points count again.")
        private boolean isComputed;

        @Option(
                names = "--keep-scores",
                required = true,
                description = "Keep each test score that a regrade has lowered as a minimum for those sources.")
        private boolean keepsScores;
    }

    @Option(
            names = "--reason",
            paramLabel = "TEXT",
            required = true,
            description = "The reason for the correction. The student sees it.")
    private String reason;

    @Option(
            names = "--submission",
            paramLabel = "DIGEST",
            description = "The start of the submission's digest, as shown in score.json (default: the"
                    + " submission that counts, or else the latest).")
    private String digest;

    @Option(names = "--group", description = "Apply the correction to every member of the student's group.")
    private boolean isForGroup;

    @Override
    Recorded decide(Decisions decisions) {
        if (worth.keepsScores) {
            if (student != null || testId != null || digest != null || isForGroup) {
                throw usage("--keep-scores applies to every lowered grade; remove STUDENT, --test, --submission and --group");
            }
            return new Corrections(decisions).keepScores(labId, reason);
        }
        if (student == null) {
            throw usage("name the STUDENT whose score you want to correct");
        }
        Selection selection = new Selection(student, labId, Optional.ofNullable(digest), Optional.empty(), isForGroup);
        return new Corrections(decisions).correct(selection, Optional.ofNullable(testId), Optional.ofNullable(worth.points), reason);
    }

    @Override
    int confirm(Recorded recorded) {
        if (worth.keepsScores) {
            return super.confirm(recorded);
        }
        recorded.actions().forEach(one -> terminal.say("`assay class undo %d` reverts this".formatted(one.number())));
        recorded.actions().forEach(one -> print(one.summary()));
        return ExitCode.HOLDS;
    }
}
