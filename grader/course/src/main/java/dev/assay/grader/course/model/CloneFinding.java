package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Something in a student's clone that is not among its attempts, or a part of its history that was not read.
 *
 * @param sources the digest of the lab's sources there; empty text if they were not read
 * @param time by the student's clock
 * @param name a branch, or what git has reported; may be empty
 */
public record CloneFinding(Kind kind, String sources, Instant time, String name) {
    /** The names are stored. */
    public enum Kind {
        /** A version on a branch with commits that the graded branch lacks. A squash merge leaves such a branch too. */
        BRANCH,
        /** A version that {@code git pull} would add to the graded branch. */
        UPSTREAM,
        /** The files in the working tree, with the time of the last commit. */
        UNCOMMITTED,
        /** The last commit of a clone whose edited files a roster's row names. The name is the digest of those files. */
        COMMITTED,
        /** A commit that was left out, because the clone has too many attempts. */
        TOO_MANY_ATTEMPTS,
        /**
         * The clone lacks the commits before this time. For this kind and the following ones, a finding with sources
         * says that those may be older than their time, and one without sources stands for the unread work.
         */
        SHALLOW,
        /** The commits before this time were not read, because there are too many. */
        TOO_MANY_COMMITS,
        /** Git could not list the commits or all the branches before this time. */
        UNREADABLE
    }

    /** Whether it says that the attempt with these sources and this time may have been finished earlier. */
    public boolean doubtsTimeOf(Submission attempt) {
        return hidesEarlierCommits()
                && sources.equals(attempt.digest())
                && attempt.submittedAt().equals(Optional.of(time));
    }

    /** Whether the history before its time is unknown. */
    public boolean hidesEarlierCommits() {
        return kind.compareTo(Kind.SHALLOW) >= 0;
    }

    /** The form in which a {@link Fact} stores it. */
    public String line() {
        return String.join(" ", kind.name(), sources, time.toString(), name.replaceAll("\\R", " "));
    }

    /** The value of a fact, with a change applied to the names, because a branch may be named after a teammate. */
    public static String redacted(String lines, UnaryOperator<String> change) {
        return lines.lines()
                .map(CloneFinding::parse)
                .map(one -> new CloneFinding(one.kind, one.sources, one.time, change.apply(one.name)).line())
                .collect(Collectors.joining("\n"));
    }

    /** Reads a {@link #line}. Schema 11 stored only branches, without a kind. */
    public static CloneFinding parse(String line) {
        String[] parts = (Character.isUpperCase(line.charAt(0)) ? line : Kind.BRANCH + " " + line).split(" ", 4);
        return new CloneFinding(Kind.valueOf(parts[0]), parts[1], Instant.parse(parts[2]), parts[3]);
    }
}
