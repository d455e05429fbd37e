package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * A push to a repository's default branch.
 *
 * @param pushedAt by GitHub's clock
 * @param isRecorded false if GitHub had no record of it, so that its time is that of the last push to any branch
 * @param sequence orders the pushes of one second
 * @param submission the digest of its sources
 * @param pusher the login that GitHub recorded for it; empty if unknown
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
        String pusher,
        String posted) {
    /** The key of the attempt that it is, if it is one. */
    public Submission.Key key() {
        return new Submission.Key(account, submission, Optional.of(pushedAt));
    }

    /**
     * The last commit of a branch other than the default branch, even if that branch was deleted.
     *
     * @param name {@code NAME@{TIME}}, as in git, for an earlier version that the branch had at that time
     * @param submission the digest of its sources, or of the first push that brought its work to the default branch
     * @param pushedAt when the branch got its sources, by GitHub's clock; empty if GitHub has no record of that
     * @param isPosted whether the commit has the status that says that it is not graded
     */
    public record Branch(
            String name,
            String commit,
            String submission,
            Optional<Instant> pushedAt,
            boolean isDeleted,
            boolean isPosted) {
        /** The name for the version that a branch had until a push at this time. Git allows no such name. */
        public static String nameAt(String branch, Instant time) {
            return branch + "@{" + time + "}";
        }

        /** The time in the name of an earlier version; empty for a branch's last commit. */
        public Optional<Instant> asOf() {
            int start = name.indexOf("@{");
            return start < 0
                    ? Optional.empty()
                    : Optional.of(Instant.parse(name.substring(start + 2, name.length() - 1)));
        }
    }

    /**
     * A student's repository.
     *
     * @param id GitHub's number for it, which survives a rename
     * @param account the key of the account that its name stands for, or last stood for
     * @param readVersion what GitHub's listing said when it was last read completely; empty if it never was
     * @param failure why some of its pushes are not stored; empty if all are
     */
    public record Repository(long id, String account, String readVersion, String failure, List<Branch> branches) {
        private static final String MISSING = "missing since ";

        /** Whether GitHub's last complete listing lacked it. */
        public boolean isMissing() {
            return readVersion.startsWith(MISSING);
        }

        /** The same repository after a listing without it. It is read again when it returns. */
        public Repository missing(Instant now) {
            return isMissing() ? this : new Repository(id, account, MISSING + now, failure, branches);
        }
    }
}
