package dev.assay.grader.course.update;

import dev.assay.grader.core.Grader;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.calculate.SkeletonVersions;
import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Recognizes a replaced lab: one that has made grades which a regrade with another lab has since replaced. Overrides and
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
            return Optional.of(advice("lab", replacedAt(isOf(lab, grader))));
        }
        return book.ledger().labs().stream()
                .map(other -> new LabVersions(book, other))
                .filter(other -> other.isOlder(lab, grader))
                .findFirst()
                .filter(_ -> current().stream().noneMatch(isOf(lab, grader)))
                .map(other -> other.advice("lab", other.replacedAt(other.isOf(lab, grader))));
    }

    private boolean isOlder(Lab lab, Grader grader) {
        if (book.history().replacedLabs(labId).isEmpty()) {
            return false;
        }
        // An earlier release did not record whether a regrade had changed the lab, or only its settings.
        Ledger ledger = book.ledger();
        boolean areVersionsUnknown = current().stream()
                .anyMatch(score -> plain(ledger, score.labDigest()).isEmpty());
        if (areVersionsUnknown
                && !GradingSettings.of(lab).differences(book, labId).isEmpty()) {
            return false;
        }
        return isReplaced(isOf(lab, grader));
    }

    /** The objection to a lab that is not loaded, and of which only the digest is known. */
    Optional<String> objectionTo(String labDigest) {
        Predicate<GradeInputs> version =
                isOf(labDigest, plain(book.ledger(), labDigest).orElse(labDigest));
        return isReplaced(version) ? Optional.of(advice("lab", replacedAt(version))) : Optional.empty();
    }

    /** When a regrade replaced the lab's overrides, unless their file has been saved since. Undoing an edit saves it again. */
    public Optional<Instant> overridesReplacedAt(Lab lab, Grader grader, CourseFile course) throws IOException {
        Optional<Path> file = course.lab(labId).flatMap(CourseFile.LabSettings::overrides);
        String recorded = GradingSettings.recorded(book.ledger(), labId).overrides();
        if (file.isEmpty() || GradingSettings.of(lab).overrides().equals(recorded)) {
            return Optional.empty();
        }
        return timeAfterSaving(Setting.REPLACED_LAB + grader.identity(lab).labKey(), file.get());
    }

    /** The time in a setting, if it is later than the file's last change. */
    Optional<Instant> timeAfterSaving(String setting, Path file) throws IOException {
        Instant saved = Files.getLastModifiedTime(file).toInstant();
        return time(setting).filter(replaced -> saved.toEpochMilli() < replaced.toEpochMilli());
    }

    /** Earlier releases did not record the time of a replacement, which is then stored as 0. */
    private Optional<Instant> time(String setting) {
        return book.history()
                .setting(labId, setting)
                .filter(millis -> !millis.isEmpty() && !millis.equals("0"))
                .map(millis -> Instant.ofEpochMilli(Long.parseLong(millis)));
    }

    private Optional<Instant> replacedAt(Predicate<GradeInputs> version) {
        return book.history().replacedLabs(labId).stream()
                .filter(version)
                .flatMap(one -> time(Setting.REPLACED_LAB + one.labKey()).stream())
                .max(Comparator.naturalOrder());
    }

    /** Says that the overrides file here was replaced, and what to do. */
    public String overridesAdvice(Instant replaced) {
        return advice("overrides file", Optional.of(replaced));
    }

    /** Assay cannot know which version is the newer or the right one, and this folder may have the only copy of a fix. */
    private String advice(String subject, Optional<Instant> replaced) {
        return ("%s: a regrade%s replaced this folder's version of the %s. Keep it, and compare it with the version that made the"
                        + " current grades. If that one is right, use it here too. If this one is, run `assay class regrade --lab %s --revert`")
                .formatted(labId, replaced.map(time -> " on " + shown(time)).orElse(""), subject, labId);
    }

    /** What staff should know before they regrade with a lab that has never graded. */
    public String cautionBeforeRegrade() {
        Optional<Instant> last = Stream.concat(
                        replacedAt(_ -> true).stream(),
                        book.ledger().runs(labId).stream().flatMap(run -> run.startedAt().stream()))
                .max(Comparator.naturalOrder());
        return ("%s: the current grades were made with another version of the lab%s. If a colleague made them, their version"
                        + " may be the newer one, so compare the two before you regrade")
                .formatted(labId, last.map(time -> ", last on " + shown(time)).orElse(""));
    }

    private String shown(Instant time) {
        ZoneId zone = book.ledger().course().flatMap(CourseFile::zone).orElse(ZoneId.of("UTC"));
        return DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm VV", Locale.ROOT).format(time.atZone(zone));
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
        Ledger ledger = book.ledger();
        return isOf(own.labDigest(), plainDigest(lab, grader)).and(score -> hasSkeleton(ledger, score, own));
    }

    private Predicate<GradeInputs> isOf(String labDigest, String plainDigest) {
        Ledger ledger = book.ledger();
        return score -> score.labDigest().equals(labDigest)
                || plain(ledger, score.labDigest()).orElse(score.labDigest()).equals(plainDigest);
    }

    private boolean hasSkeleton(Ledger ledger, GradeInputs score, GradeInputs lab) {
        Optional<String> used = score.skeletonDigest().or(() -> ledger.setting(labId, SkeletonVersions.FIRST));
        return used.isEmpty() || lab.skeletonDigest().isEmpty() || used.equals(lab.skeletonDigest());
    }

    private Optional<String> plain(Ledger ledger, String labDigest) {
        return ledger.setting(labId, PLAIN + labDigest);
    }

    private static String plainDigest(Lab lab, Grader grader) {
        return grader.identity(new Lab(lab.stated(), lab.folder())).labDigest();
    }
}
