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
import dev.assay.grader.score.Points;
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

    /** What the intake has left out of a submission, for the instructor; empty if nothing. */
    private static String notes(SubmittedSources submission) {
        return submission.notes().stream()
                .map(note -> (note.file().isEmpty() ? "" : note.file() + ": ") + note.message())
                .collect(Collectors.joining("; "));
    }

    /** Stores a submission's sources. One that cannot be read gets its score at once, because nothing of it is kept. */
    Received receive(Delivery delivery) {
        Handin handin = delivery.handin();
        try {
            SubmittedSources submission = intake.read(handin.path());
            store.keep(submission);
            return new Received(handin, Reading.Row.of(delivery, submission.digest()), notes(submission), Optional.empty());
        } catch (Rejected rejected) {
            ProcessEnd.stopIfNear();
            return rejected.kind() == Rejected.Kind.USAGE ? missing(delivery, rejected) : receiveUnreadable(delivery);
        }
    }

    private Received receiveUnreadable(Delivery delivery) {
        try {
            Graded.Verdict verdict = verdict(grader.grade(lab, delivery.handin().path(), Grader.Watcher.NOBODY));
            byte[] json = ScoreJson.bytes(verdict.card());
            GradeKey key = new GradeKey(ClassStore.UNREAD + Sha256.hex(json), identity);
            storeVerdict(key, verdict, json);
            return new Received(delivery.handin(), Reading.Row.of(delivery, key.submission()), "", Optional.empty());
        } catch (Rejected gone) {
            return missing(delivery, gone);
        }
    }

    private static Received missing(Delivery delivery, Rejected why) {
        return Received.failed(delivery, new Result(delivery.handin(), Status.MISSING, why.getMessage()));
    }

    /** Whether a submission has sources, and no score that could be reused. */
    boolean needsGrading(Received received) {
        String digest = received.row().submission();
        return !digest.startsWith(ClassStore.UNREAD) && store.reusableScore(new GradeKey(digest, identity)).isEmpty();
    }

    /**
     * Grades a submission unless the store has its score, and makes that score count.
     *
     * @param isAnew whether it is graded although the store has its score, and compared with that
     */
    Result grade(Received received, boolean isAnew) {
        if (received.failure().isPresent()) {
            return received.failure().get();
        }
        String digest = received.row().submission();
        if (digest.startsWith(ClassStore.UNREAD)) {
            return file(received, store.keyOfUnreadable(digest).orElseThrow());
        }
        GradeKey key = new GradeKey(digest, identity);
        if (!isAnew && !needsGrading(received)) {
            file(received, key);
            return new Result(received.handin(), Status.KNOWN, received.notes());
        }
        Graded.Verdict verdict = verdictOn(digest);
        byte[] json = ScoreJson.bytes(verdict.card());
        Optional<byte[]> first = store.score(key)
                .filter(stored -> verdict.card().lab().canVary() && !StoredScore.read(stored).dependsOnMachine());
        if (first.isPresent()) {
            Result kept = file(received, key);
            return StoredScore.read(first.get()).score() == verdict.card().score()
                    ? kept
                    : new Result(received.handin(), Status.DIFFERENT,
                            "scored %s this time; results can vary in the standard runtime, and the first one counts"
                                    .formatted(Points.words(verdict.card().score())));
        }
        boolean isAsBefore = storeVerdict(key, verdict, json);
        store.note(lab.manifest().id(), received.handin(), key, json);
        return isAsBefore
                ? Result.ofGrade(received.handin(), Status.GRADED, json).noting(received.notes())
                : new Result(received.handin(), Status.DIFFERENT,
                        "the same submission, lab and grader gave two different scores");
    }

    /** Makes a stored score count for a submission. */
    Result file(Received received, GradeKey key) {
        Optional<byte[]> json = store.score(key);
        if (json.isEmpty()) {
            return new Result(received.handin(), Status.TROUBLE,
                    "no worker could grade it; see the workers' output for the reason");
        }
        store.note(lab.manifest().id(), received.handin(), key, json.get());
        return Result.ofGrade(received.handin(), Status.GRADED, json.get()).noting(received.notes());
    }

    /**
     * Grades a submission that is in the store, unless its grade is there, too.
     *
     * @throws UserFacingException if Assay fails and there is no grade
     */
    void gradeStored(GradingQueue.Job job) {
        if (store.reusableScore(job.key()).isEmpty()) {
            Graded.Verdict verdict = verdictOn(job.submission());
            storeVerdict(job.key(), verdict, ScoreJson.bytes(verdict.card()));
        }
    }

    private Graded.Verdict verdictOn(String digest) {
        SubmittedSources submission = store.submission(digest).orElseThrow(
                () -> new UserFacingException("submission " + digest + " is not in the grade database", null));
        return verdict(grader.grade(lab, submission, Grader.Watcher.NOBODY));
    }

    private static Graded.Verdict verdict(Graded graded) {
        return switch (graded) {
            case Graded.Trouble trouble -> throw new UserFacingException(trouble.message(), null);
            case Graded.Verdict verdict -> verdict;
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
