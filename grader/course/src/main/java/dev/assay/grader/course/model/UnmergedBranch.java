package dev.assay.grader.course.model;

import java.time.Instant;

/**
 * A branch of a clone with commits that the graded branch lacks. A squash merge leaves such a branch too.
 *
 * @param sources the digest of the lab's sources in its last commit
 * @param committedAt the time of that commit, by the student's clock
 */
public record UnmergedBranch(String sources, Instant committedAt, String name) {
    /** The form in which a {@link Fact} stores it. */
    public String line() {
        return sources + " " + committedAt + " " + name;
    }

    /** Reads a {@link #line}. */
    public static UnmergedBranch parse(String line) {
        String[] parts = line.split(" ", 3);
        return new UnmergedBranch(parts[0], Instant.parse(parts[1]), parts[2]);
    }
}
