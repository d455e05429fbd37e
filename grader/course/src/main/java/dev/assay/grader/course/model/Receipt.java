package dev.assay.grader.course.model;

import com.google.gson.Gson;
import dev.assay.grader.input.intake.IntakeReport;
import dev.assay.grader.input.io.Sha256;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What became of an upload's files. It is stored as a fact of the run that read the upload. {@link IntakeReport}
 * describes the lists.
 *
 * @param digest of the submission
 * @param time the submission's time as an ISO instant; empty if it has none
 * @param leftOut the digest under which the doubtful files are stored; empty if there are none
 * @param copies other versions of the work, whose sources are stored
 * @param isStarter whether the graded sources are known to be the untouched skeleton
 */
public record Receipt(
        String digest,
        String time,
        List<String> doubts,
        List<String> unwritten,
        List<String> notes,
        String leftOut,
        UploadIdentity identity,
        List<Copy> copies,
        boolean isStarter) {
    private static final Gson JSON = new Gson();

    /** Supplies the fields that a stored receipt may lack. */
    public Receipt {
        identity = Objects.requireNonNullElse(identity, UploadIdentity.UNKNOWN);
        copies = Objects.requireNonNullElse(copies, List.of());
    }

    /**
     * Another version of the work: where it is in the upload, and the digest of its {@code sources}.
     *
     * @param isOnlyWork whether it replaces a class that the graded sources leave unwritten
     */
    public record Copy(String place, String sources, boolean isOnlyWork) {
        /** The name of the setting with the digest of the repaired sources, after this copy's changes are applied. */
        public String settingFor(Decision.Repair repair) {
            return "copy %s of %s on %s".formatted(sources, repair.work(), repair.digest());
        }
    }

    /** The receipt for a submission that has just been read. */
    public static Receipt of(Submission submission, IntakeReport report, String leftOut) {
        boolean isFullyGraded = submission.wasRead()
                && report.doubts().isEmpty()
                && report.copies().isEmpty();
        List<Copy> copies = report.copies().stream()
                .map(copy -> new Copy(copy.place(), copy.sources().digest(), copy.isOnlyWork()))
                .toList();
        String ungraded = digestOf(leftOut + report.unkept(), copies);
        return new Receipt(
                submission.digest(),
                timeOf(submission),
                report.doubts(),
                report.unwritten(),
                report.notes(),
                leftOut,
                UploadIdentity.of(submission, report.upload(), isFullyGraded, leftOut, ungraded, report.design()),
                copies,
                report.isStarter());
    }

    /** Identifies the upload's spare copies and doubtful files. */
    public String ungradedDigest() {
        return identity.ungraded().isEmpty() ? digestOf(leftOut, copies) : identity.ungraded();
    }

    private static String digestOf(String doubtfulFiles, List<Copy> copies) {
        String all = doubtfulFiles + copies.stream().map(Copy::sources).sorted().toList();
        return Sha256.hex(all.getBytes(StandardCharsets.UTF_8));
    }

    /** Reads a fact of the kind {@link Fact.Kind#RECEIPT}. */
    public static Receipt of(Fact fact) {
        return JSON.fromJson(fact.value(), Receipt.class);
    }

    /** The value of a fact, with a change applied to the texts that may name a student. */
    public static String redacted(String value, UnaryOperator<String> change) {
        Receipt one = JSON.fromJson(value, Receipt.class);
        return JSON.toJson(new Receipt(
                one.digest,
                one.time,
                one.doubts.stream().map(change).toList(),
                one.unwritten,
                one.notes.stream().map(change).toList(),
                one.leftOut,
                one.identity,
                one.copies.stream()
                        .map(copy -> new Copy(change.apply(copy.place()), copy.sources(), copy.isOnlyWork()))
                        .toList(),
                one.isStarter));
    }

    /** The same findings for another reading of the upload. */
    public Receipt reissued(Submission submission, UploadIdentity known) {
        return new Receipt(
                submission.digest(), timeOf(submission), doubts, unwritten, notes, leftOut, known, copies, isStarter);
    }

    /** The same findings, with other classes as unwritten. */
    public Receipt withUnwritten(List<String> classes) {
        return new Receipt(digest, time, doubts, classes, notes, leftOut, identity, copies, isStarter);
    }

    /** The fact that stores it. */
    public Fact fact(String account) {
        return new Fact(account, Fact.Kind.RECEIPT, JSON.toJson(this));
    }

    /** The latest of an account's receipts for a submission. A roster may have changed its time since the upload was deleted. */
    public static Optional<Receipt> latest(List<Receipt> all, Submission submission) {
        String time = timeOf(submission);
        Optional<Receipt> atAnotherTime = Optional.empty();
        for (Receipt one : all.reversed()) {
            boolean isSame = one.digest.equals(submission.digest());
            if (isSame && one.time.equals(time)) {
                return Optional.of(one);
            } else if (isSame && atAnotherTime.isEmpty()) {
                atAnotherTime = Optional.of(one);
            }
        }
        return atAnotherTime;
    }

    /**
     * Identifies the work in an upload, including its doubtful files. Unlike the digest of an unreadable submission, it
     * does not depend on the version of the lab.
     */
    public static String work(Submission submission, Optional<Receipt> receipt) {
        return receipt.map(one -> one.identity.work())
                .filter(work -> !work.isEmpty())
                .orElseGet(() -> UploadIdentity.workOf(
                        submission, receipt.map(Receipt::leftOut).orElse("")));
    }

    private static String timeOf(Submission submission) {
        return submission.submittedAt().map(Instant::toString).orElse("");
    }
}
