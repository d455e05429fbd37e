package dev.assay.grader.course.model;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
        /** A row that cannot be read any more, although its repository is there. The name is the row's origin. */
        LOST,
        /** A commit that was left out, because the clone has too many attempts. */
        TOO_MANY_ATTEMPTS,
        /**
         * The clone lacks the commits before this time. For this kind and the following ones, a finding with sources
         * says that those may be older than their time, and one without sources stands for the unread work.
         */
        SHALLOW,
        /** The commits before this time were not read, because there are too many. */
        TOO_MANY_COMMITS,
        /** Git could not read the commits, their files or all the branches before this time. */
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

    /** Whether other deadlines could make a reading keep other commits. */
    public boolean dependsOnDeadlines() {
        return kind == Kind.BRANCH || kind == Kind.UPSTREAM || kind == Kind.TOO_MANY_ATTEMPTS;
    }

    /** Whether fetching objects could settle it, even if no ref changes. */
    public boolean mayLackObjects() {
        return kind == Kind.LOST || kind == Kind.SHALLOW || kind == Kind.UNREADABLE;
    }

    /** The findings that some facts state. */
    public static Stream<CloneFinding> among(List<Fact> facts) {
        return facts.stream()
                .filter(fact -> fact.kind() == Fact.Kind.UNMERGED_BRANCHES)
                .flatMap(fact -> fact.value().lines().map(CloneFinding::parse));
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

    /** Reads a {@link #line}. */
    public static CloneFinding parse(String line) {
        String[] parts = line.split(" ", 4);
        return new CloneFinding(Kind.valueOf(parts[0]), parts[1], Instant.parse(parts[2]), parts[3]);
    }
}
