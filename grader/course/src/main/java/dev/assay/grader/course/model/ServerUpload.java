package dev.assay.grader.course.model;

import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * An upload that the course's server has accepted. It becomes an attempt when it is filed into a {@link Run}.
 *
 * @param id random, so that it cannot be guessed
 * @param account the key of the student's account, or of the instructor who made a trial
 * @param receivedAt the time that counts for lateness, cut to milliseconds
 * @param sha256 of the archive, in hexadecimal digits
 * @param sourceDigest identifies the sources that are graded; empty if there are none
 * @param designDigest identifies the design answers; empty if there are none
 * @param files the paths of the files that will be graded
 * @param idempotencyKey the client's name for its request; a long or unusual one is replaced with its digest
 * @param byStaff present if an instructor uploaded it for the student
 * @param isTrial whether it is an instructor's own, which is never filed and gets no grade
 * @param submission the {@linkplain Submission#digest digest} under which it was filed, if any
 */
public record ServerUpload(
        String id,
        String labId,
        String account,
        Instant receivedAt,
        String sha256,
        String sourceDigest,
        String designDigest,
        List<String> files,
        Optional<String> idempotencyKey,
        Optional<ByStaff> byStaff,
        boolean isTrial,
        boolean isFiled,
        Optional<String> submission) {
    private static final Pattern PLAIN_KEY = Pattern.compile("\\p{Graph}{1,64}");

    /**
     * Who uploaded for a student, and why.
     *
     * @param storedAt when that really happened, cut to milliseconds
     */
    public record ByStaff(String who, String reason, Instant storedAt) {
        /** Cuts the time to what the store keeps. */
        public ByStaff {
            storedAt = storedAt.truncatedTo(ChronoUnit.MILLIS);
        }
    }

    /** Brings the values into the form that the store keeps, so that an upload equals its stored copy. */
    public ServerUpload {
        if (submission.isPresent() && !isFiled) {
            throw new IllegalArgumentException("upload %s has a submission, but is not filed".formatted(id));
        }
        account = Identifier.bounded(account);
        receivedAt = receivedAt.truncatedTo(ChronoUnit.MILLIS);
        files = List.copyOf(files);
        idempotencyKey = idempotencyKey.map(ServerUpload::storedKey);
    }

    /** When it really arrived, whatever time an instructor has given it. */
    public Instant storedAt() {
        return byStaff.map(ByStaff::storedAt).orElse(receivedAt);
    }

    /** An idempotency key as it is stored, which fits into an index of either database. */
    public static String storedKey(String key) {
        return PLAIN_KEY.matcher(key).matches() ? key : Sha256.hex(key.getBytes(StandardCharsets.UTF_8));
    }
}
