package dev.assay.grader.course.model;

import java.time.Instant;

/**
 * A push to a repository's default branch.
 *
 * @param pushedAt by GitHub's clock
 * @param isRecorded false if GitHub had no record of it, so that its time is that of the last push to any branch
 * @param sequence orders the pushes of one second
 * @param submission the digest of its sources
 * @param posted the description of the last status that was posted for it; empty if none was
 */
public record Push(
        long repository,
        String account,
        String commit,
        Instant pushedAt,
        boolean isRecorded,
        int sequence,
        String submission,
        String posted) {
    /**
     * A student's repository.
     *
     * @param id GitHub's number for it, which survives a rename
     * @param account the key of the account that its name stands for, or last stood for
     * @param readVersion what GitHub's listing said when it was last read completely; empty if it never was
     * @param failure why some of its pushes are not stored; empty if all are
     */
    public record Repository(long id, String account, String readVersion, String failure) {}
}
