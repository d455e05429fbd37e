package dev.assay.grader.course.serving;

import dev.assay.grader.core.score.Scorecard;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * An upload as one reader may see it.
 *
 * @param uploader the name of the student, or of the instructor who made a trial
 * @param files the paths of the files that are graded; {@link StudentDesk#file} numbers them from 0
 * @param notes sentences about the upload, such as that it is late
 * @param limitedUntil present if it is {@link State#LIMITED}: the next time at which a limited result appears
 * @param score present if it is {@link State#GRADED}: the student's version
 * @param publicResults present if it is {@link State#LIMITED}: a scorecard without the hidden tests
 */
public record UploadState(
        String id,
        String labId,
        String uploader,
        Instant receivedAt,
        String sha256,
        List<String> files,
        List<String> notes,
        State state,
        Optional<Instant> limitedUntil,
        Optional<Scorecard> score,
        Optional<Scorecard> publicResults) {

    /** How far an upload's result is. */
    public enum State {
        /** It has no score yet. */
        WAITING,
        /** It has a result, which may be that it cannot be graded. */
        GRADED,
        /** It counts, but the daily limit hides the results of its hidden tests. */
        LIMITED,
        /** Grading has failed through no fault of the student, and will be tried again. */
        DELAYED
    }

    /** Checks that it has only the results that its state allows. */
    public UploadState {
        boolean isLimited = state == State.LIMITED;
        if (score.isPresent() != (state == State.GRADED)
                || publicResults.isPresent() != isLimited
                || limitedUntil.isPresent() != isLimited) {
            throw new IllegalArgumentException("the results of upload %s do not fit %s".formatted(id, state));
        }
    }
}
