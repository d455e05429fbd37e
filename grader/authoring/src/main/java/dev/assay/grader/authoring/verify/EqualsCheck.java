package dev.assay.grader.authoring.verify;

import dev.assay.grader.authoring.solution.EmptySolution;
import dev.assay.grader.authoring.solution.EmptySolution.Body;
import dev.assay.grader.authoring.solution.PreparedSolution;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.authoring.solution.SolutionResult;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Finds the tests of a JUnit lab that trust the student's {@code equals}. When a test compares two objects of a
 * student's class, no grader can tell whether that method is honest.
 */
final class EqualsCheck {
    private EqualsCheck() {}

    /** Names the tests that a solution which does nothing passes only because its {@code equals} returns true. */
    static Optional<String> advice(Lab lab, SubmittedSources reference, SolutionExaminer examiner) {
        if (!(examiner.compile(reference) instanceof Compiled.Classes classes)
                || !EmptySolution.declaresEquals(classes)) {
            return Optional.empty();
        }
        List<String> supplied = lab.manifest().setup().supplied();
        List<LabManifest.Test> fooled = passed(
                lab.manifest().tests().stream()
                        .filter(test -> lab.manifest().trustedMethods().stream()
                                .noneMatch(trusted -> trusted.tests().contains(test.id())))
                        .toList(),
                EmptySolution.of(classes, supplied, method -> method.isEquals() ? Body.TRUE : Body.EMPTY),
                examiner);
        fooled.removeAll(passed(fooled, EmptySolution.of(classes, supplied, _ -> Body.EMPTY), examiner));
        if (fooled.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(("a solution that does nothing, but whose equals methods always return true, passes %s (%s"
                        + " points). Make these tests check fields or strings too")
                .formatted(
                        String.join(
                                ", ", fooled.stream().map(LabManifest.Test::id).toList()),
                        VerifyReport.points(fooled.stream()
                                .mapToInt(LabManifest.Test::points)
                                .sum())));
    }

    private static List<LabManifest.Test> passed(
            List<LabManifest.Test> tests, Compiled.Classes program, SolutionExaminer examiner) {
        List<LabManifest.Test> passed = new ArrayList<>();
        if (!tests.isEmpty()
                && examiner.examine(
                                new PreparedSolution.Fit(program, examiner.classes(program)),
                                all -> all.withTests(tests).forEmptyProgram())
                        instanceof SolutionResult.Examined(List<Outcome> outcomes)) {
            tests.stream()
                    .filter(test -> outcomes.stream()
                            .anyMatch(one -> one.hasPassed() && one.testId().equals(test.id())))
                    .forEach(passed::add);
        }
        return passed;
    }
}
