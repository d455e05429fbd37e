package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.SkeletonVersions;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Revision;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.Source;
import dev.assay.grader.course.read.CourseJson;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps the loaded labs and the worker in step with the database. Both follow the recorded course file, so a half-saved
 * edit changes nothing. Not safe for use by several threads.
 */
final class LiveLabs {
    private static final Duration FIRST_PAUSE = Duration.ofSeconds(1);
    private static final int MAX_DOUBLINGS = 6;

    /** A worker that has lived this long was healthy, and is replaced at once. */
    private static final Duration HEALTHY = Duration.ofMinutes(1);

    private static final Duration RELOAD_PAUSE = Duration.ofSeconds(30);

    private final ServedCourse.Setup setup;
    private final ServerLog log;

    private List<Object> recorded = List.of();
    private String text;
    private CourseFile course;
    private LoadedLabs labs;
    private Map<String, GradeInputs> inputs = Map.of();
    private String textOfLabs;
    private Optional<Instant> reloadAt = Optional.empty();

    private Optional<Worker> worker = Optional.empty();
    private Instant startedAt = Instant.EPOCH;
    private Instant startAt = Instant.MIN;
    private int deaths;

    LiveLabs(ServedCourse.Setup setup, ServerLog log) {
        this.setup = setup;
        this.log = log;
    }

    /**
     * Loads the labs if a ledger has another course file or lab. If that fails, the earlier labs stay.
     *
     * @return whether the course or its labs have changed
     * @throws IOException if the first loading fails
     */
    boolean follow(Ledger ledger, Instant now) throws IOException, UnusableDataException {
        Revision revision = ledger.revision("", Source.Role.COURSE)
                .orElseThrow(() -> new IllegalStateException("no course file is recorded"));
        List<Object> current = new ArrayList<>(List.of(revision.number(), revision.digest()));
        for (String name : ledger.course().orElseThrow().labs().keySet()) {
            current.add(ledger.setting(/* labId= */ name, /* name= */ Setting.LAB_DIGEST));
            current.add(ledger.setting(name, SkeletonVersions.LATEST));
        }
        if (current.equals(recorded)
                && reloadAt.filter(time -> !time.isAfter(now)).isEmpty()) {
            return false;
        }
        text = setup.book().store().readings().content(revision);
        course = CourseJson.parse(setup.courseFile(), text);
        if (labs == null) {
            load();
        } else {
            reloadAt = log.attempt("loading the labs", this::load)
                    ? Optional.empty()
                    : Optional.of(now.plus(RELOAD_PAUSE));
        }
        recorded = current;
        return true;
    }

    /** Most edits, such as an extension, change no lab, and leave the worker at its jobs. */
    private void load() throws IOException {
        LoadedLabs loaded = setup.labs().load(course);
        Map<String, GradeInputs> identities = new HashMap<>();
        loaded.assignments()
                .forEach(one -> identities.put(one.name(), setup.grader().identity(one.lab())));
        if (!identities.equals(inputs)) {
            stopWorker();
            startAt = Instant.MIN;
        }
        labs = loaded;
        inputs = Map.copyOf(identities);
        textOfLabs = text;
    }

    /** Starts a worker if there is none. One that keeps dying is replaced after a growing pause. */
    void supervise(Instant now) {
        if (worker.filter(one -> !one.isAlive()).isPresent()) {
            stopWorker();
            deaths = now.isBefore(startedAt.plus(HEALTHY)) ? deaths + 1 : 1;
            startAt = now.plus(pause());
            // The new worker reads the labs' files again, and takes only jobs for the same versions.
            reloadAt = Optional.of(now);
            log.say("the worker has ended, and is being replaced");
        }
        if (worker.isEmpty() && !now.isBefore(startAt)) {
            startedAt = now;
            if (!log.attempt(
                    "starting the worker",
                    () -> worker = Optional.of(setup.workers().start(textOfLabs)))) {
                deaths++;
                startAt = now.plus(pause());
            }
        }
    }

    private Duration pause() {
        return deaths < 2 ? Duration.ZERO : FIRST_PAUSE.multipliedBy(1L << Math.min(deaths - 2, MAX_DOUBLINGS));
    }

    boolean needsReload(Instant now) {
        return reloadAt.filter(time -> !time.isAfter(now)).isPresent();
    }

    void stopWorker() {
        worker.ifPresent(Worker::stop);
        worker = Optional.empty();
    }

    /** The recorded course file's text. */
    String text() {
        return text;
    }

    CourseFile course() {
        return course;
    }

    LoadedLabs labs() {
        return labs;
    }

    GradeInputs inputs(String name) {
        return inputs.get(name);
    }
}
