package dev.assay.grader.course.calculate;

import dev.assay.grader.course.calculate.ledger.Ledger;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import java.util.List;
import java.util.Optional;

/**
 * The actions that repair one attempt or end its repair.
 *
 * @param actions oldest first, including undone ones
 * @param current the latest that is not undone; empty if there is none
 * @param conflicts the edits that were set aside since then
 */
public record RepairHistory(List<Entry> actions, Optional<Entry> current, List<Entry> conflicts) {
    /** The reason of the undo that directly follows a conflicting edit. It is stored, and identifies a conflict. */
    public static final String SET_ASIDE = "Conflicts with another repair.";

    /** Selects an attempt's actions from a ledger. */
    public static RepairHistory of(Ledger ledger, String labId, Attempt attempt) {
        List<Entry> actions = ledger.history().stream()
                .filter(entry -> entry.decision() instanceof Decision.Repair one
                        && one.labId().equals(labId)
                        && concerns(ledger, one, attempt))
                .toList();
        Optional<Entry> current =
                actions.reversed().stream().filter(ledger.entries()::contains).findFirst();
        List<Entry> conflicts = actions.stream()
                .filter(edit -> edit.number() > current.map(Entry::number).orElse(0L))
                .filter(edit -> ledger.entries().stream()
                        .anyMatch(undo -> undo.reason().equals(SET_ASIDE)
                                && undo.decision().equals(new Decision.Undo(edit.number()))))
                .toList();
        return new RepairHistory(actions, current, conflicts);
    }

    /** Whether a repair is for this attempt, which must be of the same lab. */
    public static boolean concerns(Ledger ledger, Decision.Repair repair, Attempt attempt) {
        return repair.work().equals(attempt.work())
                && ledger.recipients(repair.labId(), repair.account()).stream()
                        .anyMatch(person -> person.id().equals(attempt.student().id()));
    }

    /** Adds a problem for each conflict in a student's attempts. */
    static void check(Ledger ledger, Mark mark, Problems problems) {
        mark.basis().standing().attempts().stream()
                .map(attempt -> of(ledger, mark.labId(), attempt))
                .distinct()
                .forEach(history -> history.report(mark, problems));
    }

    private void report(Mark mark, Problems problems) {
        for (Entry edit : conflicts) {
            String detail = "%s counts; `assay class undo %d` chooses %s instead"
                    .formatted(current.map(Entry::label).orElse("no repair"), edit.number() + 1, edit.label());
            problems.add(
                    ProblemType.CONFLICTING_REPAIRS, mark.labId(), mark.student(), detail, Evidence.of(edit.number()));
        }
    }
}
