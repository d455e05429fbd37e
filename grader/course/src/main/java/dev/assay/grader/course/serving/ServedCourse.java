package dev.assay.grader.course.serving;

import dev.assay.grader.core.Grader;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.read.CourseJson;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.course.store.UploadRows;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.TextFile;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * A course while its server runs. Requests use its desks and its {@link #view}. Three threads do the rest, so that none
 * delays another: one records that the server is alive, one files and queues uploads, and one replaces the view and the
 * worker. Each survives a failure of the database or the disk, and continues from what is stored.
 */
public final class ServedCourse implements AutoCloseable {
    static final Duration BEAT = Duration.ofSeconds(2);
    private static final Duration BUSY_POLL = Duration.ofMillis(100);
    private static final Duration IDLE_POLL = Duration.ofMillis(500);
    private static final Duration MAX_CLOSING = Duration.ofSeconds(10);

    /** A beat waits for a minute before it gives up on a database that is down. Monitoring must learn of that sooner. */
    private static final Duration MAX_BEATING = Duration.ofSeconds(5);

    /** After a view, the thread rests this many times as long, so views take at most a fifth of one core. */
    private static final int REST_FACTOR = 4;

    private final Setup setup;
    private final InstantSource clock;
    private final ServerLog log;
    private final LiveLabs live;
    private final Views views;
    private final GradingLoop grading;
    private final StudentDesk students;
    private final UploadDesk uploads;
    private final MarkingDesk marking;
    private final DecisionDesk decisions;
    private final RequestDesk requests;
    private final SignIns signIns;
    private final Semaphore arrivals = new Semaphore(0);
    private final Semaphore closing = new Semaphore(0);
    private final List<Thread> threads = new CopyOnWriteArrayList<>();

    private volatile CourseView view;
    private volatile String recordedText;
    private volatile boolean isStoring = true;
    private volatile Optional<Instant> beatingSince = Optional.empty();
    private volatile boolean isClosed;
    private long restUntilNanos = System.nanoTime();

    /**
     * What a served course is built from.
     *
     * @param book has recorded the course file. The caller closes it, after the served course
     * @param place where that database is; see {@link ClassStore#open}
     * @param courseFile the file on disk, against whose folder the recorded paths are resolved
     * @param grader reads uploads and identifies labs, but never runs a submission
     * @param sandboxLevel this machine's, from 0 to 3
     * @param say gets messages for staff
     */
    public record Setup(
            Gradebook book,
            String place,
            Path courseFile,
            Grader grader,
            int sandboxLevel,
            LoadedLabs.Loader labs,
            Worker.Starter workers,
            InstantSource clock,
            Consumer<String> say) {}

    /**
     * Loads the labs and calculates the first view. Nothing runs in the background until {@link #start}.
     *
     * @throws UnusableDataException if the recorded course file cannot be used
     */
    public ServedCourse(Setup setup) throws IOException, UnusableDataException {
        this.setup = setup;
        clock = setup.clock();
        ClassStore store = setup.book().store();
        log = new ServerLog(setup.say());
        live = new LiveLabs(setup, log);
        views = new Views(setup, live, log);
        view = views.calculate(clock.instant());
        recordedText = live.text();
        grading = new GradingLoop(setup.book(), setup.grader(), log);
        students = new StudentDesk(() -> view, store, grading, clock);
        uploads = new UploadDesk(() -> view, store, setup.grader(), students, arrivals::release, clock);
        marking = new MarkingDesk(() -> view, store, this::replaceView, clock);
        decisions = new DecisionDesk(() -> view, setup.book(), this::replaceView);
        requests = new RequestDesk(() -> view, store, marking, decisions, clock);
        signIns = new SignIns(store, clock);
    }

    /** Starts the worker and the background threads. Call it once uploads can arrive, because that ends an outage. */
    public void start() {
        beat();
        repeat("assay-heartbeat", closing, () -> BEAT, this::beat);
        repeat("assay-grading", arrivals, () -> grading.waiting() > 0 ? BUSY_POLL : IDLE_POLL, this::grade);
        repeat("assay-views", closing, () -> IDLE_POLL, this::keepUpToDate);
    }

    private void repeat(String name, Semaphore wakeUp, Supplier<Duration> pause, Runnable task) {
        threads.add(Thread.ofPlatform().name(name).daemon().start(() -> {
            try {
                while (!isClosed) {
                    log.attempt(name, task::run);
                    if (wakeUp.tryAcquire(pause.get().toMillis(), TimeUnit.MILLISECONDS) && !isClosed) {
                        wakeUp.drainPermits();
                    }
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            }
        }));
    }

    /** One round of everything that the background threads do, for a course that was not {@linkplain #start started}. */
    public void step() {
        beat();
        grade();
        replaceView();
        supervise();
    }

    /**
     * A server that refuses uploads is as good as down. A nearly full disk may still take a beat, so after a failed
     * upload the beats pause for long enough to record an outage, unless another upload succeeds.
     */
    private void beat() {
        ClassStore store = setup.book().store();
        Instant now = clock.instant();
        ServerLog.Task task = uploads.hasFailedSince(now.minus(UploadRows.MAX_GAP))
                ? store::changes
                : () -> store.uploads().beat(now);
        beatingSince = Optional.of(now);
        isStoring = view.objection().isEmpty() && log.attempt("using the grade database", task);
        beatingSince = Optional.empty();
    }

    private void grade() {
        log.attempt("queueing uploads", () -> grading.step(view, clock.instant()));
    }

    private synchronized void keepUpToDate() {
        supervise();
        long start = System.nanoTime();
        if (start - restUntilNanos >= 0) {
            log.attempt("looking for changes", () -> {
                if (views.isOutdated(clock.instant())) {
                    replaceView();
                }
            });
            long end = System.nanoTime();
            restUntilNanos = end + REST_FACTOR * (end - start);
        }
    }

    private synchronized void supervise() {
        if (!isClosed) {
            live.supervise(clock.instant());
        }
    }

    private void replaceView() {
        log.attempt("calculating the grades", this::refresh);
        log.attempt("recording the database's position", setup.book().store()::checkpoint);
    }

    /**
     * Calculates a new view now, for staff who have just decided something.
     *
     * @throws StoreException if the database fails; the earlier view then stays
     */
    public synchronized CourseView refresh() {
        try {
            view = views.calculate(clock.instant());
        } catch (IOException | UnusableDataException e) {
            throw new UserFacingException("the course cannot be loaded: " + e.getMessage(), e);
        }
        recordedText = live.text();
        return view;
    }

    /** The latest view. A request should take it once. */
    public CourseView view() {
        return view;
    }

    /** Accepts uploads. */
    public UploadDesk uploads() {
        return uploads;
    }

    /** Shows assignments, uploads and grades. */
    public StudentDesk students() {
        return students;
    }

    /** Shows staff the work to mark, and stores their marks. */
    public MarkingDesk marking() {
        return marking;
    }

    /** Records instructors' decisions. */
    public DecisionDesk decisions() {
        return decisions;
    }

    /** Takes regrade requests and their answers. */
    public RequestDesk requests() {
        return requests;
    }

    /** How many submissions wait for a worker. */
    public int queueLength() {
        return grading.waiting();
    }

    /** The links, sessions and tokens. */
    public SignIns signIns() {
        return signIns;
    }

    /** The grade database. */
    public Gradebook gradebook() {
        return setup.book();
    }

    /** The clock by which uploads are timed. */
    public InstantSource clock() {
        return clock;
    }

    /** Whether uploads can be accepted, as far as the last write to the database shows. */
    public boolean isReady() {
        Instant overdue = clock.instant().minus(MAX_BEATING);
        return isStoring && !isClosed && beatingSince.filter(overdue::isAfter).isEmpty();
    }

    /** Whether the course file differs from the recorded one, which includes that it cannot be read. */
    public boolean isEdited() {
        try {
            String text = TextFile.read(setup.courseFile()).text();
            CourseJson.parse(setup.courseFile(), text);
            return !CourseJson.forStorage(text).equals(recordedText);
        } catch (IOException | UnusableDataException unusable) {
            return true;
        }
    }

    /** Stops the threads and the worker. Uploads without a score are graded after the next start. */
    @Override
    public void close() {
        isClosed = true;
        closing.release(threads.size());
        arrivals.release();
        try {
            for (Thread thread : threads) {
                if (!thread.join(MAX_CLOSING)) {
                    log.say(thread.getName() + " has not finished; the next start continues its work");
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        synchronized (this) {
            live.stopWorker();
        }
        log.attempt(
                "recording the server's stop",
                () -> setup.book().store().uploads().stop());
    }
}
