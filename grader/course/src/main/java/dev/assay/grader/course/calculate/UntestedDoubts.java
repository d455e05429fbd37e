package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.course.model.Setting;
import dev.assay.grader.course.model.StoredScore;
import dev.assay.grader.input.intake.IntakeReport;
import dev.assay.grader.input.intake.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Reads the doubts about work that was not tested: code that does not compile, spare copies and ignored resources. */
final class UntestedDoubts {
    private static final int MAX_REASON_CHARS = 300;
    private static final int MAX_TRIED = IntakeReport.MAX_COPIES - 1;
    private static final String RESOURCE_REMARK =
            "changed or added in src/main/resources, but grading uses the course's"
                    + " copy; if that has cost points, use `assay class correct`";

    private UntestedDoubts() {}

    static Stream<Doubt> notTested(Inquiry grade) {
        return Stream.concat(untestedCode(grade), ignoredResources(grade));
    }

    private static Stream<Attempt> examined(Inquiry grade) {
        return grade.attempts().stream().filter(one -> !UploadDoubts.isLeftToStudent(grade, one));
    }

    private static Stream<Doubt> untestedCode(Inquiry grade) {
        return examined(grade).flatMap(attempt -> {
            List<String> reasons = new ArrayList<>(intakeDoubts(grade, attempt));
            if (!attempt.score().isGraded() && (attempt.graded().wasRead() || reasons.isEmpty())) {
                reasons.addFirst((attempt.graded().wasRead() ? "cannot be compiled: " : "")
                        + attempt.score().problem().orElse("no reason was recorded"));
            }
            // For an upload that was stored without a hash, an acceptance of this is recorded under NOT_TESTED.
            otherArchives(grade, attempt)
                    .filter(_ -> attempt.upload().isEmpty())
                    .ifPresent(reasons::add);
            // A commit includes the work of the previous one, and has its own doubt if it does not compile either.
            boolean isSuperseded = LabChecks.isCommit(attempt)
                    && !grade.counts(attempt)
                    && grade.attemptsAfter(attempt).anyMatch(LabChecks::isCommit);
            if (isSuperseded) {
                return Stream.empty();
            }
            Evidence evidence = Evidence.of(attempt.work(), attempt.repair().map(Decision.Repair::digest));
            if (reasons.isEmpty() && new UploadContents(grade.ledger(), grade.labId()).lacksAllClasses(attempt)) {
                String reason = "it has none of the assigned classes, and may be the wrong upload";
                return Stream.of(doubt(attempt, reason, evidence.causedBy("NO_ASSIGNED_CLASS"), Doubt.FULL_SCORE)
                        .assumed());
            }
            return reasons.stream()
                    .map(reason ->
                            doubt(attempt, reason, evidence, Doubt.FULL_SCORE).assumed());
        });
    }

    private static List<String> intakeDoubts(Inquiry grade, Attempt attempt) {
        return attempt.repair()
                .map(Decision.Repair::doubts)
                .or(() -> attempt.receipt().map(Receipt::doubts))
                .orElseGet(() -> grade.ledger().setting(grade.labId(), Setting.audit(attempt.digest())).stream()
                        .flatMap(text -> text.lines().skip(1))
                        .toList());
    }

    /** Nobody knows what the tests would give with the student's own resources, because grading never uses them. */
    private static Stream<Doubt> ignoredResources(Inquiry grade) {
        return grade.attempts().stream()
                .filter(attempt -> attempt.score().isGraded() && !UploadContents.isStarter(attempt))
                .flatMap(attempt -> attempt.receipt().map(Receipt::notes).orElse(List.of()).stream()
                        .filter(note -> note.startsWith(IntakeReport.EDITED_RESOURCES))
                        .map(note -> note.substring(IntakeReport.EDITED_RESOURCES.length()))
                        .map(files -> doubt(attempt, files, Evidence.of(attempt.work(), files), Doubt.FULL_SCORE)
                                .assumed()
                                .causedBy("IGNORED_RESOURCE", RESOURCE_REMARK)));
    }

    /** The decision that no copy counts outlasts a repair of the graded code. */
    static Stream<Doubt> copies(Inquiry grade) {
        return examined(grade).flatMap(attempt -> {
            Evidence evidence = Evidence.of(attempt.work());
            List<Doubt> doubts = new ArrayList<>();
            for (Receipt.Copy copy : attempt.copies().stream().limit(MAX_TRIED).toList()) {
                Optional<StoredScore> score =
                        Optional.ofNullable(attempt.copyScores().get(copy));
                doubts.addAll(ofCopy(grade, attempt, new Spare(copy.place(), copy.isOnlyWork(), evidence), score));
            }
            if (attempt.copies().size() > MAX_TRIED) {
                String reason = "the upload has more than %d copies, and the rest were not tried".formatted(MAX_TRIED);
                doubts.add(doubt(attempt, reason, evidence, Doubt.FULL_SCORE).assumed());
            }
            otherArchives(grade, attempt)
                    .filter(_ -> !attempt.upload().isEmpty())
                    .ifPresent(reason -> doubts.add(
                            doubt(attempt, reason, evidence, Doubt.FULL_SCORE).assumed()));
            Overlay.of(grade.ledger(), grade.mark(), attempt).ifPresent(overlay -> {
                Spare spare = new Spare(
                        "this upload with the other files of the previous one",
                        overlay.restoresClass(),
                        Evidence.of(attempt.work(), overlay.earlier().getLast().work())
                                .causedBy("PARTIAL_RESUBMISSION"));
                doubts.addAll(ofCopy(grade, attempt, spare, overlay.score(grade.ledger(), grade.labId())));
            });
            return doubts.stream();
        });
    }

    /** Another version of an attempt: a {@link Receipt.Copy} or an {@link Overlay}. */
    private record Spare(String place, boolean isOnlyWork, Evidence evidence) {
        Doubt doubt(Attempt attempt, String finding, StoredScore score) {
            return UntestedDoubts.doubt(attempt, place + " " + finding, evidence, score);
        }
    }

    private static List<Doubt> ofCopy(Inquiry grade, Attempt attempt, Spare copy, Optional<StoredScore> tried) {
        if (tried.isEmpty()) {
            Doubt untried =
                    copy.doubt(attempt, "has not been tried; run `assay class update --regrade`", Doubt.FULL_SCORE);
            return List.of(LabChecks.isCommit(attempt) ? untried.assumed() : untried);
        }
        StoredScore score = tried.get();
        // A file that both versions share is covered by the attempt's own doubt.
        if (score.isMisread() && !attempt.score().isMisread()) {
            String finding = "is not UTF-8, so its score is uncertain";
            return List.of(copy.doubt(attempt, finding, Doubt.FULL_SCORE).assumed());
        }
        if (!score.isGraded()) {
            String finding = "cannot be compiled, and may be the only work on a class";
            return attempt.score().isGraded()
                            && copy.isOnlyWork()
                            && attempt.repair().isEmpty()
                    ? List.of(copy.doubt(attempt, finding, Doubt.FULL_SCORE).assumed())
                    : List.of();
        }
        int testPoints = grade.mark().lab().testPoints();
        Doubt observed = copy.doubt(
                attempt,
                "would score %s instead of %s"
                        .formatted(
                                StoredScore.points(attempt.withScore(score).scaledPoints(testPoints, 0)),
                                StoredScore.points(attempt.scaledPoints(testPoints, 0))),
                score);
        // If both versions were stopped in the same way, the attempt's own doubt covers the copy.
        boolean failsAlike = score.tests().equals(attempt.score().tests())
                && score.refusedClasses().equals(attempt.score().refusedClasses());
        if (score.upperBound().equals(score)
                || (!score.dependsOnMachine()
                        && (failsAlike || ScoreDoubts.areChecksWaived(grade.ledger(), grade.labId(), attempt)))) {
            return List.of(observed);
        }
        String finding = score.dependsOnMachine()
                ? "was stopped at a limit that depends on the machine, so its score is uncertain"
                : "has lost points to a forbidden or unsupported call, and may be correct";
        return List.of(
                observed, copy.doubt(attempt, finding, score.upperBound()).assumed());
    }

    /** The copies of an attempt that have yet to be graded. */
    static List<Receipt.Copy> untriedCopies(Attempt attempt) {
        return attempt.copies().stream()
                .limit(MAX_TRIED)
                .filter(copy -> !attempt.copyScores().containsKey(copy))
                .toList();
    }

    private static Doubt doubt(Attempt attempt, String reason, Evidence evidence, StoredScore score) {
        String detail = (attempt.repair().isPresent() ? "after the repair, " : "")
                + PrintableText.line(reason.strip().replaceAll("\\R\\s*", "; "), MAX_REASON_CHARS);
        return new Doubt(detail, evidence, Alternative.OtherScore.of(attempt, score));
    }

    /** Of the archives that came together, the one that counts or else the last stands for their combined work. */
    private static Optional<String> otherArchives(Inquiry grade, Attempt attempt) {
        List<Attempt> others = LabChecks.isCommit(attempt)
                ? List.of()
                : grade.attempts().stream()
                        .filter(other -> cameTogether(attempt, other))
                        .toList();
        boolean standsForAll = grade.counts(attempt)
                || others.stream()
                        .allMatch(other -> !grade.counts(other)
                                && grade.attempts().indexOf(other)
                                        < grade.attempts().indexOf(attempt));
        return standsForAll
                        && attempt.repair().isEmpty()
                        && others.stream().anyMatch(other -> mayHaveMore(other, attempt))
                ? Optional.of(
                        "of several archives that were uploaded together only one counts, and another may have more"
                                + " of the work; see " + attempt.source())
                : Optional.empty();
    }

    private static boolean mayHaveMore(Attempt other, Attempt counted) {
        return other.points() > counted.points()
                || !other.hasPoints()
                || !other.copies().isEmpty()
                || other.receipt().filter(one -> !one.doubts().isEmpty()).isPresent()
                || other.score().tests().stream()
                        .anyMatch(test -> counted.score()
                                .test(test.id())
                                .filter(own -> own.score() < test.score())
                                .isPresent());
    }

    static boolean cameTogether(Attempt one, Attempt other) {
        return !one.isSameAs(other)
                && !one.isServerUpload()
                && one.provenance().run().equals(other.provenance().run())
                && one.stored().account().equals(other.stored().account())
                && one.storedAt().equals(other.storedAt())
                && one.stored().line() == other.stored().line()
                && !LabChecks.isCommit(one);
    }
}
