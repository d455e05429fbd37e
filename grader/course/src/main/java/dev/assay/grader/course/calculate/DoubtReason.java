package dev.assay.grader.course.calculate;

import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The reasons for which a grade could be calculated differently. Each has a reader that states the alternatives, and
 * {@link Doubts} decides which of them matter. The names are part of stored acceptances, and the texts are not.
 */
@SuppressWarnings("ImmutableEnumChecker") // The readers are static methods.
public enum DoubtReason implements ProblemReason {
    NOT_TESTED(
            Kind.INCOMPLETE,
            "this work was not tested; fix the student's copy in repairs/ and run `assay class update`, or"
                    + " accept the problem to release the grades as they are",
            UntestedDoubts::notTested),
    DOUBTFUL_COPY(
            Kind.CONFLICTING,
            "the upload has another version of the work that may deserve a higher grade; to count it, put it"
                    + " into the student's code in repairs/ and run `assay class update`, or accept the problem to keep"
                    + " the grades",
            UntestedDoubts::copies),
    CPU_TIME(
            Kind.INCOMPLETE,
            "a test was stopped at a limit that depends on the machine; run `assay class regrade --lab LAB` on"
                    + " an idle machine, or accept the problem if the code is at fault",
            ScoreDoubts::machineLimit),
    UNSUPPORTED_CALL(
            Kind.INCOMPLETE,
            "a test failed after a network call that Assay does not support, so the code may be correct; run"
                    + " the test with plain JUnit, use `assay class correct` if it passes, and accept the problem in"
                    + " either case",
            ScoreDoubts::unsupportedCall),
    FORBIDDEN_CALL(
            Kind.INCOMPLETE,
            "a forbidden call or an exit has cost points, and the code may be correct; allow the classes as"
                    + " `assay class update --verbose` explains, get a copy to repair with its option --repair LAB/STUDENT, or"
                    + " accept the problem to release the grades as they are",
            ScoreDoubts::forbiddenCall),
    TRUSTED_METHOD(
            Kind.CONFLICTING,
            "tests that pass in JUnit earned nothing, because they trust a method of the student's that accepts wrong"
                    + " results; read that method, give the points with `assay class correct` if the rest of the work"
                    + " deserves them, and accept the problem in either case",
            ScoreDoubts::trustedMethod),
    UNREAD_TESTS(
            Kind.STALE,
            "the work was stored without the student's tests, before the lab graded them; restore the submitted"
                    + " files and run `assay class update` (with --github for pushes), or accept the problem to grade it"
                    + " without tests",
            ScoreDoubts::unreadTests),
    LOWERED_SCORE(
            Kind.CONFLICTING,
            "a regrade has lowered a score, possibly by chance; keep the earlier scores with `assay class"
                    + " correct --lab LAB --keep-scores --reason TEXT`, or accept the problem to release the lower ones",
            ScoreDoubts::loweredScore),
    LOWERED_GRADE(
            Kind.CONFLICTING,
            "a grade is lower than the one that was released, for a reason other than the student's own work,"
                    + " rubric rows or exceptions; undo the change, or accept the problem to release the lower grades",
            ReleasedGrades::fall),
    OTHER_BRANCH(
            Kind.INCOMPLETE,
            "work on a branch that is not graded; it counts once it is merged into the default branch, or"
                    + " checked out in a clone; use `assay class retime` if a merge is late, or accept the problem to"
                    + " keep the grades",
            grade -> Stream.concat(BranchDoubts.onlyWork(grade), BranchDoubts.betterWork(grade))),
    LATE_MERGE(
            Kind.IMPLAUSIBLE,
            "a late push may only merge work that was on time on another branch; if so, run `assay class"
                    + " retime` with the branch's time, or else accept the problem to count it as late",
            BranchDoubts::lateMerge),
    BEHIND_UPSTREAM(
            Kind.STALE,
            "a clone lacks commits that it has fetched from the student's repository; run `git pull` in it, or"
                    + " `git reset --hard @{upstream}` after a force push, and read the submissions again, or accept the"
                    + " problem",
            CloneDoubts::behindUpstream),
    UNCOMMITTED_EDITS(
            Kind.CONFLICTING,
            "the files in a clone differ from its last commit; to grade the commit, discard the edits with `git"
                    + " stash --include-untracked`; to grade the edits, put them into a copy from `assay class update"
                    + " --repair LAB/STUDENT`; or accept the problem to keep the grades",
            CloneDoubts::uncommitted),
    TOO_MANY_COMMITS(
            Kind.INCOMPLETE,
            "a clone has more than 10,000 commits or 100 attempts, and older ones were left out; name such a commit in"
                    + " a submission list as git:DIR@COMMIT, or accept the problem",
            grade -> Stream.concat(
                    CloneDoubts.tooManyCommits(grade),
                    CloneDoubts.tooManyAttempts(grade)
                            .map(one -> one.causedBy("TOO_MANY_ATTEMPTS", "too many attempts")))),
    UNREAD_HISTORY(
            Kind.INCOMPLETE,
            "some commits or branches of a clone could not be read; fix the row that names them, clone it again with"
                    + " its whole history, delete the branches that are not needed, or accept the problem",
            grade -> Stream.concat(
                    CloneDoubts.unreadable(grade),
                    CloneDoubts.shallow(grade)
                            .map(one -> one.causedBy("SHALLOW_CLONE", "it is shallow; use `git fetch --unshallow`")))),
    STAFF_SUBMISSION(
            Kind.CONFLICTING,
            "staff changed the sources, and that push does not count; if it is the student's work, set the"
                    + " grade in the course file, or have the student push a change and use `assay class retime` if that"
                    + " is late; otherwise accept the problem",
            PushDoubts::byStaff),
    SEVERAL_REPOSITORIES(
            Kind.CONFLICTING,
            "the student has attempts in several repositories, and the last one counts; if it is the wrong one,"
                    + " set the grade in the course file or have the student push again, and accept the problem once the"
                    + " right one counts",
            PushDoubts::severalRepositories),
    UNRECORDED_PUSH(
            Kind.IMPLAUSIBLE,
            "an attempt that could count looks late, but GitHub had no record of its push; check the"
                    + " repository's Activity page, and run `assay class retime` or accept the problem",
            PushDoubts::unrecorded),
    UNREAD_AT_DEADLINE(
            Kind.STALE,
            "GitHub was last read before the student's deadline, so punctual pushes may be missing; run the workflow and"
                    + " `./database pull`, or `assay class update --github`",
            PushDoubts::unreadAtDeadline),
    SERVER_OUTAGE(
            Kind.INCOMPLETE,
            "the course's server was down in the hour before the deadline, which may explain late or missing work; extend"
                    + " the deadline, use `assay class retime`, or accept the problem to keep the grades",
            UploadDoubts::outage),
    NO_TIME(
            Kind.INCOMPLETE,
            "no submission time, so no late penalty applies; set the time with a worksheet, a submission list with a"
                    + " submitted_at column, or `assay class retime`",
            TimeDoubts::noTime),
    LATE_IN_CANVAS(
            Kind.INCOMPLETE,
            "marked LATE by Canvas, but there is no submission time, so no late penalty applies; set the time"
                    + " with a submission list or `assay class retime`, or write \"late\": \"canvas\" if Canvas deducts the"
                    + " penalty",
            TimeDoubts::lateInCanvas),
    BACKDATED_COMMIT(
            Kind.IMPLAUSIBLE,
            "the commit was not there when the repository was read after its date and after the deadline; check"
                    + " when it was pushed, and use `assay class retime`",
            TimeDoubts::backdated),
    CHANGED_UPLOAD(
            Kind.IMPLAUSIBLE,
            "the code has changed, but its row has kept its time; if this is a resubmission, restore the"
                    + " earlier files, and give the new ones their own path and a row with their time, or else accept the"
                    + " problem",
            TimeDoubts::replacedUpload),
    EARLIER_THAN_CANVAS(
            Kind.STALE,
            "the deadline has moved earlier since Canvas called the work on time; set the same date in Canvas"
                    + " and download again, or accept the problem if the work is still on time",
            TimeDoubts::earlierThanCanvas),
    UNCLEAR_SECTION(
            Kind.CONFLICTING,
            "the student's deadline is unclear; fix the class list, set the student's own due, give any lecture"
                    + " {\"ignore\": true} in sections, or accept the problem to use their sections' latest deadline, or"
                    + " the lab's if they have no section",
            DeadlineDoubts::unclearSection),
    UNDECLARED_SECTION(
            Kind.CONFLICTING,
            "a section is not declared; fix the class list, or add it to sections, with {\"ignore\": true} if"
                    + " it decides no deadline",
            DeadlineDoubts::undeclaredSection),
    CHANGED_SECTION(
            Kind.STALE,
            "a later change of section would change a grade; to keep the former deadline, paste the proposed"
                    + " entry under \"students\" in the course file, or accept the problem to use the new section's",
            DeadlineDoubts::changedSection),
    UNMOVED_SECTION(
            Kind.STALE,
            "due was extended, but the section's deadline was not; move it in sectionDue, or accept the problem"
                    + " if it stays",
            DeadlineDoubts::unmovedSection),
    UNCLEAR_EXTENSION(
            Kind.CONFLICTING,
            "Moodle's later date may be its ordinary due date or an extension; for each student who has an"
                    + " extension, paste the proposed entry under \"students\" in the course file, and accept the problem"
                    + " for the others",
            DeadlineDoubts::unclearExtension),
    CONTRADICTED_ACTION(
            Kind.CONFLICTING,
            "a submission was read with another time or other files since it was withdrawn or retimed; use `assay class"
                    + " undo`, and repeat the command if it still applies",
            grade -> Stream.concat(
                    DecisionDoubts.contradicted(grade),
                    DecisionDoubts.beforeGoals(grade)
                            .map(one -> one.causedBy("ACTION_BEFORE_GOALS", "the lab now grades students' tests")))),
    CHANGED_AFTER_WITHDRAWAL(
            Kind.CONFLICTING,
            "an upload has changed since a withdrawal or repair, but no new number, time or commit shows that the"
                    + " student submitted again; restore the earlier files, use `assay class withdraw` on the new"
                    + " attempt, or accept the problem to count it",
            grade ->
                    Stream.concat(DecisionDoubts.changedAfterWithdrawal(grade), DecisionDoubts.repairReadAgain(grade))),
    OUTDATED_CORRECTION(
            Kind.STALE,
            "a correction no longer fits the points that count; correct them again, set grade in the course file, or"
                    + " use `assay class undo`",
            grade -> Stream.concat(
                    DecisionDoubts.outdatedCorrection(grade),
                    DecisionDoubts.unusedCorrection(grade)
                            .map(one -> one.causedBy("UNUSED_CORRECTION", "its submission or test does not count"))));

    private final Kind kind;
    private final String text;
    private final Function<Inquiry, Stream<Doubt>> reader;

    DoubtReason(Kind kind, String text, Function<Inquiry, Stream<Doubt>> reader) {
        this.kind = kind;
        this.text = text;
        this.reader = reader;
    }

    Stream<Doubt> read(Inquiry grade) {
        return reader.apply(grade);
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public boolean isUpToStudent() {
        return switch (this) {
            case NOT_TESTED,
                    DOUBTFUL_COPY,
                    CPU_TIME,
                    UNSUPPORTED_CALL,
                    FORBIDDEN_CALL,
                    OTHER_BRANCH,
                    SEVERAL_REPOSITORIES -> true;
            default -> false;
        };
    }

    @Override
    public boolean isAcceptable() {
        return true;
    }
}
