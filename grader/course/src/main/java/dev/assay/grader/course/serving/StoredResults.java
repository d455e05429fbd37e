package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Scorecard;
import dev.assay.grader.course.model.GradeKey;
import dev.assay.grader.course.model.ServerUpload;
import dev.assay.grader.course.model.StoredGrade;
import dev.assay.grader.course.model.Submission;
import dev.assay.grader.course.store.ClassStore;
import dev.assay.grader.reports.ScoreJson;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Finds the scores of uploads: in the view if it has them, and else in the database, so that no result waits for a view.
 *
 * <p>A score is stored once for equal sources. If it appeared at once, a student would learn that a classmate has uploaded
 * the same. So no score is found sooner after an upload than grading it would take on an idle server.
 */
final class StoredResults {
    /** What filing, queueing and storing add to the time that a worker records. */
    private static final Duration OVERHEAD = Duration.ofMillis(500);

    private static final Duration FIRST_STEP = Duration.ofMillis(2500);
    private static final int STEP_FACTOR = 4;

    private final CourseView view;
    private final ClassStore store;
    private final ServedLab lab;
    private final Instant now;
    private final Map<String, Optional<Found>> byUpload = new HashMap<>();

    /** A score, whose card is the instructor's version. */
    record Found(GradeKey key, boolean isGraded, Duration gradingTime, Supplier<Scorecard> card) {
        /**
         * When an upload may show it. Code can signal what hidden tests do by running longer, so a limited upload waits
         * for the next of a few fixed steps.
         */
        Instant shownAt(ServerUpload upload, boolean isLimited) {
            if (upload.sourceDigest().isEmpty()) {
                return Instant.MIN;
            }
            Duration needed = gradingTime.plus(OVERHEAD);
            Duration wait = isLimited ? FIRST_STEP : needed;
            while (wait.compareTo(needed) < 0) {
                wait = wait.multipliedBy(STEP_FACTOR);
            }
            return upload.storedAt().plus(wait);
        }
    }

    /** For one request, and one thread. */
    StoredResults(CourseView view, ClassStore store, ServedLab lab, Instant now) {
        this.view = view;
        this.store = store;
        this.lab = lab;
        this.now = now;
    }

    /** The key under which an upload is, or will be, an attempt. */
    static Submission submission(ServerUpload upload) {
        String digest = upload.submission().orElse(upload.sourceDigest());
        return new Submission(upload.account(), digest, Optional.of(upload.receivedAt()), "", 0, 0);
    }

    /** An upload's score; empty if it has none, or must not show it yet. */
    Optional<Found> of(ServerUpload upload, boolean isLimited) {
        return stored(upload).filter(found -> !found.shownAt(upload, isLimited).isAfter(now));
    }

    /** An upload's score, even if it must not show it yet. */
    Optional<Found> stored(ServerUpload upload) {
        return byUpload.computeIfAbsent(
                upload.id(),
                _ -> inView(upload)
                        .map(grade -> new Found(
                                grade.key(),
                                grade.score().isGraded(),
                                Duration.ofMillis(grade.cost().millis()),
                                () -> ScoreJson.read(store.scoreJson(grade))))
                        .or(() -> inStore(submission(upload))));
    }

    /** Whether the view's grades take an upload's score into account, and its time has come. */
    boolean isInView(ServerUpload upload) {
        return inView(upload).isPresent() && of(upload, false).isPresent();
    }

    private Optional<StoredGrade> inView(ServerUpload upload) {
        return view.ledger().tried(lab.name(), submission(upload));
    }

    private Optional<Found> inStore(Submission submission) {
        Optional<GradeKey> key = submission.wasRead()
                ? Optional.of(new GradeKey(submission.digest(), lab.inputs()))
                : store.keyOfUnreadable(submission.digest());
        return key.flatMap(store::score)
                .map(ScoreJson::read)
                .map(card -> new Found(
                        key.get(), card.status() == Scorecard.Status.GRADED, store.gradingTime(key.get()), () -> card));
    }
}
