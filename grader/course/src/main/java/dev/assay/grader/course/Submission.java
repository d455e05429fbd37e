package dev.assay.grader.course;

import java.time.Instant;
import java.util.Optional;

/**
 * A graded submission as it counts for one student.
 *
 * @param account the key of the account under which it is stored: the student's, a teammate's or a group's
 * @param key what its grade depends on
 * @param scoreDigest identifies its score.json among those under that key
 * @param storedAt its time as the source gave it
 * @param submittedAt its time after the instructor's corrections
 * @param retiming the action that changed its time; empty if none did
 * @param withdrawal the action that withdrew it; empty if it counts
 */
public record Submission(
        String account,
        GradeKey key,
        String scoreDigest,
        Optional<Instant> storedAt,
        Optional<Instant> submittedAt,
        Provenance provenance,
        Optional<Entry> retiming,
        Optional<Entry> withdrawal) {
    private static final int SHOWN_DIGITS = 12;

    /** The file or path as the source named it; empty if unknown. */
    public String origin() {
        return provenance.origin();
    }

    /** The digest of its sources. */
    public String digest() {
        return key.submission();
    }

    /** Whether its sources could be read, and so can be graded again. */
    public boolean wasRead() {
        return !digest().startsWith(ClassStore.UNREAD);
    }

    /** The beginning of a digest, as commands show it. */
    public static String abbreviate(String digest) {
        return digest.substring(0, Math.min(SHOWN_DIGITS, digest.length()));
    }
}
