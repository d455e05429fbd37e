package dev.assay.grader.course.model;

import java.util.List;
import java.util.Optional;

/**
 * The name of a value that a command has recorded for later commands. The names are stored.
 *
 * @param labId empty for a setting of the whole course
 */
public record Setting(String labId, String name) {
    /** The id of an assignment's lab. It is absent if that has always been the assignment's name. */
    public static final String LAB_ID = "lab id";

    /** Starts the name of each setting whose value is a former name of the assignment. */
    public static final String FORMERLY = "formerly ";

    /** The lab's digest at the last command that could grade. */
    public static final String LAB_DIGEST = "lab digest";

    /** Precedes the key of a lab whose scores a regrade has replaced. The value is the time in milliseconds since 1970, or 0 if unknown. */
    public static final String REPLACED_LAB = "replaced lab ";

    /** The {@linkplain Cap#namesIn names} that caps may use, a line each, so that a command need not load the lab. */
    public static final String CAP_NAMES = "cap names";

    /** The {@linkplain RubricItem#toJson items} that count as declared, although the course file does not have them. */
    public static final String RUBRIC_ITEMS = "rubric items";

    /** The names of the lab's rubric files that markers have not delivered yet, a line each. */
    public static final String AWAITED_RUBRICS = "awaited rubrics";

    /** Set while the lab has goals, so that its submissions are read with the students' tests. */
    public static final String TAKES_TESTS = "takes tests";

    /** A line for each {@link Checklist} that a release refers to. */
    public static final String CHECKLISTS = "checklists";

    /** The classes that students have to write, as {@link #words}. Uploads are read again when they change. */
    public static final String ASSIGNED_CLASSES = "assigned classes";

    /** The versions of the lab's resources that students may have been given, as {@link #words}. */
    public static final String PUBLISHED_RESOURCES = "published resources";

    /** A line for each repair that has not been read: its account, which is empty if unknown, a tab, and the reason. */
    public static final String UNREAD_REPAIRS = "problem with repairs";

    /** The evidence of the notes that were open at the last update, separated by spaces. */
    public static final String SHOWN_NOTES = "shown notes";

    /** The digests of the problems' cases and the remarks that updates have printed and that still apply, as {@link #words}. */
    public static final String SHOWN_IN_FULL = "shown in full";

    /** Earlier test scores that staff may keep although no fall is open, as {@link #words} of the form FINGERPRINT=HUNDREDTHS. */
    public static final String EARLIER_SCORES = "earlier scores";

    /** When the last complete listing of a lab's repositories on GitHub began, as an ISO instant. */
    public static final String GITHUB_READ = "github read";

    /** A date up to which a lab's downloads are complete, as an ISO instant. Only converted databases have it. */
    public static final String FILES_SAVED = "files saved";

    /** When an update last found all of a lab's downloads and rosters read, as an ISO instant. */
    public static final String FILES_CHECKED = "files checked";

    /** The digests of all versions of a lab's template, as {@link #words}. */
    public static final String GITHUB_TEMPLATES = "github templates";

    /** The logins of everyone whose token has read the course's repositories, as {@link #words}. */
    public static final String GITHUB_TOKEN_OWNERS = "github token owners";

    /** The times of the last hour's writes to GitHub in milliseconds since 1970, as {@link #words}. */
    public static final String GITHUB_WRITES = "github writes";

    /** The items of a value that separates them by spaces. */
    public static List<String> words(Optional<String> value) {
        return value.filter(text -> !text.isEmpty())
                .map(text -> List.of(text.split(" ", -1)))
                .orElse(List.of());
    }

    /** Set if the scores under a lab digest are from before the last change of overrides or course key. */
    public static String outdated(String labDigest) {
        return "outdated " + labDigest;
    }

    /** For sources that have no receipt: a line with the unwritten classes, and then one for each doubt of the intake. */
    public static String audit(String digest) {
        return "problem with sources " + digest;
    }

    /** The digest of the first recorded version of a lab that differs at most in its hints from the one with this digest. */
    public static String firstVersion(String digest) {
        return "first version " + digest;
    }

    /** Set if the file of an action's manual points was imported again without its row. */
    public static String leftOver(Entry award) {
        return "left over " + award.number();
    }

    /** The commits of a repository with which one account merged a student's branch before the deadline. */
    public static String githubMerges(long repository) {
        return "github merges " + repository;
    }
}
