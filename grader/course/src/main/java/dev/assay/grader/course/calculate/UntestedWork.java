package dev.assay.grader.course.calculate;

import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Receipt;
import dev.assay.grader.intake.PrintableText;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * An attempt whose score may say nothing about the student's work, and which could raise their final grade.
 *
 * @param reasons at least one
 */
public record UntestedWork(Mark mark, Attempt attempt, List<String> reasons) {
    private static final int MAX_REASON_CHARS = 300;

    /**
     * Examines the attempt that counts and the later ones, and reports what it finds.
     *
     * @param couldRaise whether the final grade would be higher if an attempt had full points
     * @return the cases that withhold the grade
     */
    static List<UntestedWork> check(Mark mark, Predicate<Attempt> couldRaise, Problems problems) {
        List<UntestedWork> open = new ArrayList<>();
        List<Attempt> all = mark.basis().standing().attempts();
        int counted = mark.attempt().map(all::indexOf).orElse(all.size());
        for (int i = counted; i < all.size(); i++) {
            Attempt attempt = all.get(i);
            // Pushes and the uploads of older databases have no receipt. A commit is superseded by the next one.
            boolean isChecked =
                    (attempt.receipt().isPresent() || attempt.repair().isPresent())
                            && (i == counted || i == all.size() - 1 || !LabChecks.isCommit(attempt));
            List<String> reasons = isChecked && attempt.correctedSum().isEmpty()
                    ? reasons(attempt, i == counted ? all : List.of())
                    : List.of();
            Evidence evidence = Evidence.of(attempt.work(), attempt.repair().map(Decision.Repair::digest));
            if (!reasons.isEmpty() && couldRaise.test(attempt)) {
                problems.add(
                        ProblemType.NOT_TESTED,
                        mark.labId(),
                        mark.student(),
                        (i == counted ? "" : "a later attempt: ") + String.join("; ", reasons),
                        evidence);
                if (!problems.isAccepted(
                        ProblemType.NOT_TESTED, mark.labId(), mark.student().id(), evidence)) {
                    open.add(new UntestedWork(mark, attempt, reasons));
                }
            } else if (i == counted) {
                addNotes(mark, attempt, problems);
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

    private static List<String> reasons(Attempt attempt, List<Attempt> all) {
        List<String> reasons = new ArrayList<>();
        if (!attempt.score().isGraded() && attempt.graded().wasRead()) {
            reasons.add("cannot be compiled: " + attempt.score().problem().orElse("no reason was recorded"));
        }
        reasons.addAll(attempt.repair()
                .map(Decision.Repair::doubts)
                .orElseGet(() -> attempt.receipt().orElseThrow().doubts()));
        if (attempt.repair().isEmpty()
                && all.stream().anyMatch(other -> cameTogether(attempt, other) && mayHaveMore(other, attempt))) {
            reasons.add(
                    "of several archives that were uploaded together only one counts, and another may have more of the work; see "
                            + attempt.source());
        }
        return reasons.stream()
                .map(reason -> (attempt.repair().isPresent() ? "after the repair, " : "")
                        + PrintableText.line(reason.strip().replaceAll("\\R\\s*", "; "), MAX_REASON_CHARS))
                .toList();
    }

    private static boolean mayHaveMore(Attempt other, Attempt counted) {
        return other.points() > counted.points()
                || !other.hasPoints()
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

    private static void addNotes(Mark mark, Attempt counted, Problems problems) {
        List<String> unwritten = counted.receipt().map(Receipt::unwritten).orElse(List.of());
        if (!counted.hasPoints()) {
            problems.add(ProblemType.UNGRADABLE, mark.labId(), mark.student());
        } else if (!unwritten.isEmpty()
                && counted.repair().isEmpty()
                && counted.points() < counted.score().max()) {
            problems.add(
                    ProblemType.NOT_WRITTEN,
                    mark.labId(),
                    mark.student(),
                    String.join(", ", unwritten),
                    Evidence.of(unwritten));
        }
    }
}
