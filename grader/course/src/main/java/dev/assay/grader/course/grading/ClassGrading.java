package dev.assay.grader.course.grading;

import dev.assay.grader.core.Grader;
import dev.assay.grader.course.ProcessEnd;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.model.Upload;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.StoreException;
import dev.assay.grader.input.intake.DiskFailure;
import dev.assay.grader.input.io.Parallel;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.Lab;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Grades what a class has handed in for a lab, several submissions at once, each as if it were alone. What the store
 * knows already is not graded again, so a run after an interrupted one continues it, and nothing that is wrong with one
 * submission keeps the others from their grades.
 */
public final class ClassGrading {
    private static final int POLL_MILLIS = 250;

    private final Lab lab;
    private final Grader grader;
    private final ClassStore store;
    private final SubmissionGrading grading;

    /**
     * @param grader grades what is new
     * @param store has the grades of what is known, and gets the new ones
     */
    public ClassGrading(Assignment assignment, Grader grader, ClassStore store) {
        this.lab = assignment.lab();
        this.grader = grader;
        this.store = store;
        this.grading = new SubmissionGrading(assignment, grader, store);
    }

    /** The work that this is, for those who share a queue. */
    public GradingQueue.Kind kind() {
        return GradingQueue.Kind.of(lab.manifest().id(), grading.identity());
    }

    /** What has become of something that was handed in. */
    public enum Status {
        /** Its sources are stored, and it has yet to be graded. */
        RECEIVED,
        /** It was graded now. */
        GRADED,
        /** Its grade was in the store. */
        KNOWN,
        /** It has a grade, which is that it cannot be graded. */
        UNGRADABLE,
        /** There is nothing where it should be. */
        MISSING,
        /** There is no grade, through no fault of the submission; the next run tries again. */
        TROUBLE,
        /** It was graded again, and not as before. Both grades are kept, and somebody has to find out why. */
        DIFFERENT
    }

    /**
     * What has become of one submission so far.
     *
     * @param student the account that submitted it
     * @param message why it failed, or else what was left out of it; empty if there is nothing to say
     * @param receipt present if the upload has just been read
     */
    public record Result(Student student, Submission submission, Status status, String message, Optional<Receipt> receipt) {
        /** A result without a receipt. */
        public Result(Student student, Submission submission, Status status, String message) {
            this(student, submission, status, message, Optional.empty());
        }

        /** A submission that an earlier command has stored. */
        public static Result stored(Submission submission) {
            return new Result(Student.of(submission.account()), submission, Status.RECEIVED, "");
        }

        /** An upload whose sources are not stored. */
        public static Result unreceived(Upload upload, Status status, String message) {
            return new Result(upload.student(), upload.stored(Submission.NOT_RECEIVED), status, message);
        }

        /** The same result with another receipt, and under that receipt's digest. */
        public Result withReceipt(Receipt other) {
            return new Result(student, submission.withDigest(other.digest()), status, message, Optional.of(other));
        }

        Result with(Status next, String why) {
            return new Result(student, submission, next, why);
        }

        Result graded(byte[] scoreJson) {
            StoredScore score = StoredScore.read(scoreJson);
            return with(score.isGraded() ? Status.GRADED : Status.UNGRADABLE,
                    score.problem().filter(problem -> !score.isGraded() && !problem.isEmpty()).orElse(message));
        }

        /** What fails for one submission leaves the others alone; without a store nobody gets a grade. */
        Result orTrouble(Supplier<Result> work) {
            try {
                return work.get();
            } catch (StoreException fatal) {
                throw fatal;
            } catch (RuntimeException | Error failure) {
                ProcessEnd.stopIfNear();
                return with(
                        Status.TROUBLE,
                        failure instanceof UserFacingException || failure instanceof DiskFailure
                                ? failure.getMessage()
                                : failure.toString());
            }
        }
    }

    /** Is told of every result, one after the other, on the thread that has it. */
    public interface Watcher {
        /** @param count how many results there are by now, this one included */
        void done(Result result, int count);
    }

    /**
     * Reads submissions into the store, without grading them.
     *
     * @param threads how many at the same time, at least 1
     * @throws StoreException if the store fails
     */
    public List<Result> receive(List<Upload> uploads, int threads) {
        return Parallel.map(
                uploads,
                threads,
                upload -> Result.unreceived(upload, Status.TROUBLE, "").orTrouble(() -> grading.receive(upload)));
    }

    /**
     * Grades submissions whose run is stored.
     *
     * @param threads how many submissions at the same time, at least 1
     * @return the results, in the same order
     * @throws StoreException if the store fails; what is in it by then stays
     */
    public List<Result> grade(List<Result> submissions, int threads, Watcher watcher) {
        grader.resources().expect(submissions.stream().filter(grading::needsGrading));
        ProgressCount count = new ProgressCount(watcher);
        return Parallel.map(submissions, threads,
                one -> count.tell(one.orTrouble(() -> grading.grade(one))));
    }

    /**
     * Lets workers grade them, on whatever machines they run, and waits until all have a grade.
     *
     * @return the results, in the order in which they came
     * @throws StoreException if the store fails; what is in it by then stays
     */
    public List<Result> gradeByWorkers(List<Result> submissions, Watcher watcher) throws InterruptedException {
        return gradeByWorkers(submissions, watcher, _ -> true);
    }

    /**
     * The same, but it waits only as long as that is worthwhile.
     *
     * @param keepsWaiting gets the time since the last result
     * @return the results, in which the submissions that are still queued have the status {@link Status#RECEIVED}
     */
    public List<Result> gradeByWorkers(List<Result> submissions, Watcher watcher, Predicate<Duration> keepsWaiting)
            throws InterruptedException {
        GradingQueue queue = new GradingQueue(store, List.of(kind()));
        List<Result> results = new ArrayList<>();
        ProgressCount count = new ProgressCount(watcher);
        Map<GradingQueue.Job, List<Result>> queued = new LinkedHashMap<>();
        for (Result one : submissions) {
            if (grading.needsGrading(one)) {
                GradingQueue.Job job = new GradingQueue.Job(kind(), one.submission().digest());
                queue.add(job);
                queued.computeIfAbsent(job, _ -> new ArrayList<>()).add(one);
            } else {
                results.add(count.tell(one.orTrouble(() -> grading.grade(one))));
            }
        }
        long lastResultNanos = System.nanoTime();
        while (!queued.isEmpty() && keepsWaiting.test(Duration.ofNanos(System.nanoTime() - lastResultNanos))) {
            Thread.sleep(POLL_MILLIS);
            // A worker stores the score before its job leaves the queue.
            Set<GradingQueue.Job> open = queue.open();
            for (GradingQueue.Job job : queued.keySet().stream().filter(one -> !open.contains(one)).toList()) {
                queued.remove(job).forEach(one -> results.add(count.tell(grading.file(one, job.key()))));
                lastResultNanos = System.nanoTime();
            }
        }
        queued.values().forEach(results::addAll);
        return results;
    }

    /**
     * Grades one submission from the queue, and stores the grade.
     *
     * @param job of this {@link #kind}
     * @throws UserFacingException if Assay fails and there is no grade
     */
    public void gradeJob(GradingQueue.Job job) {
        try {
            grading.gradeStored(job);
        } catch (UserFacingException failure) {
            throw failure;
        } catch (RuntimeException | Error failure) {
            throw new UserFacingException(
                    "submission %s could not be graded: %s".formatted(Submission.abbreviate(job.submission()), failure), failure);
        }
    }

    /** What work for this lab needs that is not here, in words: the lab, the grader, Java; empty if nothing is. */
    public String difference(GradingQueue.Kind other) {
        return other.identity().differenceTo(grading.identity());
    }
}
