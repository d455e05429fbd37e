package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.intake.IntakeReport;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * What grading has shown about the other versions of the work in an upload. Only staff see this, and a copy never counts
 * unless they make it a repair.
 *
 * @param doubts the reasons to withhold the grade
 * @param uncompilable the places of the copies that do not compile, although the attempt does
 * @param untried the copies that have yet to be graded
 */
record SpareCopies(List<String> doubts, List<String> uncompilable, List<Receipt.Copy> untried) {
    private static final int MAX_TRIED = IntakeReport.MAX_COPIES - 1;

    /**
     * @param testPoints what a full score is worth in the assignment, in hundredths of a point
     * @param raisesGrade whether the final grade would be higher with another attempt in place of this one
     * @param isOld see {@link StandardRuntimeChecks#predatesChecks}
     */
    static SpareCopies of(Attempt attempt, int testPoints, Predicate<Attempt> raisesGrade, Predicate<Attempt> isOld) {
        List<String> doubts = new ArrayList<>();
        List<String> uncompilable = new ArrayList<>();
        List<Receipt.Copy> untried = new ArrayList<>();
        for (Receipt.Copy copy : attempt.copies().stream().limit(MAX_TRIED).toList()) {
            StoredScore score = attempt.copyScores().get(copy);
            if (score == null) {
                untried.add(copy);
                doubts.add(copy.place() + " has not been tried; run `assay class update --regrade`");
            } else if (!score.isGraded()) {
                if (attempt.score().isGraded()
                        && copy.isOnlyWork()
                        && attempt.repair().isEmpty()) {
                    doubts.add(copy.place() + " cannot be compiled, and may be the only work on a class");
                } else if (attempt.score().isGraded()) {
                    uncompilable.add(copy.place());
                }
            } else if (raisesGrade.test(attempt.withScore(score))) {
                doubts.add("%s would score %s instead of %s"
                        .formatted(
                                copy.place(),
                                StoredScore.points(attempt.withScore(score).scaledPoints(testPoints, 0)),
                                StoredScore.points(attempt.scaledPoints(testPoints, 0))));
            } else if (score.dependsOnMachine()) {
                doubts.add(copy.place()
                        + " was stopped at a limit that depends on the machine, so its score is uncertain");
            } else if (!score.isMetered()) {
                // If both versions were stopped in the same way, the attempt's own problem covers the copy.
                boolean failsAlike = score.tests().equals(attempt.score().tests())
                        && score.refusedClasses().equals(attempt.score().refusedClasses());
                boolean mayBeBetter = raisesGrade.test(withAllCallsAllowed(attempt.withScore(score)));
                if (mayBeBetter && !failsAlike && !isOld.test(attempt)) {
                    doubts.add(
                            copy.place() + " has lost points to a forbidden or unsupported call, and may be correct");
                }
            }
        }
        if (attempt.copies().size() > MAX_TRIED) {
            doubts.add("the upload has more than %d copies, and the rest were not tried".formatted(MAX_TRIED));
        }
        return new SpareCopies(doubts, uncompilable, untried);
    }

    /** The most that an attempt could score if Assay had stopped none of its calls. */
    private static Attempt withAllCallsAllowed(Attempt attempt) {
        return attempt.score().testsWithUnsupportedCalls().isEmpty()
                ? attempt.withScore(attempt.score().withoutRefusals())
                : attempt.withFullScore();
    }
}
