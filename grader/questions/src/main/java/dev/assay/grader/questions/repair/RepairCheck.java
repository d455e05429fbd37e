package dev.assay.grader.questions.repair;

import com.github.difflib.DiffUtils;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.questions.repair.RepairResult.Status;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Marks the code that one student returned. A program repairs a task if it passes every test that the original passes
 * with only the other two removals. A test that passes there only because one bug hides another is not required, so
 * restoring the removed code always counts. {@link SeparateMarks} chooses the programs.
 */
final class RepairCheck {
    private static final Set<String> MACHINE_LIMITS = Set.of(Outcome.CPU_TIME, Outcome.HEAP);
    private static final String AT_LIMIT = "a test reached this machine's limit on CPU time or memory";

    private final ExamLab exam;
    private final Paper.Code code;
    private final Variants original;
    private final List<LabManifest.Test> tests;

    /** Why a required test's failure says nothing about a task. It matters only if the task stays unrepaired. */
    private final Map<Task, String> obstacles = new HashMap<>();

    RepairCheck(ExamLab exam, Paper.Code code) {
        this.exam = exam;
        this.code = code;
        this.original = exam.forMarking(code.original());
        // A hidden test without points is a stretch goal.
        this.tests = exam.lab().manifest().tests().stream()
                .filter(test -> !test.isHidden() || test.points() > 0)
                .toList();
    }

    /** @throws UserFacingException if there is no reliable result, for a reason that need not be in the code */
    RepairResult mark(List<SourceFile> returned) {
        requireValidTasks();
        List<SourceFile> files = completed(returned);
        Variants whole = exam.forMarking(files);
        Optional<String> error = whole.whyUnfit(Set.of());
        if (error.isPresent()) {
            String firstError = error.get().lines().limit(2).collect(Collectors.joining(": "));
            return new RepairResult.Undecided("the code " + Wording.oneLine(firstError));
        }
        SeparateMarks marks = new SeparateMarks(
                code,
                files,
                (program, tasks) -> statuses(program.equals(files) ? whole : exam.forMarking(program), tasks));
        Optional<String> question = marks.question();
        for (Task task : marks.open()) {
            if (obstacles.containsKey(task)) {
                throw new UserFacingException(obstacles.get(task), null);
            }
        }
        RepairResult.Marked marked = new RepairResult.Marked(marks.statuses(), changedLines(files));
        if (question.isEmpty()) {
            return marked;
        }
        int repaired = marked.count(Status.REPAIRED);
        String known = "at least %d of %d tasks are repaired, but "
                .formatted(repaired, code.tasks().size());
        return new RepairResult.Undecided(repaired == 0 ? question.get() : known + question.get());
    }

    /** The lab may have been edited since the exam was prepared. */
    private void requireValidTasks() {
        List<LabManifest.Test> named = testsOf(code.tasks());
        if (original.passed(Set.of(), named).size() < code.tasks().size()
                || !original.passed(Task.removals(code.tasks()), named).isEmpty()) {
            throw new UserFacingException(
                    "the lab has changed, and the tasks' tests no longer show their bugs; mark with the lab and the"
                            + " overrides of the exam",
                    null);
        }
    }

    private List<LabManifest.Test> testsOf(List<Task> tasks) {
        return tests.stream()
                .filter(test -> tasks.stream().anyMatch(task -> task.test().equals(test.id())))
                .toList();
    }

    private Optional<Map<Task, Status>> statuses(Variants program, List<Task> tasks) {
        if (program.whyUnfit(Set.of()).isPresent()) {
            return Optional.empty();
        }
        // One process runs the tasks' own tests. For most combinations of changes, no other test has to run.
        program.run(Set.of(), testsOf(tasks));
        return Optional.of(tasks.stream().collect(Collectors.toMap(task -> task, task -> status(task, program))));
    }

    private Status status(Task task, Variants program) {
        if (fails(task, program, testsOf(List.of(task)))) {
            return Status.NOT_REPAIRED;
        }
        if (fails(task, program, requiredFailures(task, program, test -> !test.isHidden()))) {
            return Status.OWN_TEST_ONLY;
        }
        if (fails(task, program, requiredFailures(task, program, LabManifest.Test::isHidden))) {
            return Status.PUBLIC_TESTS_ONLY;
        }
        return Status.REPAIRED;
    }

    /** The original runs only the tests that the program fails. */
    private List<LabManifest.Test> requiredFailures(Task task, Variants program, Predicate<LabManifest.Test> isChosen) {
        List<LabManifest.Test> failed =
                tests.stream().filter(isChosen).collect(Collectors.toCollection(ArrayList::new));
        failed.removeAll(program.passed(Set.of(), List.copyOf(failed)));
        List<Task> others =
                code.tasks().stream().filter(other -> !other.equals(task)).toList();
        Task.subsets(others).forEach(removals -> failed.retainAll(passedByOriginal(removals, List.copyOf(failed))));
        return failed;
    }

    private List<LabManifest.Test> passedByOriginal(Set<Removal> removals, List<LabManifest.Test> chosen) {
        if (chosen.isEmpty()) {
            return chosen;
        }
        // Either would turn tests that a repair must pass into tests that are not required.
        if (original.whyUnfit(removals).isPresent()
                || original.run(removals, chosen).stream().anyMatch(one -> MACHINE_LIMITS.contains(one.rule()))) {
            throw new UserFacingException(
                    AT_LIMIT + ", or the original no longer compiles; try again, or mark by hand", null);
        }
        return original.passed(removals, chosen);
    }

    /** Whether a program fails one of these tests, which the task requires. Notes the task's {@link #obstacles}. */
    private boolean fails(Task task, Variants program, List<LabManifest.Test> required) {
        List<Outcome> failures = program.run(Set.of(), required).stream()
                .filter(outcome -> !outcome.hasPassed())
                .toList();
        for (Outcome failure : failures) {
            if (failure.rule().equals(TaskSearch.FORBIDDEN)) {
                obstacles.putIfAbsent(
                        task,
                        "a forbidden call fails test %s (%s); remove it from the returned code, or mark by hand"
                                .formatted(failure.testId(), Wording.firstLine(failure.message())));
            } else if (MACHINE_LIMITS.contains(failure.rule())) {
                obstacles.putIfAbsent(task, AT_LIMIT + "; try again, or mark by hand");
            }
        }
        return !failures.isEmpty();
    }

    /** A student may return only the files that they changed. */
    private List<SourceFile> completed(List<SourceFile> returned) {
        Set<String> present = new HashSet<>();
        returned.forEach(file -> present.addAll(CleanSources.outline(file).qualifiedTypes()));
        return Stream.concat(
                        returned.stream(),
                        code.planted().stream()
                                .filter(file -> returned.stream()
                                        .noneMatch(other -> other.path().equals(file.path())))
                                .filter(file -> Collections.disjoint(
                                        present, CleanSources.outline(file).qualifiedTypes())))
                .toList();
    }

    private int changedLines(List<SourceFile> files) {
        return DiffUtils.diff(lines(code.planted()), lines(files)).getDeltas().stream()
                .mapToInt(delta ->
                        Math.max(delta.getSource().size(), delta.getTarget().size()))
                .sum();
    }

    private static List<String> lines(List<SourceFile> files) {
        return files.stream()
                .sorted(Comparator.comparing(file -> file.path().replaceFirst(".*/", "")))
                .flatMap(file -> CleanSources.withoutComments(file).text().lines())
                .map(String::strip)
                .toList();
    }
}
