package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CloneFinding;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.course.model.Submission;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the doubts about clones that may not show all of a student's commits, or that show more. */
final class CloneDoubts {
    private static final String LOST_REMARK =
            "it can no longer be read, so the grade is for the code that it had earlier; fetch it, or fix its row";
    /** A finding with the account whose clone has it. */
    record Found(String account, CloneFinding finding) {
        Submission sources() {
            return Submission.ofCopy(account, finding.sources());
        }

        /** The attempts with the same sources. Those that staff have withdrawn are included. */
        List<Attempt> copies(Inquiry grade) {
            return grade
                    .ledger()
                    .submissions(grade.labId())
                    .get(grade.mark().student().id())
                    .stream()
                    .filter(one -> one.digest().equals(finding.sources()))
                    .toList();
        }
    }

    private CloneDoubts() {}

    /** Oldest first. */
    static Stream<Found> findings(Inquiry grade, CloneFinding.Kind kind) {
        return grade.attempts().stream()
                .map(one -> one.stored().account())
                .distinct()
                .flatMap(account -> grade.ledger().cloneFindings(grade.labId(), account).stream()
                        .filter(finding -> finding.kind() == kind)
                        .map(finding -> new Found(account, finding)))
                .sorted(Comparator.comparing(one -> one.finding().time()));
    }

    /** The commits would be attempts after a pull. If the last one counts, they can also lower the grade. */
    static Stream<Doubt> behindUpstream(Inquiry grade) {
        List<Found> commits = findings(grade, CloneFinding.Kind.UPSTREAM).toList();
        if (commits.isEmpty()) {
            return Stream.empty();
        }
        Evidence evidence =
                Evidence.of(commits.stream().map(one -> one.finding().sources()).toList());
        List<Submission> untried = commits.stream()
                .map(Found::sources)
                .filter(one -> grade.isPastDeadline() && grade.tried(one).isEmpty())
                .toList();
        return Stream.of(Doubt.FULL_SCORE, StoredScore.assumed(0))
                .map(unknown -> commits.stream()
                        .map(one -> grade.hypothetical(
                                one.finding().sources(),
                                one.finding().time(),
                                grade.tried(one.sources())
                                        .filter(StoredScore::isGraded)
                                        .map(StoredScore::upperBound)
                                        .orElse(unknown)))
                        .toList())
                .map(attempts -> new Doubt(
                                commits.getLast().finding().name(), evidence, new Alternative.MoreAttempts(attempts))
                        .awaiting(untried));
    }

    static Stream<Doubt> uncommitted(Inquiry grade) {
        return Stream.concat(
                editsBesideCommits(grade),
                findings(grade, CloneFinding.Kind.COMMITTED).flatMap(commit -> editsInRow(grade, commit)));
    }

    /** A roster's row may name a student's upload, whose files count, or a clone, whose commit does. */
    private static Stream<Doubt> editsInRow(Inquiry grade, Found commit) {
        Optional<StoredScore> tried = grade.tried(commit.sources());
        return grade.attempts().stream()
                .filter(one -> one.digest().equals(commit.finding().name())
                        && one.repair().isEmpty())
                .flatMap(one -> tried.map(Stream::of)
                        .orElseGet(() -> Stream.of(Doubt.FULL_SCORE, StoredScore.assumed(0)))
                        .map(score -> new Doubt(
                                        "the edits count, because a row names the folder",
                                        Evidence.of(one.digest()),
                                        new Alternative.Replaced(one, score))
                                .awaiting(tried.isEmpty() ? List.of(commit.sources()) : List.of())));
    }

    /** Version 0.11.0 stored such edits as an attempt, which stays until staff withdraw it. */
    private static Stream<Doubt> editsBesideCommits(Inquiry grade) {
        return findings(grade, CloneFinding.Kind.UNCOMMITTED).flatMap(edits -> {
            Evidence evidence = Evidence.of(edits.finding().sources());
            List<Attempt> stored = edits.copies(grade).stream()
                    .filter(one ->
                            one.storedAt().equals(Optional.of(edits.finding().time())))
                    .toList();
            if (!stored.isEmpty()) {
                return Stream.of(new Doubt(
                        "they count until you withdraw their attempt", evidence, new Alternative.Without(stored)));
            }
            return Stream.of(BranchDoubts.doubt(
                    grade, "", edits.sources(), edits.finding().time(), evidence));
        });
    }

    /** The row's code is from an earlier reading. What it names now may be better or worse, or may be nothing. */
    private static Stream<Doubt> lostRow(Inquiry grade) {
        return findings(grade, CloneFinding.Kind.LOST).map(Found::finding).flatMap(row -> {
            List<Attempt> kept = grade.attempts().stream()
                    .filter(one -> one.origin().equals(row.name()))
                    .toList();
            return kept.isEmpty()
                    ? Stream.empty()
                    : Stream.of(
                                    Alternative.OtherScore.of(kept.getLast(), Doubt.FULL_SCORE),
                                    new Alternative.Without(kept))
                            .map(other -> new Doubt(row.name(), Evidence.of(row.name(), row.sources()), other)
                                    .causedBy("LOST_REVISION", LOST_REMARK));
        });
    }

    static Stream<Doubt> shallow(Inquiry grade) {
        return unread(grade, CloneFinding.Kind.SHALLOW);
    }

    static Stream<Doubt> tooManyCommits(Inquiry grade) {
        return unread(grade, CloneFinding.Kind.TOO_MANY_COMMITS);
    }

    static Stream<Doubt> unreadable(Inquiry grade) {
        return Stream.concat(unread(grade, CloneFinding.Kind.UNREADABLE), lostRow(grade));
    }

    /** An earlier run may have read the commits that this one has left out. */
    static Stream<Doubt> tooManyAttempts(Inquiry grade) {
        return findings(grade, CloneFinding.Kind.TOO_MANY_ATTEMPTS)
                .filter(one -> one.copies(grade).isEmpty())
                .limit(1)
                .map(one -> unreadWork(grade, one.finding(), one.finding().time()));
    }

    /**
     * The first attempt that was read may be older than its commit, and a better one may have preceded it. Later commits
     * do not supersede the unread work, unless an earlier run has read some of that history.
     */
    private static Stream<Doubt> unread(Inquiry grade, CloneFinding.Kind kind) {
        Stream<Doubt> times = grade.attempts().stream()
                .filter(one -> one.retiming().isEmpty() && grade.isLate(one.submittedAt()))
                .flatMap(one -> grade.ledger().undated(grade.labId(), one).stream()
                        .filter(finding -> finding.kind() == kind)
                        .map(finding -> new Doubt(
                                finding.name(),
                                Evidence.of(finding.time()),
                                new Alternative.OtherTime(one, grade.punctual(finding.time())))));
        Stream<Doubt> work = findings(grade, kind)
                .map(Found::finding)
                .filter(finding -> finding.sources().isEmpty())
                .map(finding -> {
                    Doubt doubt = unreadWork(grade, finding, grade.punctual(finding.time()));
                    boolean wasRead = grade.attempts().stream()
                            .anyMatch(one -> one.storedAt()
                                    .filter(finding.time()::isAfter)
                                    .isPresent());
                    return wasRead && !grade.isLate(finding.time()) ? doubt.assumed() : doubt;
                });
        return Stream.concat(times, work);
    }

    private static Doubt unreadWork(Inquiry grade, CloneFinding finding, Instant time) {
        Attempt unread = grade.hypothetical("", time, Doubt.FULL_SCORE);
        return new Doubt(finding.name(), Evidence.of(finding.time()), new Alternative.MoreAttempts(List.of(unread)));
    }
}
