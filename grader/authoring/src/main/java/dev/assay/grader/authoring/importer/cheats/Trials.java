package dev.assay.grader.authoring.importer.cheats;

import dev.assay.exam.protocol.AnswerProbe;
import dev.assay.grader.authoring.solution.EmptiedHelpers;
import dev.assay.grader.authoring.solution.EmptySolution;
import dev.assay.grader.authoring.solution.EmptySolution.Body;
import dev.assay.grader.authoring.solution.EmptySolution.Method;
import dev.assay.grader.authoring.solution.PreparedSolution;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.authoring.solution.SolutionResult;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.input.junit.TestJar;
import dev.assay.grader.input.lab.LabManifest.Test;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.Outcome;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/**
 * Runs some tests of a lab on variants of its solution. The tests' needs do not apply.
 *
 * @param supplied the paths of the sources that no variant changes
 * @param warnings is told if a variant cannot be run; it then neither passes nor fails a test
 */
record Trials(SolutionExaminer examiner, Compiled.Classes reference, List<String> supplied, Consumer<String> warnings) {
    /** The solution with other bodies, whose empty methods return lists and arrays of this length. */
    PreparedSolution variant(Function<Method, Body> bodies, int elements) {
        return examiner.prepare(EmptySolution.of(reference, supplied, bodies, elements));
    }

    Set<String> passedBy(PreparedSolution program, Set<String> ids) {
        return ids(run(program, ids, ExaminationRequest::forEmptyProgram), Outcome::hasPassed);
    }

    Set<String> failedBy(PreparedSolution program, Set<String> ids) {
        return ids(run(program, ids, ExaminationRequest::forEmptyProgram), outcome -> !outcome.hasPassed());
    }

    /** The files of the solution with which some of the tests that an empty variant passes fail an assertion. */
    List<String> filesWithExpectedValues(PreparedSolution empty, TestJar tests, Set<String> passed) {
        if (!(empty instanceof PreparedSolution.Fit fit)) {
            return List.of();
        }
        return new EmptiedHelpers(reference, fit.compiled(), reference)
                .find(
                        tests,
                        program -> run(examiner.prepare(program), passed, ExaminationRequest::forEmptyProgram).stream()
                                .anyMatch(outcome -> outcome.rule().equals("assertion")));
    }

    /** The tests in which a program accepts what the probe for that test rejects. */
    Set<String> accepting(PreparedSolution program, Map<String, AnswerProbe> probes) {
        return ids(
                run(program, probes.keySet(), all -> all.probing(probes).forEmptyProgram()),
                outcome -> outcome.rule().equals(AnswerProbe.ACCEPTED));
    }

    /** By test, what a probe records with this root seed. */
    Map<String, List<String>> recorded(PreparedSolution program, Set<String> ids, AnswerProbe probe, long seed) {
        Map<String, AnswerProbe> probes = ids.stream().collect(Collectors.toMap(id -> id, _ -> probe));
        return run(program, ids, all -> all.probing(probes).withSeed(seed, 1)).stream()
                .collect(Collectors.toMap(
                        Outcome::testId, outcome -> outcome.observations().probed()));
    }

    private static Set<String> ids(List<Outcome> outcomes, Predicate<Outcome> isWanted) {
        return outcomes.stream().filter(isWanted).map(Outcome::testId).collect(Collectors.toSet());
    }

    private List<Outcome> run(PreparedSolution program, Set<String> ids, UnaryOperator<ExaminationRequest> change) {
        if (ids.isEmpty()) {
            return List.of();
        }
        SolutionResult result = examiner.examine(
                program,
                all -> change.apply(all.withTests(all.tests().stream()
                        .filter(test -> ids.contains(test.id()))
                        .map(Test::withoutNeeds)
                        .toList())));
        return switch (result) {
            case SolutionResult.Examined(List<Outcome> outcomes) -> outcomes;
            case SolutionResult.Unfit(String why) -> untried("it " + why);
            case SolutionResult.Unknown(String why) -> untried(why);
        };
    }

    private List<Outcome> untried(String why) {
        warnings.accept("Warning: a submission that computes nothing could not be tried: " + why);
        return List.of();
    }
}
