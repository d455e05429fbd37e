package dev.assay.grader.course.update;

import dev.assay.grader.course.calculate.RepairHistory;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.model.Entry;
import java.util.Optional;

/**
 * Compares a repair copy with its own earlier state and with the grade database, as a three-way merge does.
 *
 * @param stated what the copy's files say
 * @param base the action that they agreed with before; empty if they were the student's own
 */
record RepairEdit(Decision.Repair stated, Optional<Entry> base, RepairHistory history) {
    /** False if only files that are not graded have changed, such as an editor's. */
    boolean isChange() {
        return !agrees(stated, base);
    }

    /** Whether the action that counts already says the same. */
    boolean isRedundant() {
        return agrees(stated, history.current());
    }

    /** Whether another copy has changed the repair since the base. */
    boolean isConflict() {
        return history.current()
                .filter(current -> current.number() > base.map(Entry::number).orElse(0L))
                .filter(current -> !agrees((Decision.Repair) current.decision(), base))
                .isPresent();
    }

    /** Whether a repair has the code, deduction and reason of an action. No action means the student's own code. */
    static boolean agrees(Decision.Repair repair, Optional<Entry> action) {
        return action.map(entry -> (Decision.Repair) entry.decision())
                .map(other -> other.digest().equals(repair.digest())
                        && other.deduction() == repair.deduction()
                        && other.reason().equals(repair.reason()))
                .orElse(repair.isNone());
    }
}
