package dev.assay.grader.course.grading;

import dev.assay.grader.core.Grader;
import dev.assay.grader.course.grading.ClassGrading.Result;
import dev.assay.grader.course.grading.GradingQueue.Job;
import dev.assay.grader.course.grading.GradingQueue.Priority;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.store.ClassStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;

/**
 * Feeds the {@link GradingQueue} for the course's server, and makes the workers' scores count. Each account has one job
 * there at a time, so one student's endless loops occupy only one of the workers' threads. A job that the workers give up
 * is queued again after a growing pause.
 *
 * <p>It keeps nothing that the database cannot tell again after a restart. Only {@link #isDelayed} and {@link #size}
 * may be called from other threads.
 */
public final class FairQueue {
    static final Duration FIRST_PAUSE = Duration.ofSeconds(15);
    private static final int MAX_DOUBLINGS = 7;

    private final Map<String, SubmissionGrading> labs = new HashMap<>();
    private final Map<String, GradingQueue.Kind> kinds = new HashMap<>();
    private final GradingQueue queue;
    private final Map<Key, Waiting> waiting = new LinkedHashMap<>();
    private final Set<String> delayed = ConcurrentHashMap.newKeySet();
    private volatile int size;

    /** Why something is graded. */
    public enum Purpose {
        /** A student waits for the result. */
        UPLOAD,
        /** An instructor waits for the result, which counts for nobody. */
        TRIAL,
        /** Nobody waits at a page, so it comes last. */
        BACKGROUND
    }

    private record Key(String labId, Submission.Key submission) {}

    private record Owner(String account, Priority priority) {}

    private static final class Waiting {
        private final String labId;
        private final Submission submission;
        private final Purpose purpose;
        private boolean isQueued;
        private int failures;
        private Instant notBefore = Instant.MIN;

        Waiting(String labId, Submission submission, Purpose purpose) {
            this.labId = labId;
            this.submission = submission;
            this.purpose = purpose;
        }

        Owner owner() {
            return new Owner(submission.account(), purpose == Purpose.BACKGROUND ? Priority.BATCH : Priority.PROMPT);
        }
    }

    /** A queue for these assignments. The grader only identifies the labs, and never grades. */
    public FairQueue(Collection<Assignment> assignments, Grader grader, ClassStore store) {
        for (Assignment one : assignments) {
            SubmissionGrading grading = new SubmissionGrading(one, grader, store);
            labs.put(one.name(), grading);
            kinds.put(one.name(), GradingQueue.Kind.of(one.lab().manifest().id(), grading.identity()));
        }
        queue = new GradingQueue(store, Set.copyOf(kinds.values()));
    }

    /** Adds a stored submission of one of the assignments, unless it is waiting already. */
    public void add(String labId, Submission submission, Purpose purpose) {
        if (!labs.containsKey(labId) || !submission.isReceived()) {
            throw new IllegalArgumentException("%s of %s cannot be graded here".formatted(submission.digest(), labId));
        }
        waiting.putIfAbsent(new Key(labId, submission.key()), new Waiting(labId, submission, purpose));
        size = waiting.size();
    }

    /** Whether a submission has been added, and has no score yet. */
    public boolean has(String labId, Submission submission) {
        return waiting.containsKey(new Key(labId, submission.key()));
    }

    /**
     * Collects the scores of finished jobs, and then queues each account's next one.
     *
     * @param changed gets each submission that now has a score or is delayed
     * @throws StoreException if the database fails; the next call continues
     */
    public void step(Instant now, Consumer<Submission> changed) {
        if (waiting.isEmpty()) {
            return;
        }
        Set<Job> open = queue.open();
        Set<Owner> busy = new HashSet<>();
        for (Waiting one : List.copyOf(waiting.values())) {
            if (one.isQueued && open.contains(job(one))) {
                busy.add(one.owner());
            } else if (one.isQueued) {
                // A worker stores the score before its job leaves the queue.
                collect(one, now);
                changed.accept(one.submission);
            }
        }
        for (Waiting one : List.copyOf(waiting.values())) {
            if (one.isQueued || busy.contains(one.owner()) || now.isBefore(one.notBefore)) {
                continue;
            }
            if (labs.get(one.labId).needsGrading(Result.stored(one.submission))) {
                queue.add(job(one), one.owner().priority());
                one.isQueued = true;
                busy.add(one.owner());
            } else {
                collect(one, now);
                changed.accept(one.submission);
            }
        }
    }

    private void collect(Waiting one, Instant now) {
        if (makeCount(one)) {
            waiting.remove(new Key(one.labId, one.submission.key()));
            delayed.remove(one.submission.digest());
            size = waiting.size();
        } else {
            one.isQueued = false;
            one.notBefore = now.plus(FIRST_PAUSE.multipliedBy(1L << Math.min(one.failures++, MAX_DOUBLINGS)));
            delayed.add(one.submission.digest());
        }
    }

    /** Returns whether there is a score. */
    private boolean makeCount(Waiting one) {
        if (one.purpose == Purpose.TRIAL) {
            return queue.hasScore(job(one));
        }
        SubmissionGrading grading = labs.get(one.labId);
        Result stored = Result.stored(one.submission);
        Result result = stored.orTrouble(
                () -> one.submission.wasRead() ? grading.file(stored, job(one).key()) : grading.grade(stored));
        return result.status() != ClassGrading.Status.TROUBLE;
    }

    private Job job(Waiting one) {
        return new Job(kinds.get(one.labId), one.submission.digest());
    }

    /** Whether the workers have failed to grade the sources with this digest, which will be tried again. */
    public boolean isDelayed(String digest) {
        return delayed.contains(digest);
    }

    /** How many submissions have no score yet. */
    public int size() {
        return size;
    }
}
