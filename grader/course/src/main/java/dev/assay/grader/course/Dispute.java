package dev.assay.grader.course;

import dev.assay.grader.Grader;
import dev.assay.grader.Grader.Graded;
import dev.assay.grader.intake.SourceFile;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.report.ScoreJson;
import dev.assay.grader.score.GradeInputs;
import dev.assay.grader.trace.TraceJson;
import java.util.Arrays;

/**
 * A second look at a grade that somebody doubts: the stored sources are graded again, and both results are compared to
 * the byte.
 *
 * @param isTheSame whether the grade came out as it is on file
 * @param difference what is another one than when it was graded: the lab, the grader, Java; empty if nothing is
 * @param evidence the sources, both grades, the recordings of all failures, and how to repeat one
 */
public record Dispute(boolean isTheSame, String difference, Bundle evidence) {
    private static final String README = """
            # %s
            This folder contains everything that the score depends on. It does not identify the student.

            | | original | regraded |
            |---|---|---|
            | submission | `%s` | unchanged |
            | score | %s | %s |
            | lab | `%s` | `%s` |
            | grader | %s | %s |
            | Java | %s | %s |

            %s

            - `submission/` contains the sources as they were graded. `score.json` is the original result, and
              `score-again.json` is the result of grading them again.
            - `traces/` contains a trace of each failure. To replay one with the same version of Assay, run:
              `assay replay traces/%s.json submission --steps`
            """;

    /** There is nothing on file that could be looked at again. */
    public static final class Nothing extends Exception {
        private static final long serialVersionUID = 1;

        Nothing(String message) {
            super(message);
        }
    }

    /**
     * Grades the latest submission of a student again.
     *
     * @param testId the test in question, for the command that repeats it
     * @throws Nothing if nothing is on file, or no grade comes of it now
     */
    public static Dispute over(Lab lab, String studentId, String testId, ClassStore store, Grader grader)
            throws Nothing {
        String labId = lab.manifest().id();
        var all = store.filed(labId, studentId);
        if (all.isEmpty()) {
            throw new Nothing(
                    "%s has no submission for %s; `assay class status` lists the students who have one".formatted(
                    studentId, labId));
        }
        ClassStore.Filed filed = all.getLast();
        SubmittedSources submission = store.submission(filed.key().submission())
                .orElseThrow(() -> new Nothing(
                        "the submission of %s could not be read when it was graded; its score.json gives the reason"
                        .formatted(studentId)));
        return switch (grader.grade(lab, submission, Grader.Watcher.NOBODY)) {
            case Graded.Trouble(String message, var run) -> throw new Nothing("the submission could not be regraded: "
                    + message);
            case Graded.Verdict verdict -> {
                byte[] again = ScoreJson.bytes(verdict.card());
                boolean isTheSame = Arrays.equals(again, filed.scoreJson());
                GradeInputs now = grader.identity(lab);
                String difference = filed.key().identity().differenceTo(now);
                Bundle evidence = new Bundle()
                        .add("score.json", filed.scoreJson())
                        .add("score-again.json", again)
                        .add("README.md", README.formatted(
                                lab.manifest().title(), submission.digest(),
                                points(filed.scoreJson()), points(again),
                                filed.key().identity().labDigest(), now.labDigest(),
                                filed.key().identity().graderVersion(), now.graderVersion(),
                                filed.key().identity().jdk(), now.jdk(),
                                isTheSame ? "The two results are identical, byte for byte."
                                        : difference.isEmpty()
                                                ? "**The results differ although all inputs are the same. This should"
                                                    + " never happen; please report it as a bug in Assay.**"
                                                : "Changed since the original grading: " + difference + ".",
                                testId));
                for (SourceFile file : submission.files()) {
                    evidence.add("submission/src/main/java/" + file.path(), file.text());
                }
                verdict.traces().forEach((id, trace) ->
                        evidence.add("traces/" + id + ".json", TraceJson.bytes(trace)));
                yield new Dispute(isTheSame, difference, evidence);
            }
        };
    }

    private static String points(byte[] scoreJson) {
        StoredScore score = StoredScore.read(scoreJson);
        return score.isGraded() ? "%d.%02d".formatted(score.score() / 100, score.score() % 100) : "cannot be graded";
    }
}
