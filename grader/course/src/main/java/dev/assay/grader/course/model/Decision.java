package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Something that staff have decided, or a student has requested. Decisions never change stored submissions or scores. They are applied when
 * the database is read, so all except {@link Erased} can be undone. Accounts are keys, and points are hundredths.
 */
public sealed interface Decision {
    /**
     * A student's submission.
     *
     * @param storedAt its time as the source gave it; empty to mean these sources at any time
     * @param upload see {@link Attempt#upload}; it matters only without a time, and never for a correction
     */
    record SubmissionRef(String labId, String account, String digest, Optional<Instant> storedAt, String upload) {
        /** A reference without the key of an upload. */
        public SubmissionRef(String labId, String account, String digest, Optional<Instant> storedAt) {
            this(labId, account, digest, storedAt, "");
        }

        /** Whether it refers to this submission, whose upload has this key. */
        public boolean matches(Submission other, String otherUpload) {
            return digest.equals(other.digest())
                    && (storedAt.isEmpty() ? upload.equals(otherUpload) : storedAt.equals(other.submittedAt()));
        }
    }

    /** A decision about one submission. */
    sealed interface AboutSubmission extends Decision {
        /** The submission that it is about. */
        SubmissionRef submission();
    }

    /** A submission no longer counts for a student. */
    record Withdraw(SubmissionRef submission) implements AboutSubmission {}

    /** A submission has another time. */
    record Retime(SubmissionRef submission, Instant time) implements AboutSubmission {}

    /**
     * A submission has another score.
     *
     * @param testId empty for the total
     * @param points empty if the computed points count again
     * @param computed the points that were corrected; empty if they were not recorded
     * @param testMax the test's maximum at that time; empty for the total, or if it was not recorded
     * @param share the fraction from which the points were rounded; empty if they were given as a number
     * @param isFloor whether the points are only the least total that these sources get
     */
    record Correct(
            SubmissionRef submission,
            Optional<String> testId,
            Optional<Integer> points,
            Optional<Integer> computed,
            Optional<Integer> testMax,
            Optional<Share> share,
            boolean isFloor)
            implements AboutSubmission {}

    /**
     * Sources that staff have edited are graded in place of an attempt's own.
     *
     * @param work see {@link Attempt#work}
     * @param digest of the edited sources; empty if the attempt's own count again
     * @param deduction on the assignment's scale, at least 0
     * @param reason the student reads it; may be empty. It is stored as the reason of its entry
     * @param doubts what the intake has found in the edited sources
     */
    record Repair(
            String labId, String account, String work, String digest, int deduction, String reason, List<String> doubts)
            implements Decision {
        /** The decision that ends a repair. */
        public static Repair none(String labId, String account, String work) {
            return new Repair(labId, account, work, "", 0, "", List.of());
        }

        public boolean isNone() {
            return digest.isEmpty();
        }
    }

    /** Nothing that a run has read counts any longer. */
    record WithdrawRun(long run) implements Decision {}

    /** Two accounts belong to one student. If no source has the first, it is an alias for as long as the link counts. */
    record Link(String from, String to) implements Decision {}

    /** Two accounts belong to different students. */
    record Separate(String one, String other) implements Decision {}

    /** A student has left the course. */
    record Drop(String account) implements Decision {}

    /**
     * Manual points that were stored without a rubric, which was possible until version 0.12.0.
     *
     * @param recipient an account, or the name of a group
     */
    record Award(String labId, String recipient, boolean isGroup, String item, int points, Place place)
            implements Decision {}

    /**
     * A problem no longer blocks.
     *
     * @param problem its id and name, for the history
     * @param evidence a digest for each accepted case
     */
    record Accept(String problem, List<String> evidence) implements Decision {}

    /**
     * A score was examined with {@code class dispute}. This changes nothing.
     *
     * @param isConfirmed whether the regrade gave the same result
     */
    record Disputed(String labId, String account, String testId, boolean isConfirmed) implements Decision {}

    /** Something that a marker or a student has entered in the browser about the work of an account. */
    sealed interface Review extends Decision {
        /** The assignment. */
        String labId();

        /** For a mark, the account that submitted the marked attempt. Otherwise the student who asked. */
        String account();
    }

    /** Fills or clears one slot of a student's marks for one piece of work. */
    sealed interface Marking extends Review {
        /** What the marker was reading. */
        MarkedWork work();

        /** Names the item or the comment. A later mark in the same slot replaces this one. */
        String slot();

        /** The points or the text, as a marker would enter them; empty if they were removed. */
        String value();

        /** Whether it removes the points or the comment. */
        default boolean isCleared() {
            return value().isEmpty();
        }
    }

    /** Points for a rubric item, which are negative for a deduction; empty to remove them. */
    record ItemPoints(String labId, String account, MarkedWork work, String item, Optional<Integer> points)
            implements Marking {
        @Override
        public String slot() {
            return slotOf(item);
        }

        /** The slot of the item with this name. */
        public static String slotOf(String name) {
            return "item " + name.toLowerCase(Locale.ROOT);
        }

        @Override
        public String value() {
            return points.map(StoredScore::points).orElse("");
        }
    }

    /** A comment, whose text is stored as the reason of its entry. An empty text deletes the comment with this id. */
    record Comment(String labId, String account, MarkedWork work, String id, LineComment content) implements Marking {
        @Override
        public String slot() {
            return "comment " + id;
        }

        @Override
        public String value() {
            return content.text();
        }
    }

    /** Students see a lab's marks and comments from the browser, including those that are entered later. */
    record Publish(String labId) implements Decision {}

    /**
     * A student asks for a regrade. Their text is the reason of its entry.
     *
     * @param subject a test's id, or the name of a rubric item
     */
    record Request(String labId, String account, boolean isAboutTest, String subject) implements Review {}

    /** Staff answer the request with this number. Their text is the reason of its entry. */
    record Answer(String labId, String account, long request) implements Review {}

    /** An earlier entry no longer applies. */
    record Undo(long entry) implements Decision {}

    /** A student's data was deleted. The entry does not say whose. */
    record Erased() implements Decision {}
}
