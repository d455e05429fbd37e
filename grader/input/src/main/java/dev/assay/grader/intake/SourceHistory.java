package dev.assay.grader.intake;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The commits of a repository that change a lab's graded sources. Commits that change only other files, other labs or
 * line endings are not listed.
 *
 * @param commits oldest first, at least one; the last has the same sources as the revision that was asked for
 * @param isComplete false if earlier commits could not be read, as in a shallow clone; the sources of the first commit
 *     may then be older than its time
 */
public record SourceHistory(List<Commit> commits, boolean isComplete) {
    /** Copies the list. */
    public SourceHistory {
        commits = List.copyOf(commits);
    }

    /**
     * A commit that changes the graded sources.
     *
     * @param id the full commit hash
     * @param committedAt by the committer's clock, so the times of a history are not necessarily ascending
     * @param path {@code git:DIR@id}, for {@link Intake#read}
     * @param digest the {@link SubmittedSources#digest} of its sources; empty if {@link Intake#read} rejects them
     */
    public record Commit(String id, Instant committedAt, String path, Optional<String> digest) {}
}
