package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Receipt;
import java.util.List;

/** Adds the notes about what a student's counted and later uploads contain. */
record UploadNotes(Ledger ledger, Mark mark, Problems problems) {
    /** @param untested the attempts that have a problem, which says more than a note would */
    void add(List<Attempt> untested) {
        List<Attempt> all = mark.basis().standing().attempts();
        int counted = mark.attempt().map(all::indexOf).orElse(all.size());
        for (int i = counted; i < all.size(); i++) {
            Attempt attempt = all.get(i);
            note(ProblemType.BROKEN_COPY, brokenCopies(attempt));
            if (!untested.contains(attempt)) {
                addContent(attempt, i == counted);
            }
        }
        if (all.stream().anyMatch(one -> one.repair().isPresent())
                && all.getLast().repair().isEmpty()
                && !DecisionDoubts.mayHaveLostRepair(mark)) {
            String detail = counted == all.size() - 1 ? "the new attempt counts" : "the new attempt does not count";
            problems.add(
                    ProblemType.ATTEMPT_AFTER_REPAIR,
                    mark.labId(),
                    mark.student(),
                    detail,
                    Evidence.of(all.getLast().work()));
        }
    }

    private void addContent(Attempt attempt, boolean counts) {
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
            } else if (counts) {
                note(ProblemType.NOT_WRITTEN, new UploadContents(ledger, mark.labId()).unwritten(attempt));
            }
        }
    }

    private static List<String> brokenCopies(Attempt attempt) {
        return attempt.copies().stream()
                .filter(_ -> attempt.score().isGraded()
                        && attempt.points() < attempt.score().max())
                .filter(copy -> attempt.copyScores().containsKey(copy)
                        && !attempt.copyScores().get(copy).isGraded())
                .filter(copy -> !copy.isOnlyWork() || attempt.repair().isPresent())
                .map(Receipt.Copy::place)
                .toList();
    }

    private void note(ProblemType type, List<String> items) {
        if (!items.isEmpty()) {
            problems.add(type, mark.labId(), mark.student(), String.join(", ", items), Evidence.of(items));
        }
    }
}
