package dev.assay.grader.course.update;

import dev.assay.grader.Grader;
import dev.assay.grader.course.calculate.SkeletonVersions;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.score.GradeInputs;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Recognizes an older lab: one that has made grades which a regrade with another lab has since replaced. Overrides and
 * the course key are not part of a version, because staff change those back and forth on purpose.
 */
public record LabVersions(Gradebook book, String labId) {
    /** Precedes a lab's digest. The value is its digest without overrides and course key. */
    private static final String PLAIN = "plain lab of ";

    /** Records the version of a lab that is about to grade. */
    public void record(Lab lab, Grader grader) {
        book.history().record(labId, PLAIN + grader.identity(lab).labDigest(), plainDigest(lab, grader));
    }

    /**
     * Why this lab must not grade; empty if it may. A regrade of another assignment of the same lab counts too, unless
     * this assignment's current grades were made with the replaced version.
     */
    public Optional<String> objectionTo(Lab lab, Grader grader) {
        if (isOlder(lab, grader)) {
            return Optional.of(advice("lab"));
        }
        return book.ledger().labs().stream()
                .map(other -> new LabVersions(book, other))
                .filter(other -> other.isOlder(lab, grader))
                .findFirst()
                .filter(_ -> current().stream().noneMatch(isOf(lab, grader)))
                .map(other -> other.advice("lab"));
    }

    private boolean isOlder(Lab lab, Grader grader) {
        if (book.history().replacedLabs(labId).isEmpty()) {
            return false;
        }
        // An earlier release did not record whether a regrade had changed the lab, or only its settings.
        boolean areVersionsUnknown =
                current().stream().anyMatch(score -> plain(score.labDigest()).isEmpty());
        if (areVersionsUnknown
                && !GradingSettings.of(lab).differences(book, labId).isEmpty()) {
            return false;
        }
        return isReplaced(isOf(lab, grader));
    }

    /** The same for a lab that is not loaded, and of which only the digest is known. */
    boolean isOlder(String labDigest) {
        return isReplaced(isOf(labDigest, plain(labDigest).orElse(labDigest)));
    }

    /** Whether a regrade has replaced the lab's overrides since their file was saved. Undoing an edit saves it again. */
    public boolean hasOlderOverrides(Lab lab, Grader grader, CourseFile course) throws IOException {
        Optional<Path> file = course.lab(labId).flatMap(CourseFile.LabSettings::overrides);
        String recorded = GradingSettings.recorded(book.ledger(), labId).overrides();
        if (file.isEmpty() || GradingSettings.of(lab).overrides().equals(recorded)) {
            return false;
        }
        long savedMillis = Math.max(
                Files.getLastModifiedTime(file.get()).toMillis(),
                Files.getLastModifiedTime(course.file()).toMillis());
        return book.ledger()
                .setting(labId, Setting.REPLACED_LAB + grader.identity(lab).labKey())
                .filter(replacedMillis -> savedMillis < Long.parseLong(replacedMillis))
                .isPresent();
    }

    /** Says that something here is older, and what to do. The subject is {@code "lab"} or {@code "overrides file"}. */
    public String advice(String subject) {
        return ("%s: this folder has an older version of the %s, which a regrade has replaced. Copy the current version here."
                        + " To go back to the older one on purpose, run `assay class regrade --lab %s --revert`")
                .formatted(labId, subject, labId);
    }

    /** A few scores do not make a lab current: ending a repair brings back a score that no regrade has touched. */
    private boolean isReplaced(Predicate<GradeInputs> version) {
        List<GradeInputs> current = current();
        return book.history().replacedLabs(labId).stream().anyMatch(version)
                && 2 * current.stream().filter(version).count() < current.size();
    }

    private List<GradeInputs> current() {
        return book.ledger().submissions(labId).values().stream()
                .flatMap(List::stream)
                .filter(one -> one.graded().wasRead())
                .map(one -> one.grade().key().identity())
                .toList();
    }

    private Predicate<GradeInputs> isOf(Lab lab, Grader grader) {
        GradeInputs own = grader.identity(lab);
        return isOf(own.labDigest(), plainDigest(lab, grader)).and(score -> hasSkeleton(score, own));
    }

    private Predicate<GradeInputs> isOf(String labDigest, String plainDigest) {
        return score -> score.labDigest().equals(labDigest)
                || plain(score.labDigest()).orElse(score.labDigest()).equals(plainDigest);
    }

    private boolean hasSkeleton(GradeInputs score, GradeInputs lab) {
        Optional<String> used = score.skeletonDigest().or(() -> book.ledger().setting(labId, SkeletonVersions.FIRST));
        return used.isEmpty() || lab.skeletonDigest().isEmpty() || used.equals(lab.skeletonDigest());
    }

    private Optional<String> plain(String labDigest) {
        return book.ledger().setting(labId, PLAIN + labDigest);
    }

    private static String plainDigest(Lab lab, Grader grader) {
        return grader.identity(new Lab(lab.stated(), lab.folder())).labDigest();
    }
}
