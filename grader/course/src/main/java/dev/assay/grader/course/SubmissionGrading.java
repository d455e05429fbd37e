package dev.assay.grader.course;

import dev.assay.grader.Grader;
import dev.assay.grader.Grader.Graded;
import dev.assay.grader.UserFacingException;
import dev.assay.grader.course.ClassGrading.Result;
import dev.assay.grader.course.ClassGrading.Status;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.io.Sha256;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.report.RunReport;
import dev.assay.grader.report.ScoreJson;
import dev.assay.grader.score.Audience;
import dev.assay.grader.score.GradeInputs;
import dev.assay.grader.score.Scorecard;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Grades one submission and puts the grade into the store: for runs over a class, for workers, and for regrades. */
final class SubmissionGrading {
    private final Lab lab;
    private final Grader grader;
    private final ClassStore store;
    private final GradeInputs identity;
    private final Intake intake;

    SubmissionGrading(Lab lab, Grader grader, ClassStore store) {
        this.lab = lab;
        this.grader = grader;
        this.store = store;
        this.identity = grader.identity(lab);
        this.intake = new Intake().forLab(lab.manifest());
    }

    /** What a grade that is made now depends on beside the submission. */
    GradeInputs identity() {
        return identity;
    }

    /** Reads the lab's sources from a submission. */
    SubmittedSources read(Handin handin) throws Rejected {
        return intake.read(handin.path());
    }

    /** What the intake has left out of a submission, for the instructor; empty if nothing. */
    static String notes(SubmittedSources submission) {
        return submission.notes().stream()
                .map(note -> (note.file().isEmpty() ? "" : note.file() + ": ") + note.message())
                .collect(Collectors.joining("; "));
    }

    /** Makes a grade count for a submission of a run. */
    void file(Run run, Handin handin, GradeKey key, byte[] scoreJson) {
        run.deliver(handin, key.submission());
        store.note(lab.manifest().id(), handin, key, scoreJson);
    }

    /**
     * Reads what was handed in, grades it unless the store has its grade, and notes the attempt.
     *
     * @param isAnew whether it is graded although the store has its grade, and compared with that
     */
    Result grade(Run run, Handin handin, boolean isAnew) {
        try {
            SubmittedSources submission = read(handin);
            GradeKey key = new GradeKey(submission.digest(), identity);
            Optional<byte[]> known = isAnew ? Optional.empty() : store.reusableScore(key);
            if (known.isPresent()) {
                file(run, handin, key, known.get());
                return new Result(handin, Status.KNOWN, notes(submission));
            }
            store.keep(submission);
            // The notes are not part of the digest, so they must stay out of a grade that other students share.
            Graded graded = grader.grade(lab, submission.withoutNotes(), Grader.Watcher.NOBODY);
            return storeGrade(run, handin, Optional.of(key), graded).noting(notes(submission));
        } catch (Rejected rejected) {
            return rejected.kind() == Rejected.Kind.USAGE ? missing(handin, rejected) : gradeUnreadable(run, handin);
        }
    }

    /**
     * Grades a submission that is in the store, unless its grade is there, too.
     *
     * @throws UserFacingException if Assay fails and there is no grade
     */
    void gradeStored(GradingQueue.Job job) {
        if (store.reusableScore(job.key()).isPresent()) {
            return;
        }
        SubmittedSources submission = store.submission(job.submission())
                .orElseThrow(() -> new UserFacingException("submission " + job.submission()
                        + " is not in the grade database", null));
        switch (grader.grade(lab, submission, Grader.Watcher.NOBODY)) {
            case Graded.Trouble(String message, var run) -> throw new UserFacingException(message, null);
            case Graded.Verdict verdict -> storeVerdict(job.key(), verdict, ScoreJson.bytes(verdict.card()));
        }
    }

    /** What cannot be read has a grade and a score.json, too. */
    private Result gradeUnreadable(Run run, Handin handin) {
        ProcessEnd.stopIfNear();
        try {
            return storeGrade(run, handin, Optional.empty(), grader.grade(lab, handin.path(), Grader.Watcher.NOBODY));
        } catch (Rejected gone) {
            return missing(handin, gone);
        }
    }

    private Result missing(Handin handin, Rejected why) {
        ProcessEnd.stopIfNear();
        store.expectNothing(lab.manifest().id(), handin.student());
        return new Result(handin, Status.MISSING, why.getMessage());
    }

    private Result storeGrade(Run run, Handin handin, Optional<GradeKey> known, Graded graded) {
        return switch (graded) {
            case Graded.Trouble(String message, var report) -> {
                ProcessEnd.stopIfNear();
                yield new Result(handin, Status.TROUBLE, message);
            }
            case Graded.Verdict verdict -> {
                byte[] json = ScoreJson.bytes(verdict.card());
                GradeKey key =
                        known.orElseGet(() -> new GradeKey(ClassStore.UNREAD + Sha256.hex(json), identity));
                boolean isAsBefore = storeVerdict(key, verdict, json);
                file(run, handin, key, json);
                yield isAsBefore
                        ? Result.ofGrade(handin, Status.GRADED, json)
                        : new Result(handin, Status.DIFFERENT,
                                "the same submission, lab and grader gave two different scores");
            }
        };
    }

    /** @return whether the store had no other grade for the same key */
    private boolean storeVerdict(GradeKey key, Graded.Verdict verdict, byte[] scoreJson) {
        Map<String, String> chains = new TreeMap<>();
        verdict.traces().forEach((test, trace) -> chains.put(test, CausalChain.of(trace.run())));
        // The recordings go first: who finds the grade finds them, too.
        Scorecard told = Audience.STUDENT_FULL.of(verdict.card(), lab.manifest());
        new Recordings(store).keep(key, Audience.STUDENT_FULL.of(told, verdict.traces()));
        return store.keep(key, scoreJson, cost(verdict.run()), chains);
    }

    private static Attempt.Cost cost(RunReport run) {
        long millis = run.steps().stream().mapToLong(RunReport.Step::wallMillis).sum();
        long fuel = run.examined()
                .filter(ExaminationResult.Outcomes.class::isInstance)
                .map(ExaminationResult.Outcomes.class::cast)
                .map(outcomes -> outcomes.outcomes().stream().mapToLong(Outcome::fuelSpent).sum())
                .orElse(0L);
        return new Attempt.Cost(millis, fuel);
    }
}
