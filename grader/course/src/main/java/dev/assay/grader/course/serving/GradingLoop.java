package dev.assay.grader.course.serving;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.ClassGrading;
import dev.assay.grader.course.grading.FairQueue;
import dev.assay.grader.course.grading.FairQueue.Purpose;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.UploadFiling;
import dev.assay.grader.input.io.UserFacingException;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.stream.Collectors;

/** Turns stored uploads into attempts with scores. It starts from what the database has, so a restart loses nothing. */
final class GradingLoop {
    private static final Duration FILING_PAUSE = Duration.ofSeconds(5);

    private final Gradebook book;
    private final Grader grader;
    private final ServerLog log;
    private final Map<String, CountDownLatch> changes = new ConcurrentHashMap<>();
    private final Set<String> queuedTrials = new HashSet<>();

    /** When to try again, by the id of each upload that could not be filed. */
    private final Map<String, Instant> unfileable = new ConcurrentHashMap<>();

    private Map<String, GradeInputs> inputs = Map.of();
    private volatile FairQueue queue;
    private CourseView lastView;

    GradingLoop(Gradebook book, Grader grader, ServerLog log) {
        this.book = book;
        this.grader = grader;
        this.log = log;
        queue = new FairQueue(List.of(), grader, book.store());
    }

    /** Files new uploads, queues what lacks a score, and collects the workers' scores. */
    synchronized void step(CourseView view, Instant now) {
        if (view.objection().isPresent()) {
            return;
        }
        follow(view);
        List<ServerUpload> unfiled = book.store().uploads().unfiled();
        unfileable.keySet().retainAll(unfiled.stream().map(ServerUpload::id).collect(Collectors.toSet()));
        for (Assignment assignment : view.assignments().values()) {
            Map<Boolean, List<ServerUpload>> byIsTrial = unfiled.stream()
                    .filter(one -> one.labId().equals(assignment.name()))
                    .collect(Collectors.partitioningBy(ServerUpload::isTrial));
            for (ServerUpload trial : byIsTrial.get(true)) {
                if (queuedTrials.add(trial.id())) {
                    queue.add(assignment.name(), StoredResults.submission(trial), Purpose.TRIAL);
                }
            }
            List<ServerUpload> attempts = byIsTrial.get(false);
            if (attempts.stream().anyMatch(one -> !now.isBefore(unfileable.getOrDefault(one.id(), now)))
                    && !log.attempt("filing the uploads for " + assignment.name(), () -> file(assignment))) {
                attempts.forEach(one -> unfileable.put(one.id(), now.plus(FILING_PAUSE)));
            }
        }
        queue.step(now, submission -> signal(submission.account()));
    }

    private void file(Assignment assignment) throws IOException {
        Set<String> failures = new TreeSet<>();
        for (ClassGrading.Result one : UploadFiling.file(assignment, grader, book)) {
            if (one.status() == ClassGrading.Status.RECEIVED) {
                queue.add(assignment.name(), one.submission(), Purpose.UPLOAD);
            } else {
                failures.add(one.message());
            }
        }
        if (!failures.isEmpty()) {
            throw new UserFacingException(String.join("; ", failures), null);
        }
    }

    /** Takes over a view's labs, and whatever it shows without a score, such as the work of a killed server. */
    @SuppressWarnings("ReferenceEquality") // Each calculation makes a new view.
    private void follow(CourseView view) {
        if (view == lastView) {
            return;
        }
        Map<String, GradeInputs> current = new HashMap<>();
        view.labs().forEach((name, lab) -> current.put(name, lab.inputs()));
        if (!current.equals(inputs)) {
            queue = new FairQueue(view.assignments().values(), grader, book.store());
            inputs = current;
            queuedTrials.clear();
        }
        for (String name : current.keySet()) {
            for (Submission one : view.ledger().ungraded(name)) {
                if (one.isReceived() && !queue.has(name, one)) {
                    queue.add(name, one, one.uploadId().isPresent() ? Purpose.UPLOAD : Purpose.BACKGROUND);
                }
            }
        }
        lastView = view;
    }

    /** Whether grading an upload has failed, and will be tried again. */
    boolean isDelayed(ServerUpload upload) {
        return (!upload.isFiled() && unfileable.containsKey(upload.id()))
                || queue.isDelayed(StoredResults.submission(upload).digest());
    }

    int waiting() {
        return queue.size();
    }

    /** Opens when the state of one of an account's uploads may have changed. Get it before reading that state. */
    CountDownLatch nextChange(String account) {
        return changes.computeIfAbsent(account, _ -> new CountDownLatch(1));
    }

    private void signal(String account) {
        Optional.ofNullable(changes.remove(account)).ifPresent(CountDownLatch::countDown);
    }
}
