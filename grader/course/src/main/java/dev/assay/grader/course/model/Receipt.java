package dev.assay.grader.course.model;

import com.google.gson.Gson;
import dev.assay.grader.intake.IntakeReport;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;

/**
 * What became of an upload's files. It is stored as a fact of the run that read the upload. {@link IntakeReport}
 * describes the lists.
 *
 * @param digest of the submission
 * @param time the submission's time as an ISO instant; empty if it has none
 * @param leftOut the digest under which the doubtful files are stored; empty if there are none
 */
public record Receipt(
        String digest, String time, List<String> doubts, List<String> unwritten, List<String> notes, String leftOut) {
    private static final Gson JSON = new Gson();

    /** The receipt for a submission that has just been read. */
    public static Receipt of(Submission submission, IntakeReport report, String leftOut) {
        return new Receipt(
                submission.digest(), timeOf(submission), report.doubts(), report.unwritten(), report.notes(), leftOut);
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
                one.leftOut));
    }

    /** The fact that stores it. */
    public Fact fact(String account) {
        return new Fact(account, Fact.Kind.RECEIPT, JSON.toJson(this));
    }

    /** The latest of an account's receipts for a submission. A roster may have changed its time since the upload was deleted. */
    public static Optional<Receipt> latest(List<Receipt> all, Submission submission) {
        List<Receipt> same = all.reversed().stream()
                .filter(one -> one.digest.equals(submission.digest()))
                .toList();
        return same.stream()
                .filter(one -> one.time.equals(timeOf(submission)))
                .findFirst()
                .or(() -> same.stream().findFirst());
    }

    /**
     * Identifies the work in an upload, including its doubtful files. Unlike the digest of an unreadable submission, it
     * does not depend on the version of the lab.
     */
    public static String work(Submission submission, Optional<Receipt> receipt) {
        String leftOut = receipt.map(Receipt::leftOut).orElse("");
        return (submission.wasRead() || leftOut.isEmpty() ? submission.digest() : Submission.UNREAD) + leftOut;
    }

    private static String timeOf(Submission submission) {
        return submission.submittedAt().map(Instant::toString).orElse("");
    }
}
