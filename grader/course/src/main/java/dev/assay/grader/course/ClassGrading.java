package dev.assay.grader.course;

import dev.assay.grader.Grader;
import dev.assay.grader.Parallel;
import dev.assay.grader.UserFacingException;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Lab;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Grades what a class has handed in for a lab, several submissions at once, each as if it were alone. What the store
 * knows already is not graded again, so a run after an interrupted one continues it, and nothing that is wrong with one
 * submission keeps the others from their grades.
 */
public final class ClassGrading {
    private static final int POLL_MILLIS = 250;

    private final Lab lab;
    private final ClassStore store;
    private final SubmissionGrading grading;

    /**
     * @param lab as the course has it, with its key and its overrides
     * @param grader grades what is new
     * @param store has the grades of what is known, and gets the new ones
     */
    public ClassGrading(Lab lab, Grader grader, ClassStore store) {
        this.lab = lab;
        this.store = store;
        this.grading = new SubmissionGrading(lab, grader, store);
    }

    /** The work that this is, for those who share a queue. */
    public GradingQueue.Kind kind() {
        return GradingQueue.Kind.of(lab.manifest().id(), grading.identity());
    }

    /** What has become of something that was handed in. */
    public enum Status {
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
     * What has become of one submission.
     *
     * @param message what there is to say about it; empty if nothing
     */
    public record Result(Handin handin, Status status, String message) {
        /** @param graded its status unless its grade is that it cannot be graded */
        static Result ofGrade(Handin handin, Status graded, byte[] scoreJson) {
            StoredScore score = StoredScore.read(scoreJson);
            return score.isGraded()
                    ? new Result(handin, graded, "")
                    : new Result(handin, Status.UNGRADABLE, score.problem().orElse(""));
        }

        /** The same result with what the intake has left out, unless there is something worse to say. */
        Result noting(String notes) {
            return message.isEmpty() ? new Result(handin, status, notes) : this;
        }

        /** What fails for one submission leaves the others alone; without a store nobody gets a grade. */
        static Result orTrouble(Handin handin, Supplier<Result> work) {
            try {
                return work.get();
            } catch (RuntimeException | Error failure) {
                return trouble(handin, failure);
            }
        }

        private static Result trouble(Handin handin, Throwable failure) {
            if (failure instanceof StoreException fatal) {
                throw fatal;
            }
            ProcessEnd.stopIfNear();
            return new Result(
                    handin,
                    Status.TROUBLE,
                    failure instanceof UserFacingException ? failure.getMessage() : failure.toString());
        }
    }

    /** Is told of every result, one after the other, on the thread that has it. */
    public interface Watcher {
        /** @param count how many results there are by now, this one included */
        void done(Result result, int count);
    }

    /**
     * Grades them all. What a student has handed in without a time is graded one after the other, so that the last in
     * the list is also the latest for the store.
     *
     * @param threads how many submissions at the same time, at least 1
     * @param isAnew whether what the store knows is graded again, and compared
     * @return the results, in the order of what was handed in
     * @throws StoreException if the store fails; what is in it by then stays
     */
    public List<Result> grade(List<Handin> handins, int threads, boolean isAnew, Watcher watcher) {
        Run run = start(handins);
        List<Result> results = grade(run, handins, threads, isAnew, watcher);
        run.finish(false);
        return results;
    }

    private Run start(List<Handin> handins) {
        List<Fact> facts = handins.stream().flatMap(handin -> Fact.of(handin.student()).stream()).toList();
        return store.history().start(lab.manifest().id(), "", Optional.empty(), facts, List.of());
    }

    /** The same as {@link #grade(List, int, boolean, Watcher)} in a run that the caller starts and finishes. */
    public List<Result> grade(Run run, List<Handin> handins, int threads, boolean isAnew, Watcher watcher) {
        store.expect(lab.manifest().id(), handins);
        ProgressCount count = new ProgressCount(watcher);
        Result[] results = new Result[handins.size()];
        Parallel.map(oneAfterTheOther(handins), threads, places -> {
            for (int place : places) {
                Handin handin = handins.get(place);
                results[place] = count.tell(Result.orTrouble(handin, () -> grading.grade(run, handin, isAnew)));
            }
            return places;
        });
        return List.of(results);
    }

    /** Places in the list that have to wait for each other, in the order of the first of them. */
    private static List<List<Integer>> oneAfterTheOther(List<Handin> handins) {
        Map<Object, List<Integer>> places = new LinkedHashMap<>();
        for (int place = 0; place < handins.size(); place++) {
            Handin handin = handins.get(place);
            Object key = handin.submittedAt().isEmpty() ? handin.student().id() : (Integer) place;
            places.computeIfAbsent(key, unused -> new ArrayList<>()).add(place);
        }
        return List.copyOf(places.values());
    }

    /**
     * Lets workers grade them, on whatever machines they run, and waits until all have a grade.
     *
     * @param queue of the same store, for this {@link #kind}
     * @return the results, in the order in which they came
     * @throws StoreException if the store fails; what is in it by then stays
     */
    public List<Result> gradeByWorkers(List<Handin> handins, GradingQueue queue, Watcher watcher)
            throws InterruptedException {
        Run run = start(handins);
        List<Result> results = gradeByWorkers(run, handins, queue, watcher);
        run.finish(false);
        return results;
    }

    /**
     * The same as {@link #gradeByWorkers(List, GradingQueue, Watcher)} in a run that the caller starts and finishes.
     */
    public List<Result> gradeByWorkers(Run run, List<Handin> handins, GradingQueue queue, Watcher watcher)
            throws InterruptedException {
        store.expect(lab.manifest().id(), handins);
        List<Result> results = new ArrayList<>();
        ProgressCount count = new ProgressCount(watcher);
        List<QueuedHandin> queued = new ArrayList<>();
        for (Handin handin : handins) {
            try {
                queued.add(enqueue(handin, queue));
            } catch (Rejected rejected) {
                // Nothing of it would run anywhere, so it can be judged here.
                results.add(count.tell(Result.orTrouble(handin, () -> grading.grade(run, handin, false))));
            } catch (RuntimeException | Error failure) {
                results.add(count.tell(Result.trouble(handin, failure)));
            }
        }
        while (!queued.isEmpty()) {
            List<QueuedHandin> finished = finished(queued, queue.open());
            queued.removeAll(finished);
            finished.forEach(one -> results.add(count.tell(resultOf(run, one))));
            if (!queued.isEmpty()) {
                Thread.sleep(POLL_MILLIS);
            }
        }
        return results;
    }

    /**
     * Something that was handed in, and the job that grades it. Each is an object of its own, since the same may be
     * handed in twice.
     */
    private static final class QueuedHandin {
        private final Handin handin;
        private final GradingQueue.Job job;
        /** What will have become of it when its job is gone. */
        private final Status status;

        private final String notes;

        QueuedHandin(Handin handin, GradingQueue.Job job, Status status, String notes) {
            this.handin = handin;
            this.job = job;
            this.status = status;
            this.notes = notes;
        }
    }

    private QueuedHandin enqueue(Handin handin, GradingQueue queue) throws Rejected {
        SubmittedSources submission = grading.read(handin);
        String notes = SubmissionGrading.notes(submission);
        GradingQueue.Job job = new GradingQueue.Job(kind(), submission.digest());
        if (store.reusableScore(job.key()).isPresent()) {
            return new QueuedHandin(handin, job, Status.KNOWN, notes);
        }
        store.keep(submission);
        queue.add(job);
        return new QueuedHandin(handin, job, Status.GRADED, notes);
    }

    /** Those without an open job, but for what has no time and stands behind something of the same student that has. */
    private static List<QueuedHandin> finished(List<QueuedHandin> queued, Set<GradingQueue.Job> open) {
        List<QueuedHandin> finished = new ArrayList<>();
        Set<String> waitingStudents = new HashSet<>();
        for (QueuedHandin one : queued) {
            boolean isUntimed = one.handin.submittedAt().isEmpty();
            String student = one.handin.student().id();
            if (!open.contains(one.job) && !(isUntimed && waitingStudents.contains(student))) {
                finished.add(one);
            } else if (isUntimed) {
                waitingStudents.add(student);
            }
        }
        return finished;
    }

    /** A worker stores the grade before its job goes, so it is there now, unless no worker could grade it. */
    private Result resultOf(Run run, QueuedHandin finished) {
        GradeKey key = finished.job.key();
        Optional<byte[]> scoreJson = store.score(key);
        if (scoreJson.isEmpty()) {
            return new Result(finished.handin, Status.TROUBLE,
                    "no worker could grade it; see the workers' output for the reason");
        }
        grading.file(run, finished.handin, key, scoreJson.get());
        return Result.ofGrade(finished.handin, finished.status, scoreJson.get()).noting(finished.notes);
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
