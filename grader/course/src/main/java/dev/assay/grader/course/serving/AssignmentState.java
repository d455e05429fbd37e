package dev.assay.grader.course.serving;

import java.time.Instant;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.Optional;

/**
 * An assignment as one reader may see it. While the daily limit hides a result, it has nothing that depends on that
 * result.
 *
 * @param deadline the reader's own
 * @param freeDaysLeft empty if the reader never had any, or if the number would reveal a hidden result
 * @param resultsLeft how many more hidden results the reader could see now; {@link #UNLIMITED} if no limit applies
 * @param nextResultAt present if no results are left
 * @param whyClosed present if the reader cannot upload
 * @param lateCost present if an upload now needs a confirmation
 * @param uploads the reader's and their group's, newest first
 * @param countingUpload the id of the upload that counts; empty if none does, or if that is not known or not shown yet
 * @param grade present after the reader's deadline, if the grade is released
 */
public record AssignmentState(
        String labId,
        String title,
        Optional<ZonedDateTime> deadline,
        Optional<Integer> freeDaysLeft,
        int resultsLeft,
        Optional<Instant> nextResultAt,
        Optional<String> group,
        Optional<String> howToSubmit,
        Optional<String> whyClosed,
        Optional<String> lateCost,
        List<UploadState> uploads,
        Optional<String> countingUpload,
        Optional<Grade> grade) {

    /** The results that are left for staff, in a lab without hidden tests, and once no attempt can earn points. */
    public static final int UNLIMITED = Integer.MAX_VALUE;

    /** A final grade, with the numbers as the exports write them, and how many comments markers have published. */
    public record Grade(String points, String max, List<String> sentences, int comments) {}

    /** Whether the daily limit applies to the reader. */
    public boolean hasDailyLimit() {
        return resultsLeft != UNLIMITED;
    }
}
