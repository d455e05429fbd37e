package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;

/**
 * An {@link Upload} as it is stored. The components that both have mean the same.
 *
 * @param account the key of the account that submitted it
 * @param digest identifies its sources, unless it starts with {@link #UNREAD}
 */
public record Submission(
        String account, String digest, Optional<Instant> submittedAt, String origin, long sequence, long line) {
    /** Precedes the digest of the score.json of a submission whose sources were rejected. */
    public static final String UNREAD = "unread-";

    /** Stands for the digest of files that are missing, or that Assay failed to read. */
    public static final String NOT_RECEIVED = UNREAD + "waiting";

    private static final int SHOWN_DIGITS = 12;

    /** Identifies a submission in a lab, whichever run has delivered it. */
    public record Key(String account, String digest, Optional<Instant> submittedAt) {}

    /** What identifies it. */
    public Key key() {
        return new Key(account, digest, submittedAt);
    }

    /** Whether its files were read, or were judged unreadable. */
    public boolean isReceived() {
        return !digest.equals(NOT_RECEIVED);
    }

    /** Whether its sources could be read, and so can be graded again. */
    public boolean wasRead() {
        return !digest.startsWith(UNREAD);
    }

    /** The beginning of a digest, as commands show it. */
    public static String abbreviate(String digest) {
        return digest.substring(0, Math.min(SHOWN_DIGITS, digest.length()));
    }
}
