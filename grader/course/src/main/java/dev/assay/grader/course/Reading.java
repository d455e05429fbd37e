package dev.assay.grader.course;

import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;

/**
 * Everything that a source says. It is stored as a {@link Run} in one transaction, before anything is graded.
 *
 * @param rows in the order of the source
 */
public record Reading(Source source, List<Fact> facts, List<Row> rows) {
    /** Copies the lists. Of rows for the same attempt, the last one stays. */
    public Reading {
        facts = List.copyOf(facts);
        LinkedHashMap<List<Object>, Row> distinct = new LinkedHashMap<>();
        rows.forEach(row -> distinct.putLast(row.attempt(), row));
        rows = List.copyOf(distinct.values());
    }

    /**
     * A submission that a source delivers.
     *
     * @param account the key of the account that submitted it
     * @param submission the digest of its sources, or {@link #NOT_RECEIVED}
     * @param origin see {@link Delivery}; so are the following
     */
    public record Row(
            String account, String submission, Optional<Instant> submittedAt, String origin, long sequence, long line) {
        /** Stands for the digest of files that are missing, or that Assay failed to read. */
        public static final String NOT_RECEIVED = ClassStore.UNREAD + "waiting";

        /** The row for a delivery whose sources have this digest. */
        public static Row of(Delivery delivery, String digest) {
            return new Row(
                    delivery.handin().student().id(),
                    digest,
                    delivery.handin().submittedAt(),
                    delivery.origin(),
                    delivery.sequence(),
                    delivery.line());
        }

        /** Whether its files were read, or were judged unreadable. */
        public boolean isReceived() {
            return !submission.equals(NOT_RECEIVED);
        }

        /** Equal for the rows of any runs that deliver the same attempt. */
        List<Object> attempt() {
            return List.of(account, submission, submittedAt);
        }
    }
}
