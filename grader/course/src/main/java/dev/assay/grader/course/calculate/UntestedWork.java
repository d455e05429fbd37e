package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.intake.IntakeReport;
import dev.assay.grader.intake.PrintableText;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Predicate;

/**
 * An attempt whose score may say nothing about the student's work, and which could raise their final grade.
 *
 * @param reasons at least one
 * @param untriedCopies the spare copies whose scores could settle some of the reasons
 */
public record UntestedWork(Mark mark, Attempt attempt, List<String> reasons, List<Receipt.Copy> untriedCopies) {
    private static final int MAX_REASON_CHARS = 300;

    /**
     * Examines the attempt that counts and the later ones, and reports what it finds.
     *
     * @param wouldRise whether the final grade would be higher if the first attempt were replaced by the second
     * @param isOld see {@link StandardRuntimeChecks#predatesChecks}
     * @return the cases that withhold the grade
     */
    static List<UntestedWork> check(
            Mark mark, BiPredicate<Attempt, Attempt> wouldRise, Predicate<Attempt> isOld, Problems problems) {
        List<UntestedWork> open = new ArrayList<>();
        List<Attempt> all = mark.basis().standing().attempts();
        int counted = mark.attempt().map(all::indexOf).orElse(all.size());
        for (int i = counted; i < all.size(); i++) {
            Attempt attempt = all.get(i);
            // Pushes and the uploads of older databases have no receipt. A commit is superseded by the next one.
            boolean isChecked =
                    (attempt.receipt().isPresent() || attempt.repair().isPresent())
                            && (i == counted || i == all.size() - 1 || !LabChecks.isCommit(attempt));
            Map<ProblemType, List<String>> reasons = new EnumMap<>(ProblemType.class);
            if (isChecked && attempt.correctedSum().isEmpty() && wouldRise.test(attempt, attempt.withFullScore())) {
                SpareCopies copies = SpareCopies.of(
                        attempt, mark.lab().testPoints(), other -> wouldRise.test(attempt, other), isOld);
                note(ProblemType.BROKEN_COPY, mark, copies.uncompilable(), problems);
                reasons.putAll(reasons(attempt, copies, i == counted ? all : List.of()));
                List<String> unaccepted = report(mark, attempt, reasons, problems);
                if (!unaccepted.isEmpty()) {
                    open.add(new UntestedWork(mark, attempt, unaccepted, copies.untried()));
                }
            }
            note(ProblemType.EDITED_RESOURCES, mark, editedResources(attempt), problems);
            if (reasons.isEmpty()) {
                addNotes(mark, attempt, i > 0 ? lostClasses(all.get(i - 1), attempt) : List.of(), problems);
            }
        }
        if (all.stream().anyMatch(one -> one.repair().isPresent())
                && all.getLast().repair().isEmpty()) {
            // Without a receipt, nothing shows whether an upload has changed or is only read more completely now.
            boolean mayBeSame = counted == all.size() - 1
                    && all.stream()
                            .anyMatch(one -> one.repair().isPresent()
                                    && one.receipt().isEmpty()
                                    && one.storedAt().equals(all.getLast().storedAt()));
            problems.add(
                    mayBeSame ? ProblemType.REPAIR_READ_AGAIN : ProblemType.ATTEMPT_AFTER_REPAIR,
                    mark.labId(),
                    mark.student(),
                    counted == all.size() - 1 ? "the new attempt counts" : "the new attempt does not count",
                    Evidence.of(all.getLast().work()));
        }
        return open;
    }

    /** Adds a case to each problem, and returns the reasons that the instructor has not accepted. */
    private static List<String> report(
            Mark mark, Attempt attempt, Map<ProblemType, List<String>> reasons, Problems problems) {
        List<String> unaccepted = new ArrayList<>();
        reasons.forEach((type, texts) -> {
            // The decision that no copy counts outlasts a repair of the graded code.
            Evidence evidence = type == ProblemType.DOUBTFUL_COPY
                    ? Evidence.of(attempt.work())
                    : Evidence.of(attempt.work(), attempt.repair().map(Decision.Repair::digest));
            String detail = (counts(mark, attempt) ? "" : "a later attempt: ") + String.join("; ", texts);
            problems.add(type, mark.labId(), mark.student(), detail, evidence);
            if (!problems.isAccepted(type, mark.labId(), mark.student().id(), evidence)) {
                unaccepted.addAll(texts);
            }
        });
        return unaccepted;
    }

    private static boolean counts(Mark mark, Attempt attempt) {
        return mark.attempt().equals(Optional.of(attempt));
    }

    private static Map<ProblemType, List<String>> reasons(Attempt attempt, SpareCopies copies, List<Attempt> all) {
        Map<ProblemType, List<String>> reasons = new EnumMap<>(ProblemType.class);
        BiConsumer<ProblemType, String> add = (type, reason) -> reasons.computeIfAbsent(type, _ -> new ArrayList<>())
                .add((attempt.repair().isPresent() ? "after the repair, " : "")
                        + PrintableText.line(reason.strip().replaceAll("\\R\\s*", "; "), MAX_REASON_CHARS));
        if (!attempt.score().isGraded() && attempt.graded().wasRead()) {
            add.accept(
                    ProblemType.NOT_TESTED,
                    "cannot be compiled: " + attempt.score().problem().orElse("no reason was recorded"));
        }
        attempt.repair()
                .map(Decision.Repair::doubts)
                .orElseGet(() -> attempt.receipt().orElseThrow().doubts())
                .forEach(doubt -> add.accept(ProblemType.NOT_TESTED, doubt));
        copies.doubts().forEach(doubt -> add.accept(ProblemType.DOUBTFUL_COPY, doubt));
        if (attempt.repair().isEmpty()
                && all.stream().anyMatch(other -> cameTogether(attempt, other) && mayHaveMore(other, attempt))) {
            // For an upload that was stored without a hash, an acceptance is recorded under NOT_TESTED.
            add.accept(
                    attempt.upload().isEmpty() ? ProblemType.NOT_TESTED : ProblemType.DOUBTFUL_COPY,
                    "of several archives that were uploaded together only one counts, and another may have more of the work; see "
                            + attempt.source());
        }
        return reasons;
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

    private static boolean cameTogether(Attempt one, Attempt other) {
        return !one.equals(other)
                && one.provenance().run().equals(other.provenance().run())
                && one.stored().account().equals(other.stored().account())
                && one.storedAt().equals(other.storedAt())
                && one.stored().line() == other.stored().line()
                && !LabChecks.isCommit(one);
    }

    private static List<String> unwritten(Attempt attempt) {
        return attempt.receipt().map(Receipt::unwritten).orElse(List.of());
    }

    /** The assigned classes that an attempt lacks, although the previous one is known to have had them. */
    private static List<String> lostClasses(Attempt previous, Attempt attempt) {
        boolean hadWork = previous.stored().wasRead()
                && previous.receipt().filter(one -> !one.isStarter()).isPresent();
        return unwritten(attempt).stream()
                .filter(type -> hadWork && !unwritten(previous).contains(type))
                .toList();
    }

    private static List<String> editedResources(Attempt attempt) {
        return attempt.receipt().map(Receipt::notes).orElse(List.of()).stream()
                .filter(text -> text.startsWith(IntakeReport.EDITED_RESOURCES))
                .map(text -> text.substring(IntakeReport.EDITED_RESOURCES.length()))
                .toList();
    }

    private static void addNotes(Mark mark, Attempt attempt, List<String> lostClasses, Problems problems) {
        boolean counts = counts(mark, attempt);
        if (counts && !attempt.hasPoints()) {
            problems.add(ProblemType.UNGRADABLE, mark.labId(), mark.student());
        } else if (attempt.repair().isEmpty()
                && attempt.points() < attempt.score().max()) {
            if (attempt.receipt().filter(Receipt::isStarter).isPresent()) {
                String detail = counts ? "" : "a later attempt";
                problems.add(
                        ProblemType.UNTOUCHED_STARTER,
                        mark.labId(),
                        mark.student(),
                        detail,
                        Evidence.of(attempt.work()));
            } else if (!lostClasses.isEmpty()) {
                note(ProblemType.PARTIAL_RESUBMISSION, mark, lostClasses, problems);
            } else if (counts) {
                note(ProblemType.NOT_WRITTEN, mark, unwritten(attempt), problems);
            }
        }
    }

    private static void note(ProblemType type, Mark mark, List<String> items, Problems problems) {
        if (!items.isEmpty()) {
            problems.add(type, mark.labId(), mark.student(), String.join(", ", items), Evidence.of(items));
        }
    }
}
