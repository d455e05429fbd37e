package dev.assay.grader.questions.repair;

import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.questions.repair.Changes.Change;
import dev.assay.grader.questions.repair.RepairResult.Status;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BinaryOperator;

/**
 * Marks each task on its own: a task is repaired if some combination of the methods that the student has changed
 * repairs it. Which change was meant for which task is never guessed, because every combination is tested.
 *
 * <p>Suppose that a student repairs {@code fee} and {@code code}, and leaves a wrong try in {@code shelves}.
 *
 * <ol>
 *   <li>The returned code fails a test that all three tasks require, so it repairs none.
 *   <li>With only the change in {@code fee}, task 1 is repaired. With {@code shelves} undone, so is task 2.
 *   <li>No combination repairs task 3, and no part of a change does either. The student gets two of three.
 * </ol>
 *
 * <p>If the wrong try is in {@code fee} instead, task 1 is repaired only by a part of that method's change. The rest
 * may be a try at another task, or may spoil the repair itself. Tests cannot tell those apart, so staff are asked.
 */
final class SeparateMarks {
    /** Runs the lab's tests. */
    interface Tests {
        /** What a program achieves in these tasks; empty if it cannot run. */
        Optional<Map<Task, Status>> run(List<SourceFile> program, List<Task> tasks);
    }

    private final Paper.Code code;
    private final Changes changes;
    private final Tests tests;
    private final Map<Task, Status> best = new HashMap<>();
    private final int openAsReturned;

    /**
     * Tests the returned code, and then combinations of its changes until every task is repaired.
     *
     * @param returned a whole program that can run
     */
    SeparateMarks(Paper.Code code, List<SourceFile> returned, Tests tests) {
        this.code = code;
        this.changes = Changes.between(code.planted(), returned);
        this.tests = tests;
        best.putAll(tests.run(returned, code.tasks()).orElseThrow());
        openAsReturned = open().size();
        BinaryOperator<Status> better = BinaryOperator.minBy(Comparator.<Status>naturalOrder());
        for (Set<Change> kept : Subsets.proper(changes.all())) {
            if (open().isEmpty()) {
                break;
            }
            tests.run(changes.keeping(kept), open())
                    .ifPresent(found -> found.forEach((task, status) -> best.merge(task, status, better)));
        }
    }

    /** The best result of each task, in the order of the paper. */
    List<Status> statuses() {
        return code.tasks().stream().map(best::get).toList();
    }

    /** The tasks that no combination repairs. */
    List<Task> open() {
        return code.tasks().stream()
                .filter(task -> best.get(task) != Status.REPAIRED)
                .toList();
    }

    /** Why a wrong try at one task may still hide the repair of another; empty if the statuses are final. */
    Optional<String> question() {
        // Code that repairs all other tasks as it stands has no wrong try at them.
        if (open().isEmpty() || openAsReturned == 1) {
            return Optional.empty();
        }
        return inseparable().or(this::sharedMethod).or(this::partialRepair);
    }

    private Optional<String> inseparable() {
        if (changes.all().size() > Subsets.MAX_EXHAUSTIVE) {
            return Optional.of("%d methods and fields were changed, which is too many to test each combination"
                    .formatted(changes.all().size()));
        }
        if (!changes.isComplete()) {
            return Optional.of(
                    "the declaration of %s was deleted, renamed or altered, so the changes cannot be tested separately"
                            .formatted(changes.lost().getFirst()));
        }
        boolean canBeUndone = changes.all().isEmpty()
                || tests.run(changes.keeping(Set.of()), List.of()).isPresent();
        return canBeUndone
                ? Optional.empty()
                : Optional.of("the changes depend on each other, so they cannot be tested separately");
    }

    private Optional<String> sharedMethod() {
        Declarations original = Declarations.of(code.original());
        List<Declarations.Key> gaps = open().stream()
                .flatMap(task -> original.around(task.removal()).stream())
                .toList();
        return changes.all().stream()
                .map(Change::member)
                .filter(member -> Collections.frequency(gaps, member.key()) > 1)
                .findFirst()
                .map(member ->
                        "%s was changed, and has the gaps of several tasks that still fail".formatted(member.label()));
    }

    private Optional<String> partialRepair() {
        int tried = 0;
        for (Change change : changes.all()) {
            if (change.issued().isEmpty()) {
                continue;
            }
            String label = change.member().label();
            MethodEdits edits =
                    MethodEdits.between(change.issued().get(), change.member().text());
            List<Set<MethodEdits.Edit>> parts = Subsets.proper(edits.all());
            tried += parts.size();
            if (edits.all().size() > Subsets.MAX_EXHAUSTIVE || tried > Subsets.MAX_SUBSETS) {
                return Optional.of("%s has too many edits to test each combination".formatted(label));
            }
            for (Set<MethodEdits.Edit> kept : parts) {
                Optional<Task> repaired = firstRepairedBy(changes.withOnly(change, edits.keeping(kept)));
                if (repaired.isPresent()) {
                    return Optional.of("task %d is repaired only if some of the edits in %s are undone"
                            .formatted(code.tasks().indexOf(repaired.get()) + 1, label));
                }
            }
        }
        return Optional.empty();
    }

    private Optional<Task> firstRepairedBy(List<SourceFile> program) {
        return tests.run(program, open())
                .flatMap(found -> open().stream()
                        .filter(task -> found.get(task) == Status.REPAIRED)
                        .findFirst());
    }
}
