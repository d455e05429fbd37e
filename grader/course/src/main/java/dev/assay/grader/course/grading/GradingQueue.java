package dev.assay.grader.course.grading;

import com.github.kagkarlsson.scheduler.ScheduledExecutionsFilter;
import com.github.kagkarlsson.scheduler.Scheduler;
import com.github.kagkarlsson.scheduler.SchedulerClient;
import com.github.kagkarlsson.scheduler.task.FailureHandler;
import com.github.kagkarlsson.scheduler.task.helper.OneTimeTask;
import com.github.kagkarlsson.scheduler.task.helper.Tasks;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.store.ClassStore;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Submissions that wait for a worker, on whatever machine it runs. They lie in the class's store, and so do their
 * grades. A worker that dies, or is silent for longer than its lease, loses what it had to others; if it wakes up and
 * finishes all the same, it files a grade that is there already, which changes nothing.
 */
public final class GradingQueue {
    private static final Duration HEARTBEAT = Duration.ofSeconds(5);
    /** So many heartbeats make a lease of 20 seconds. */
    private static final int MISSED_HEARTBEATS = 4;
    private static final Duration LOOK = Duration.ofMillis(250);
    /**
     * After this time db-scheduler deletes what its worker has no task for: after a century, never. That is work for
     * other workers, and the time counts from when it was put into the queue.
     */
    private static final Duration LEFT_TO_OTHERS = Duration.ofDays(36_500);
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final int TRIES = 5;

    private final ClassStore store;
    private final Set<Kind> kinds;
    private final SchedulerClient client;

    /**
     * What waits in a store for some kinds of work. Other kinds are left to those who can do them.
     *
     * @param store stays open for as long as this is used
     */
    public GradingQueue(ClassStore store, Collection<Kind> kinds) {
        this.store = store;
        this.kinds = Set.copyOf(kinds);
        this.client = SchedulerClient.Builder.create(
                        store.source(),
                        kinds.stream().map(kind -> task(kind, job -> {})).toList().toArray(OneTimeTask[]::new))
                .enablePriority()
                .build();
    }

    /**
     * By what a submission has to be graded.
     *
     * @param labId which lab it is for
     * @param labKey see {@link GradeInputs#labKey}; so are the others
     */
    public record Kind(String labId, String labKey, String graderVersion, String jdk) {
        private static final String BETWEEN = " | ";

        /** The kind of work that a lab is for those who have this version of everything. */
        static Kind of(String labId, GradeInputs identity) {
            return new Kind(labId, identity.labKey(), identity.graderVersion(), identity.jdk());
        }

        private static Optional<Kind> named(String task) {
            String[] words = task.split(Pattern.quote(BETWEEN), 4);
            return words.length == 4
                    ? Optional.of(new Kind(words[0], words[1], words[2], words[3]))
                    : Optional.empty();
        }

        private String task() {
            return String.join(BETWEEN, labId, labKey, graderVersion, jdk);
        }

        GradeInputs identity() {
            return GradeInputs.ofKey(labKey, graderVersion, jdk);
        }
    }

    /**
     * Something to be graded.
     *
     * @param submission its digest
     */
    public record Job(Kind kind, String submission) {
        GradeKey key() {
            return new GradeKey(submission, kind.identity());
        }
    }

    private static OneTimeTask<Void> task(Kind kind, Consumer<Job> grade) {
        return Tasks.oneTime(kind.task())
                .onFailure(FailureHandler.<Void>maxRetries(TRIES).retryEvery(PAUSE).thenRemove())
                .execute((instance, context) -> grade.accept(new Job(kind, instance.getId())));
    }

    /** Workers take the jobs of the higher priority first, and otherwise the oldest. */
    public enum Priority {
        /** An update or a regrade, which may have hundreds of jobs. */
        BATCH,
        /** A student waits for this one result. */
        PROMPT
    }

    /** Puts something of these kinds into the queue, unless it is there. */
    public void add(Job job) {
        add(job, Priority.BATCH);
    }

    /** The same with a priority. A job that is there keeps its own. */
    public void add(Job job, Priority priority) {
        store.retrying(() -> client.scheduleIfNotExists(
                task(job.kind(), one -> {}).instanceBuilder(job.submission()).priority(priority.ordinal()).build(),
                Instant.now()));
    }

    /** What waits or is being graded of these kinds. What has failed too often is not in it. */
    public Set<Job> open() {
        return store.retrying(() -> kinds.stream()
                .flatMap(kind -> client.getScheduledExecutionsForTask(
                                kind.task(), Void.class, ScheduledExecutionsFilter.all()).stream()
                        .map(one -> new Job(kind, one.getTaskInstance().getId())))
                .collect(Collectors.toSet()));
    }

    /** Whether any worker has stored a score for a job. */
    public boolean hasScore(Job job) {
        return store.score(job.key()).isPresent();
    }

    /** Of which other kinds something waits. */
    public Set<Kind> others() {
        return store.queuedTasks().stream()
                .flatMap(task -> Kind.named(task).stream())
                .filter(kind -> !kinds.contains(kind))
                .collect(Collectors.toSet());
    }

    /** Work that goes on until somebody ends it. */
    public interface Work {
        /** Takes nothing new, and returns when what has begun is finished. */
        void end();
    }

    /**
     * Begins to work off the queue.
     *
     * @param atOnce how many submissions at the same time, at least 1
     * @param grade grades one and files the grade; what throws is tried again, here or elsewhere
     */
    public Work work(int atOnce, Consumer<Job> grade) {
        return work(atOnce, grade, HEARTBEAT);
    }

    /** @param heartbeat how often a worker says that it lives; every second time it tidies up the queue */
    Work work(int atOnce, Consumer<Job> grade, Duration heartbeat) {
        List<OneTimeTask<Void>> tasks = kinds.stream().map(kind -> task(kind, job -> patiently(grade, job))).toList();
        Scheduler scheduler = Scheduler.create(store.source(), tasks.toArray(OneTimeTask[]::new))
                .threads(atOnce)
                .enablePriority()
                .pollingInterval(LOOK)
                .heartbeatInterval(heartbeat)
                .missedHeartbeatsLimit(MISSED_HEARTBEATS)
                .deleteUnresolvedAfter(LEFT_TO_OTHERS)
                .build();
        scheduler.start();
        return scheduler::stop;
    }

    /** Whoever has trouble rests before the next one, or they would take everything from those who have none. */
    private static void patiently(Consumer<Job> grade, Job job) {
        try {
            grade.accept(job);
        } catch (RuntimeException trouble) {
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
            throw trouble;
        }
    }
}
