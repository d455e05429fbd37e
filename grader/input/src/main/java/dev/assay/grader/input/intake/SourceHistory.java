package dev.assay.grader.input.intake;

import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * The commits of a repository that change a lab's graded sources. Commits that change only other files, other labs or
 * line endings are not listed.
 *
 * @param commits oldest first, at least one; the last has the same sources as the revision that was asked for
 * @param extent unless it is complete, the sources of the first commit may be older than its time
 */
public record SourceHistory(List<Commit> commits, Extent extent) {
    /** Copies the list. */
    public SourceHistory {
        commits = List.copyOf(commits);
    }

    /** How far back the commits were read. */
    public enum Extent {
        COMPLETE,
        /** The repository lacks the earlier commits. */
        SHALLOW,
        /** The repository lacks the sources of an earlier commit, as a partial clone does. */
        MISSING_OBJECTS,
        /** Reading stopped after 10,000 commits. */
        TOO_LONG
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
