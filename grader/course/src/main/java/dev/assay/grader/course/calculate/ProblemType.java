package dev.assay.grader.course.calculate;

/**
 * The notes, and the problems for which no other grade can be calculated; see {@link DoubtReason} for the rest. The
 * names are part of stored acceptances, and the texts are not.
 */
public enum ProblemType implements ProblemReason {
    UNGRADED(Kind.INCOMPLETE, Reach.ATTEMPTS, "not graded yet; run `assay class update` again"),
    UPLOAD_WAITING(
            Kind.INCOMPLETE,
            Reach.ATTEMPTS,
            "an upload is waiting to be graded; the course's server or `assay class update` does that"),
    UPLOAD_MISSING(
            Kind.INCOMPLETE,
            Reach.ATTEMPTS,
            "the submitted files do not exist or could not be read; fix the path, or delete the submission list's"
                    + " row"),
    DOUBTFUL_ROW(
            Kind.INCOMPLETE,
            Reach.OWNER,
            "an entry of a download, submission list, groups file or class list is unusable or unclear; fix it, and run `assay class update`"),
    INVALID_POINTS(
            Kind.INCOMPLETE,
            Reach.POINTS,
            "a rubric row cannot be read; fix it, or declare the item as ignored if the column holds no points"),
    UNREAD_SUBMISSIONS(
            Kind.STALE,
            Reach.LAB_ATTEMPTS,
            "the latest submissions have not been read; run `assay class update`, after fixing any error in the file"),
    UNLISTED_REPOSITORIES(
            Kind.STALE,
            Reach.LAB_ATTEMPTS,
            "a reading did not finish, so submissions may be missing; run `assay class update` again, with --github for pushes"),
    UNREAD_REPAIR(
            Kind.STALE,
            Reach.ATTEMPTS,
            "a repair has not been read; run `assay class update`, after fixing any error in it"),
    CONFLICTING_REPAIRS(
            Kind.CONFLICTING,
            Reach.ATTEMPTS,
            "two copies of one attempt were edited differently, and both edits are kept; accept the problem to keep the"
                    + " first, choose the second with the given `assay class undo` command, or combine them in one copy"),
    UNREAD_PUSHES(
            Kind.INCOMPLETE,
            Reach.ATTEMPTS,
            "a repository or push has not been read; give the token access to all repositories, undo a rename, and run"
                    + " `assay class update --github` again, or accept the problem if the work was deleted or moved"),
    RENAMED_REPOSITORY(
            Kind.CONFLICTING,
            Reach.ATTEMPTS,
            "a repository was renamed, so its earlier pushes count for one account and its later ones for another; if"
                    + " both are one student's, run `assay class link`, or else accept the problem"),
    UNREAD_GROUPS(
            Kind.STALE, Reach.LAB_ATTEMPTS, "the groups cannot be read; fix the file, or its path in the course file"),
    UNREAD_RUBRIC(
            Kind.STALE, Reach.LAB_POINTS, "the rubric cannot be read; fix the file, or its path in the course file"),
    OTHER_SETTINGS(
            Kind.STALE,
            Reach.LAB_ATTEMPTS,
            "the lab, the overrides or the course key have changed since grading; regrade with `assay class update --regrade` or `assay class regrade --lab LAB`"),
    CHANGED_LAB(
            Kind.STALE,
            Reach.LAB_ATTEMPTS,
            "the lab has changed since grading; regrade it with `assay class update --regrade` or `assay class regrade --lab LAB`"),
    OLD_COPY(
            Kind.STALE,
            Reach.LAB_ATTEMPTS,
            "an older copy of a file has replaced a newer one; restore the newer file, or its entries"),
    WORKSHEET_MISMATCH(Kind.STALE, Reach.ATTEMPTS, "the worksheet and the download do not match; download both again"),
    UNMARKED(
            Kind.INCOMPLETE,
            Reach.POINTS,
            "waiting for marks; a grade is released once it has points, even if 0, for each item that is not optional"),
    CHANGED_WORK(
            Kind.INCOMPLETE,
            Reach.POINTS,
            "other work counts than was marked; a marker must look at the difference on the course's server, and confirm the marks"),
    UNPUBLISHED(
            Kind.INCOMPLETE,
            Reach.POINTS,
            "marks from the browser are not published; run `assay class publish-marks --lab LAB` when students may see them"),
    ONLY_MANUAL_POINTS(
            Kind.INCOMPLETE,
            Reach.POINTS,
            "no submission counts in this lab, so these grades are only manual points; add the submissions, or undo their withdrawal"),
    DOUBTFUL_ITEM(
            Kind.CONFLICTING,
            Reach.POINTS,
            "the lab's items do not say how all of the rubric counts; correct the rubric, or check each proposed item and"
                    + " its maximum, and paste the proposal into the lab's entry in the course file, replacing any items that it has"),
    OUT_OF_RANGE(
            Kind.IMPLAUSIBLE,
            Reach.POINTS,
            "points are outside their item's range; fix them, or min and max in the lab's items"),
    REUSED_RUBRIC(
            Kind.CONFLICTING,
            Reach.LAB_POINTS,
            "the same rubric rows count in two labs; give each lab its own file, or add a column named lab"),
    SET_ON_OTHER_SCALE(
            Kind.STALE,
            Reach.POINTS,
            "maxPoints has changed since a grade was set; add \"outOf\" with the maximum that its points refer to"),
    DOUBTFUL_GROUP(
            Kind.IMPLAUSIBLE,
            Reach.ATTEMPTS,
            "a group may not be a team, but its members would share one score; if they work alone, write \"none\""
                    + " as their group or remove the groups, or else accept the problem"),
    UNLISTED(
            Kind.CONFLICTING,
            Reach.OWNER,
            "not on the class list; add each id to a student's accounts in the course file, or use `assay"
                    + " class link FROM TO` or `assay class drop`"),
    AMBIGUOUS_ACCOUNTS(
            Kind.CONFLICTING,
            Reach.ATTEMPTS,
            "counted as different students; join them with `assay class link FROM TO`, or confirm that"
                    + " they differ with `assay class separate`"),
    DISPUTED_ACCOUNT(
            Kind.CONFLICTING,
            Reach.ATTEMPTS,
            "an account in the course file belongs to another student, or was separated; fix accounts, or"
                    + " use `assay class separate` or `assay class undo`"),
    UNCLEAR_GROUP(
            Kind.CONFLICTING,
            Reach.ATTEMPTS,
            "it is unclear who is in which group; list each student once, and each group in one file under one"
                    + " spelling"),
    GROUP_OR_STUDENT(
            Kind.CONFLICTING,
            Reach.POINTS,
            "a name in the rubric is both a group and a student, and counts as the group; rename the" + " group"),
    POINTS_TWICE(
            Kind.CONFLICTING,
            Reach.POINTS,
            "an item has points twice, and only the last row counts; keep one row or column"),
    CONTRADICTORY_RULES(
            Kind.CONFLICTING,
            Reach.ATTEMPTS,
            "a student's entry in the course file contradicts another one or the deadline; correct or remove it"),
    ABOVE_MAXIMUM(
            Kind.IMPLAUSIBLE,
            Reach.POINTS,
            "above the lab's maximum; check the rubric, testPoints and maxPoints, or give a bonus as" + " extraCredit"),
    OVERWRITTEN_ATTEMPT(
            Kind.IMPLAUSIBLE,
            Reach.ATTEMPTS,
            "a stored attempt is no longer in the submission list as it was read; give each attempt its own row and path,"
                    + " or delete its row and use `assay class withdraw`"),
    DISTANT_TIME(
            Kind.IMPLAUSIBLE,
            Reach.ATTEMPTS,
            "a submission time may be wrong; correct its file and list it under the lab's submissions, or use"
                    + " `assay class retime`"),
    NOTHING_GRADABLE(
            Kind.IMPLAUSIBLE,
            Reach.LAB_ATTEMPTS,
            "no submission can be graded, or most lack an assigned class; if they are for another lab, replace the file and use"
                    + " `assay class withdraw --run N` for each run that read it (see `assay class history`), or else accept the problem"),
    LEFTOVER_POINTS(
            Kind.INEFFECTIVE,
            Reach.POINTS,
            "imported points still count, but are not in the rubric file; add a row with the same points, or use `assay class undo`"),
    UNKNOWN_RECIPIENT(
            Kind.INEFFECTIVE,
            Reach.POINTS,
            "manual points match no group and no single student; use an id that `assay class status`" + " lists"),
    UNKNOWN_STUDENT(
            Kind.INEFFECTIVE,
            Reach.LAB_ATTEMPTS,
            "an entry under \"students\" in the course file matches no single student; use an id that `assay class status` lists"),
    UNKNOWN_LAB(
            Kind.INEFFECTIVE, Reach.ATTEMPTS, "a deadline or a student's entry names an unknown lab; fix the lab's id"),
    UNKNOWN_CAP(
            Kind.INEFFECTIVE,
            Reach.LAB_POINTS,
            "a cap names something that the lab did not have at the last update; fix the name in caps, and run `assay class update`"),
    UNKNOWN_SECTION(
            Kind.INEFFECTIVE,
            Reach.LAB_ATTEMPTS,
            "no student is in a section that has a deadline; fix its name in sectionDue, or add a column named section"
                    + " to the file that classList names"),
    RENAMED_ASSIGNMENT(
            Kind.STALE,
            Reach.LAB_ATTEMPTS,
            "the course file no longer names a recorded assignment, so its attempts and corrections do not count; if you"
                    + " renamed it, add \"formerly\" with the old name to its entry, or else accept the problem"),
    REUSED_DOWNLOAD(
            Kind.CONFLICTING,
            Reach.OWNER,
            "the same uploads or worksheet count in two assignments; replace the wrong file and withdraw what was read from"
                    + " it, or accept the problem if it is meant for both"),
    ALL_WITHDRAWN(
            Kind.INCOMPLETE,
            Reach.LAB_POINTS,
            "everything that was read is withdrawn; replace the file and run `assay class update`, or use `assay class undo`"),
    WITHHELD_BY_STAFF(
            Kind.INCOMPLETE,
            Reach.POINTS,
            "staff have withheld this grade; `assay class explain` shows why, and removing withhold from the student's"
                    + " entry in the course file releases it"),
    NO_ZERO_YET(
            "no 0 for missing work yet, because Assay cannot tell whether the submissions are complete; if you downloaded them"
                    + " after these students' deadline, run `assay class update --accept ID --reason Complete` with this id,"
                    + " or else download them again (or use --github)"),
    SKIPPED_ENTRY(
            "a skipped entry may be a student's work, so nobody gets 0 for missing work; put the work into a folder named after"
                    + " the student, or if it is nobody's, run `assay class update --accept ID --reason Checked` with this id"),
    CHANGED_HINTS("hints have changed since grading; `assay class update --regrade` puts them into the feedback"),
    STAFF_PUSH("a push by staff after the deadline does not count"),
    UNKNOWN_PUSHER("the counted attempt is late, and another account pushed it; if that is a member of staff, add it to"
            + " staff in the lab's github block"),
    DROPPED_BUT_LISTED(
            "dropped, but on a newer class list; if they have enrolled again, remove dropped from the course file, or undo the drop"),
    SEVERAL_SUBMITTERS(
            "members of a group have submitted work with different scores, and share one score; if it is a section, remove \"groups\" from the course file or the column group from the submission list"),
    LAB_NOT_FOUND("the lab's folder is gone, so Assay cannot tell whether it has changed; set ASSAY_LABS to its pack"),
    POINTS_WITHOUT_WORK("manual points, but no submission"),
    DEFAULT_GROUP("in Moodle's default group, where all students without a group share one submission"),
    WEAK_MATCH("counted as one student; confirm the match with `assay class link`, or undo it with `assay"
            + " class separate`"),
    UNLISTED_WITHOUT_WORK("not on the class list; use `assay class link FROM TO` to match each to a listed student"),
    LEFT_CLASS_LIST(
            "no longer on the class list, but still graded; set dropped in the course file if they have" + " left"),
    EARLIER_DOWNLOAD("the attempt that counts is no longer in its file; `assay class withdraw` removes it"),
    NOT_SUBMITTED("the work is not in Moodle's download, because it is not submitted; to grade it, use an earlier"
            + " download or a submission list"),
    LATER_DEADLINE("a later deadline from Moodle applies"),
    ASSUMED_TIME_ZONE("Moodle's timestamps are assumed to be in the deadline's time zone; if they are not, set"
            + " timeZone in the course file"),
    NO_DEADLINE("there is a late penalty, but this lab has no deadline"),
    NOT_WRITTEN("an assigned class was not submitted"),
    UNTOUCHED_STARTER("the work is the unchanged starter code"),
    BROKEN_COPY("a spare copy of the work does not compile, and was ignored"),
    ATTEMPT_AFTER_REPAIR("submitted again since a repair, which applies only to the earlier attempt"),
    UNGRADABLE("cannot be graded"),
    TOO_LATE("too late to count");

    /** What a problem puts in doubt. Doubtful attempts also put free late days in doubt, and so later labs. */
    enum Reach {
        POINTS,
        ATTEMPTS,
        /** The attempts of the named students, and of everyone without an attempt, whose work it may be. */
        OWNER,
        LAB_POINTS,
        LAB_ATTEMPTS
    }

    private final Kind kind;
    final Reach reach;
    private final String text;

    /** A note, which withholds nothing. */
    ProblemType(String text) {
        this(Kind.NOTE, Reach.POINTS, text);
    }

    ProblemType(Kind kind, Reach reach, String text) {
        this.kind = kind;
        this.reach = reach;
        this.text = text;
    }

    @Override
    public Kind kind() {
        return kind;
    }

    @Override
    public String text() {
        return text;
    }

    /** Work that was not read, graded or declared cannot be accepted. */
    @Override
    public boolean isAcceptable() {
        return switch (this) {
            case UNGRADED,
                    UPLOAD_WAITING,
                    UPLOAD_MISSING,
                    INVALID_POINTS,
                    UNREAD_SUBMISSIONS,
                    UNREAD_GROUPS,
                    UNREAD_RUBRIC,
                    UNREAD_REPAIR,
                    DOUBTFUL_ITEM,
                    UNMARKED,
                    CHANGED_WORK,
                    UNPUBLISHED,
                    UNKNOWN_CAP,
                    WITHHELD_BY_STAFF,
                    OTHER_SETTINGS -> false;
            case NO_ZERO_YET, SKIPPED_ENTRY -> true;
            default -> kind != Kind.NOTE;
        };
    }

    @Override
    public boolean isProgress() {
        return awaitsMarkers() || this == UPLOAD_WAITING;
    }

    boolean awaitsMarkers() {
        return this == UNMARKED || this == CHANGED_WORK || this == UNPUBLISHED;
    }

    @Override
    public boolean isUpToStudent() {
        return switch (this) {
            case NOT_SUBMITTED, NOT_WRITTEN, UNTOUCHED_STARTER, BROKEN_COPY, UNGRADABLE -> true;
            default -> false;
        };
    }

    /** Whether another person's submission may count for the student, who then must not see it. */
    boolean doubtsOwnership() {
        return switch (this) {
            case UNREAD_GROUPS, UNCLEAR_GROUP, DOUBTFUL_GROUP, OLD_COPY -> true;
            default -> false;
        };
    }

    /** The setting under which a problem with the course folder is recorded, so that every command sees it. */
    public String setting() {
        return "problem " + name();
    }
}
