package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.SkeletonVersions;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.UnreadTests;
import dev.assay.grader.course.store.Readings;
import dev.assay.grader.input.lab.CourseKey;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.Overrides;
import dev.assay.grader.reports.ScoreJson;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The instructor's choices that decide the scores in a lab. The store records them, so that a forgotten flag cannot
 * give the same sources two different scores.
 *
 * @param overrides a description of the overrides; empty if there are none
 * @param courseKey the fingerprint of the course key; empty if there is none
 */
public record GradingSettings(String overrides, String courseKey) {
    static final String OVERRIDES = "overrides";
    private static final String COURSE_KEY = "course key";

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
    public List<String> differences(Gradebook book, String labId) {
        Ledger ledger = book.ledger();
        Optional<Attempt> graded = ledger.submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(one -> one.stored().wasRead())
                .findFirst();
        if (graded.isEmpty()) {
            return List.of();
        }
        List<String> differences = new ArrayList<>();
        // Earlier releases recorded no settings. Their scores state the overrides, but not the key.
        String oldOverrides = book.history()
                .setting(labId, OVERRIDES)
                .orElseGet(
                        () -> ScoreJson.read(book.store().scoreJson(graded.get().grade()))
                                .lab()
                                .overrides()
                                .orElse(""));
        if (!oldOverrides.equals(overrides)) {
            differences.add(
                    "it was graded %s, and this run is %s".formatted(describe(oldOverrides), describe(overrides)));
        }
        String oldKey = book.history().setting(labId, COURSE_KEY).orElse(courseKey);
        if (!oldKey.equals(courseKey)) {
            differences.add(
                    oldKey.isEmpty()
                            ? "it was graded without a course key, and this run has one"
                            : "it was graded with a course key, and this run has "
                                    + (courseKey.isEmpty() ? "none" : "a different one"));
        }
        return Collections.unmodifiableList(differences);
    }

    /** Whether an earlier release has graded a lab, and so the store cannot tell under which course key. */
    private static boolean isKeyUnknown(Gradebook book, String labId) {
        return book.ledger().labs().contains(labId)
                && book.history().setting(labId, COURSE_KEY).isEmpty();
    }

    /**
     * Records that a lab is graded under these settings from now on.
     *
     * @param labDigest the lab's digest under these settings
     */
    public void record(Gradebook book, String labId, String labDigest) {
        if (!differences(book, labId).isEmpty()
                || (!isKeyUnknown(book, labId) && !equals(recorded(book.ledger(), labId)))
                || (!courseKey.isEmpty() && isKeyUnknown(book, labId))) {
            book.store()
                    .labDigests(labId)
                    .forEach(digest -> book.history().record(labId, Setting.outdated(digest), "true"));
        }
        book.history().record(labId, Setting.outdated(labDigest), "");
        book.history().record(labId, Setting.LAB_DIGEST, labDigest);
        book.history().record(labId, OVERRIDES, overrides);
        book.history().record(labId, COURSE_KEY, courseKey);
    }

    /** Records which earlier version of a lab gives the same points. The second digest is slow, and needed only once. */
    public static void recordVersion(Gradebook book, String labId, String labDigest, Supplier<String> withoutHints) {
        if (book.history().setting(labId, Setting.firstVersion(labDigest)).isEmpty()) {
            String shared = Setting.firstVersion(withoutHints.get());
            String first = book.history().setting(labId, shared).orElse(labDigest);
            book.history().record(labId, shared, first);
            book.history().record(labId, Setting.firstVersion(labDigest), first);
        }
    }

    /** Records the digest of the skeleton with which a lab is about to be graded. */
    public static void recordSkeleton(Gradebook book, String labId, String digest) {
        if (book.history().setting(labId, SkeletonVersions.FIRST).isEmpty()) {
            book.history().record(labId, SkeletonVersions.FIRST, digest);
        }
        book.history().record(labId, SkeletonVersions.LATEST, digest);
    }

    /** Records whether a lab has goals. If that has changed, all that is stored so far has to be read again. */
    public static void recordGoals(Gradebook book, String labId, boolean hasGoals) {
        if (book.history().takesTests(labId) == hasGoals) {
            return;
        }
        Readings readings = book.store().readings();
        Stream<String> uploads = Stream.concat(
                        readings.runs().stream()
                                .filter(run -> run.labId().equals(labId))
                                .flatMap(run -> readings.rows(run, Set.of()).stream()),
                        book.ledger().submissions(labId).values().stream()
                                .flatMap(List::stream)
                                .map(Attempt::stored))
                .map(row -> UnreadTests.key(row.account(), row.digest()));
        Stream<String> pushes = book.store().pushes().all(labId).stream().map(UnreadTests::key);
        UnreadTests unread = new UnreadTests(Stream.concat(uploads, pushes).collect(Collectors.toSet()));
        // In this order, an interrupted command leaves nothing unmarked.
        book.history().record(labId, UnreadTests.SETTING, unread.text());
        book.history().record(labId, Setting.TAKES_TESTS, hasGoals ? "true" : "");
    }

    /** The settings that were last recorded; both are empty if none were. */
    public static GradingSettings recorded(Ledger ledger, String labId) {
        return new GradingSettings(
                ledger.setting(labId, OVERRIDES).orElse(""),
                ledger.setting(labId, COURSE_KEY).orElse(""));
    }

    private static String describe(String overrides) {
        return overrides.isEmpty() ? "without overrides" : "with overrides (%s)".formatted(overrides);
    }
}
