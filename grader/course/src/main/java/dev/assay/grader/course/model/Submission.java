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
    /** Precedes the digest of the score.json and upload hash of a submission whose sources were rejected. */
    public static final String UNREAD = "unread-";

    /** Stands for the digest of files that are missing, or that Assay failed to read. */
    public static final String NOT_RECEIVED = UNREAD + "waiting";

    private static final int SHOWN_DIGITS = 12;
    private static final String SERVER_ORIGIN = "upload:";

    /** Stored as the time of a repair's score. No source gives a time before 1970 with milliseconds. */
    private static final Optional<Instant> REPAIR_TIME = Optional.of(Instant.ofEpochMilli(-2));

    /** {@linkplain Identifier#bounded Bounds} the account. */
    public Submission {
        account = Identifier.bounded(account);
    }

    /** Identifies a submission in a lab, whichever run has delivered it. */
    public record Key(String account, String digest, Optional<Instant> submittedAt) {
        /** Whether it is that of a {@linkplain #ofRepair repair}, or of a {@linkplain #ofCopy copy} that could become one. */
        public boolean isRepair() {
            return submittedAt.equals(REPAIR_TIME);
        }
    }

    /** The repaired sources of an account's attempt. They are scored like a submission, but are no attempt. */
    public static Submission ofRepair(Decision.Repair repair) {
        return new Submission(repair.account(), repair.digest(), REPAIR_TIME, "", 0, 0);
    }

    /** A spare copy or a branch of an account, by the digest of its sources. It is scored in the same way as a repair. */
    public static Submission ofCopy(Submission upload, String sources) {
        return ofCopy(upload.account(), sources);
    }

    /** The same for an account that may have no upload. */
    public static Submission ofCopy(String account, String sources) {
        return new Submission(account, sources, REPAIR_TIME, "", 0, 0);
    }

    /** The origin of the {@link ServerUpload} with this id. */
    public static String originOfUpload(String id) {
        return SERVER_ORIGIN + id;
    }

    /** The id of the {@link ServerUpload} that it was filed from; empty if it came in another way. */
    public Optional<String> uploadId() {
        return line == 0 && origin.startsWith(SERVER_ORIGIN)
                ? Optional.of(origin.substring(SERVER_ORIGIN.length()))
                : Optional.empty();
    }

    /** The same submission under another digest. */
    public Submission withDigest(String other) {
        return new Submission(account, other, submittedAt, origin, sequence, line);
    }

    /** The same submission in another row of a roster. */
    public Submission atLine(long other) {
        return other == line ? this : new Submission(account, digest, submittedAt, origin, sequence, other);
    }

    /** The last part of its origin. */
    public String fileName() {
        return origin.substring(origin.lastIndexOf('/') + 1);
    }

    private Optional<CanvasName> canvasName() {
        return CanvasName.readings(fileName()).stream().findFirst();
    }

    /** Whether Canvas has put LATE into its name. */
    public boolean isMarkedLate() {
        return canvasName().filter(CanvasName::isLate).isPresent();
    }

    /**
     * Whether Canvas shows that the two were uploaded on different sides of the deadline, whatever their bytes are. If
     * the mark of one and the same file changes, the deadline has moved instead.
     */
    public boolean isOtherUploadThan(Submission other) {
        return isMarkedLate() != other.isMarkedLate()
                && canvasName()
                        .flatMap(own -> other.canvasName().filter(name -> name.fileNumber() != own.fileNumber()))
                        .isPresent();
    }

    /** Whether Canvas's file numbers show that it was uploaded before the other one. */
    public boolean precedes(Submission other) {
        return sequence > 0
                && sequence < other.sequence
                && canvasName().isPresent()
                && other.canvasName().isPresent();
    }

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
