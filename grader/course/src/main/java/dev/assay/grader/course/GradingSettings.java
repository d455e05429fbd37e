package dev.assay.grader.course;

import dev.assay.grader.lab.CourseKey;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.Overrides;
import dev.assay.grader.report.ScoreJson;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * The instructor's choices that decide the scores in a lab. The store records them, so that a forgotten flag cannot
 * give the same sources two different scores.
 *
 * @param overrides a description of the overrides; empty if there are none
 * @param courseKey the fingerprint of the course key; empty if there is none
 */
public record GradingSettings(String overrides, String courseKey) {
    private static final String OUTDATED = "outdated ";
    private static final String OVERRIDES = "overrides";
    private static final String COURSE_KEY = "course key";
    private static final String LAB_DIGEST = "lab digest";

    /** The settings of a lab as it is about to be graded. */
    public static GradingSettings of(Lab lab) {
        return new GradingSettings(
                lab.overrides().map(Overrides::words).orElse(""),
                lab.courseKey().map(CourseKey::fingerprint).orElse(""));
    }

    /**
     * How these settings differ from those under which a lab was graded.
     *
     * @return one phrase for each difference; empty if there is none, or if the lab has no submissions
     */
    public List<String> differences(ClassStore store, String labId) {
        Ledger ledger = store.ledger();
        Optional<Submission> graded = ledger.submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(Submission::wasRead)
                .findFirst();
        if (graded.isEmpty()) {
            return List.of();
        }
        List<String> differences = new ArrayList<>();
        // Earlier releases recorded no settings. Their scores state the overrides, but not the key.
        String oldOverrides = store.history()
                .setting(labId, OVERRIDES)
                .orElseGet(() -> ScoreJson.read(ledger.scoreJson(graded.get()))
                        .lab()
                        .overrides()
                        .orElse(""));
        if (!oldOverrides.equals(overrides)) {
            differences.add(
                    "it was graded %s, and this run is %s".formatted(describe(oldOverrides), describe(overrides)));
        }
        String oldKey = store.history().setting(labId, COURSE_KEY).orElse(courseKey);
        if (!oldKey.equals(courseKey)) {
            differences.add(
                    oldKey.isEmpty()
                            ? "it was graded without a course key, and this run has one"
                            : "it was graded with a course key, and this run has "
                                    + (courseKey.isEmpty() ? "none" : "a different one"));
        }
        return differences;
    }

    /** Whether an earlier release has graded a lab, and so the store cannot tell under which course key. */
    public static boolean isKeyUnknown(ClassStore store, String labId) {
        return store.ledger().labs().contains(labId)
                && store.history().setting(labId, COURSE_KEY).isEmpty();
    }

    /**
     * Records that a lab is graded under these settings from now on.
     *
     * @param labDigest the lab's digest under these settings
     */
    public void record(ClassStore store, String labId, String labDigest) {
        if (!differences(store, labId).isEmpty()
                || (!isKeyUnknown(store, labId) && !equals(recorded(store.ledger(), labId)))
                || (!courseKey.isEmpty() && isKeyUnknown(store, labId))) {
            store.labDigests(labId).forEach(digest -> store.history().record(labId, OUTDATED + digest, "true"));
        }
        store.history().record(labId, OUTDATED + labDigest, "");
        store.history().record(labId, LAB_DIGEST, labDigest);
        store.history().record(labId, OVERRIDES, overrides);
        store.history().record(labId, COURSE_KEY, courseKey);
    }

    /** Whether a submission's score is from before the last change of settings. An upgrade alone is no such change. */
    public static boolean isOutdated(Ledger ledger, String labId, Submission submission) {
        return submission.wasRead()
                && ledger.setting(labId, OUTDATED + submission.key().identity().labDigest())
                        .isPresent();
    }

    /** The settings that were last recorded; both are empty if none were. */
    public static GradingSettings recorded(Ledger ledger, String labId) {
        return new GradingSettings(
                ledger.setting(labId, OVERRIDES).orElse(""),
                ledger.setting(labId, COURSE_KEY).orElse(""));
    }

    /** The lab's digest at the last command that could grade; empty if no such command has recorded one. */
    public static Optional<String> latestLabDigest(Ledger ledger, String labId) {
        return ledger.setting(labId, LAB_DIGEST);
    }

    private static String describe(String overrides) {
        return overrides.isEmpty() ? "without overrides" : "with overrides (%s)".formatted(overrides);
    }
}
