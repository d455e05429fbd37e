package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;

/**
 * What is stored of a secret that gives access to the course's server. The secret itself is never stored.
 *
 * @param digest the SHA-256 of the secret, in hexadecimal
 * @param account the key of the student's account, or of the member of staff
 * @param label what its owner calls a token; empty for the other kinds
 * @param expiresAt empty if it works until it is revoked
 */
public record Credential(
        String digest, Kind kind, String account, String label, Instant createdAt, Optional<Instant> expiresAt) {

    /** What a secret is good for. The names are stored. */
    public enum Kind {
        /** A student's link, which opens any number of sessions. */
        LINK,
        /** A link that opens one session. It stays stored afterwards, as the record that its owner was invited. */
        STAFF_LINK,
        /** A link that opens one session within minutes, and is no invitation. */
        SHORT_LINK,
        /** A browser's cookie, which only pages accept. */
        SESSION,
        /** A bearer token, which only the API accepts. */
        TOKEN
    }

    /** Whether it has not expired. */
    public boolean isValidAt(Instant now) {
        return expiresAt.map(now::isBefore).orElse(true);
    }
}
