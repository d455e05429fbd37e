package dev.assay.grader.authoring.verify;

import dev.assay.grader.authoring.solution.PreparedSolution;
import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.authoring.solution.SolutionResult;
import dev.assay.grader.authoring.verify.VerifyReport.Role;
import dev.assay.grader.core.pack.Overlay;
import dev.assay.grader.core.score.StepProgress;
import dev.assay.grader.core.score.UnwrittenCode;
import dev.assay.grader.core.score.WorkOrder;
import dev.assay.grader.core.stub.SkeletonCode;
import dev.assay.grader.core.stub.SkeletonStubs;
import dev.assay.grader.core.stub.Stub;
import dev.assay.grader.core.stub.StubMarks;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.Parallel;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.input.lab.Step;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.Outcome;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Checks that a student can work through a lab in the order of its steps: the solution of each step passes the public
 * tests so far and is sent to the next step. With only the steps that it needs, it passes all of its own tests.
 * With the step's main mistake, it fails one of the step's public tests.
 */
final class StepCheck {
    private final Lab lab;
    private final List<Step> steps;
    private final StepSolutions solutions;
    private final SolutionExaminer examiner;
    private final SolutionExaminer gradedExaminer;
    private final SortedMap<String, byte[]> reference;
    private final VerifyOptions options;
    private final Map<Integer, Built> afterSteps = new ConcurrentHashMap<>();

    /**
     * @param gradedExaminer runs the graded tests, and may skip those that behave as in the reference solution
     * @param reference the admitted classes of the reference solution
     */
    StepCheck(
            Lab lab,
            StepSolutions solutions,
            SolutionExaminer examiner,
            SolutionExaminer gradedExaminer,
            SortedMap<String, byte[]> reference,
            VerifyOptions options) {
        this.lab = lab;
        this.steps = lab.manifest().guidance().steps();
        this.solutions = solutions;
        this.examiner = examiner;
        this.gradedExaminer = gradedExaminer;
        this.reference = reference;
        this.options = options;
    }

    /**
     * One result for each step.
     *
     * @param isOfPack whether tests that hold up a student only when they are open are warnings instead of problems
     */
    List<VerifyReport.Result> run(VerifyFindings findings, boolean isOfPack) {
        String manifest = "labs/%s/lab.json: ".formatted(lab.manifest().id());
        solutions
                .unknownMethods()
                .forEach(method -> findings.problems.add(
                        manifest + "a step lists %s, but the skeleton has no such method".formatted(method)));
        steps.stream()
                .filter(step -> step.tests().isEmpty() && lab.overrides().isEmpty())
                .forEach(step ->
                        findings.problems.add(manifest + "step %s has no public test; add one".formatted(step.id())));
        List<String> hintsWithoutRules = lab.manifest().declaredTests().stream()
                .filter(test -> !test.hint().isEmpty() && test.hintFor().isEmpty())
                .map(LabManifest.Test::id)
                .toList();
        if (!hintsWithoutRules.isEmpty()) {
            findings.advice.add("the hints of %s are never shown; list the rules that each describes in its `hintFor`"
                    .formatted(String.join(", ", hintsWithoutRules)));
        }
        List<VerifyFindings> found =
                Parallel.map(IntStream.rangeClosed(0, steps.size()).boxed().toList(), options.atOnce(), this::check);
        List<VerifyFindings> whenOpen = OpenStepCheck.run(
                lab,
                IntStream.rangeClosed(1, steps.size())
                        .mapToObj(done -> Optional.ofNullable(afterSteps.get(done)))
                        .toList(),
                examiner);
        List<VerifyReport.Result> results = new ArrayList<>();
        for (int done = 0; done <= steps.size(); done++) {
            String solution = done == 0
                    ? "the skeleton "
                    : "the solution of step %s ".formatted(steps.get(done - 1).id());
            VerifyFindings one = found.get(done);
            if (done > 0 && one.problems.isEmpty()) {
                (isOfPack ? one.warnings : one.problems).addAll(whenOpen.get(done - 1).problems);
                one.troubles.addAll(whenOpen.get(done - 1).troubles);
            }
            one.warnings.forEach(warning -> findings.warnings.add(manifest + solution + warning));
            one.problems.forEach(problem -> findings.problems.add(manifest + solution + problem));
            one.troubles.forEach(trouble -> findings.troubles.add(manifest + solution + trouble));
            if (done > 0) {
                boolean passes = one.problems.isEmpty() && one.troubles.isEmpty();
                results.add(
                        new VerifyReport.Result(Role.STEPS, steps.get(done - 1).id(), Optional.empty(), passes));
            }
        }
        if (lab.overrides().isEmpty()) {
            checkMistakes(findings);
        }
        return results;
    }

    /** Checks the solution of a student who has finished so many steps. */
    private VerifyFindings check(int done) {
        VerifyFindings findings = new VerifyFindings();
        try {
            Optional<Built> inOrder = build(solutions.after(done), "", findings);
            if (inOrder.isPresent()) {
                afterSteps.put(done, inOrder.get());
                check(done, inOrder.get(), findings);
            }
        } catch (Overlay.Invalid e) {
            findings.problems.add("cannot be derived: " + e.getMessage());
        } catch (IOException e) {
            throw new UncheckedIOException("the edit of a step cannot be read", e);
        }
        return findings;
    }

    private void check(int done, Built inOrder, VerifyFindings findings) throws IOException, Overlay.Invalid {
        Lab open = lab.withPublicTests();
        List<Outcome> soFar = new ArrayList<>(runAsStudent(open, _ -> true, inOrder, findings));
        if (!soFar.isEmpty()) {
            checkProgress(done, new WorkOrder(open.manifest(), inOrder.unwritten()), soFar, findings);
        }
        if (done == 0) {
            checkStubsAreListed(inOrder.fit(), inOrder.sources(), findings);
            return;
        }
        soFar.removeIf(outcome -> lab.manifest().guidance().stepIndex(test(outcome)) >= done);
        Step step = steps.get(done - 1);
        List<Step> skipped = new ArrayList<>(steps.subList(0, done));
        skipped.removeAll(lab.manifest().guidance().withNeeded(List.of(step.id())));
        if (skipped.isEmpty()) {
            soFar.addAll(runStressAndGraded(step, inOrder, findings));
        } else {
            checkWithout(skipped, step, findings);
        }
        requirePassed(
                soFar,
                "must pass the tests of the steps so far, but fails those below. If a test needs a method of a"
                        + " later step, move the method or the test.",
                findings);
    }

    private void checkMistakes(VerifyFindings findings) {
        solutions
                .strayMistakes()
                .forEach(place -> findings.warnings.add(place + ": is not checked; name it ID.edit, after a step"));
        for (Step step : steps) {
            try {
                solutions.withMistake(step).ifPresent(mistake -> checkMistake(step, mistake, findings));
            } catch (Overlay.Invalid e) {
                findings.problems.add(e.getMessage());
            } catch (IOException e) {
                throw new UncheckedIOException("the mistake of a step cannot be read", e);
            }
        }
    }

    private void checkMistake(Step step, Overlay mistake, VerifyFindings findings) {
        String place = mistake.place() + ": ";
        String named = mistake.caughtBy().getFirst();
        build(mistake.submission(), place, findings).ifPresent(built -> {
            Lab open = lab.withPublicTests();
            List<String> failed = runAsStudent(open, test -> step.tests().contains(test.id()), built, findings).stream()
                    .filter(new WorkOrder(open.manifest(), built.unwritten())::isBug)
                    .map(Outcome::testId)
                    .filter(step.tests()::contains)
                    .toList();
            if (failed.isEmpty()) {
                findings.problems.add(place + "fails none of the step's public tests; add one that shows this mistake");
            } else if (!failed.contains(named)) {
                findings.problems.add(place
                        + "fails %s of the step's public tests, but its `caught by` line names %s"
                                .formatted(String.join(", ", failed), named));
            }
        });
    }

    private void checkWithout(List<Step> skipped, Step step, VerifyFindings findings)
            throws IOException, Overlay.Invalid {
        String without = "without the steps that its \"needs\" leave out (%s) "
                .formatted(skipped.stream().map(Step::id).collect(Collectors.joining(", ")));
        build(solutions.only(List.of(step.id())), without, findings).ifPresent(minimal -> {
            List<Outcome> own = new ArrayList<>(runAsStudent(lab.withPublicTests(), step::has, minimal, findings));
            own.addAll(runStressAndGraded(step, minimal, findings));
            requirePassed(
                    own,
                    without + "fails the tests below. Add the missing step to \"needs\", or give the tests a"
                            + " stand-in for it.",
                    findings);
        });
    }

    record Built(SubmittedSources sources, PreparedSolution.Fit fit, UnwrittenCode unwritten) {}

    private Optional<Built> build(SubmittedSources sources, String problemPrefix, VerifyFindings findings) {
        PreparedSolution prepared = examiner.prepare(sources);
        if (prepared instanceof PreparedSolution.Fit fit) {
            SkeletonCode code = SkeletonCode.of(solutions.skeleton().files());
            return Optional.of(new Built(sources, fit, UnwrittenCode.in(lab, fit.compiled(), sources.files(), code)));
        }
        findings.problems.add(problemPrefix + ((SolutionResult.Unfit) prepared).why());
        return Optional.empty();
    }

    /** As in a student's project: without the reference solution, and with the standard seed. */
    private List<Outcome> runAsStudent(
            Lab suite, Predicate<LabManifest.Test> isWanted, Built solution, VerifyFindings findings) {
        List<LabManifest.Test> tests = withPrerequisites(suite, isWanted);
        if (tests.isEmpty()) {
            return List.of();
        }
        SortedMap<String, byte[]> marked = StubMarks.addedTo(
                solution.fit().admitted(), solution.unwritten().stubs());
        return outcomes(
                examiner.examine(
                        solution.fit(),
                        _ -> ExaminationRequest.of(suite, marked).withTests(tests)),
                findings);
    }

    private List<Outcome> runStressAndGraded(Step step, Built solution, VerifyFindings findings) {
        List<Outcome> outcomes = new ArrayList<>(runAsStudent(lab.withStressTests(), step::has, solution, findings));
        List<LabManifest.Test> graded = withPrerequisites(lab, test -> step.has(test) && test.points() > 0);
        // The reference solution is graded by another check.
        if (!graded.isEmpty()
                && !solution.sources().digest().equals(solutions.reference().digest())) {
            SolutionResult result = gradedExaminer.examine(
                    solution.fit(),
                    all -> all.withReference(reference)
                            .withSeed(options.rootSeeds().getFirst(), 1)
                            .withTests(graded));
            outcomes.addAll(outcomes(result, findings));
        }
        return outcomes;
    }

    /** The wanted tests, and the earlier ones that must pass before they run. */
    private static List<LabManifest.Test> withPrerequisites(Lab suite, Predicate<LabManifest.Test> isWanted) {
        List<LabManifest.Test> tests = new ArrayList<>();
        for (LabManifest.Test test : suite.manifest().tests().reversed()) {
            if (isWanted.test(test)
                    || tests.stream().anyMatch(later -> later.needs().contains(test.id()))) {
                tests.addFirst(test);
            }
        }
        return tests;
    }

    static void requirePassed(List<Outcome> outcomes, String problem, VerifyFindings findings) {
        List<Outcome> failed =
                outcomes.stream().filter(outcome -> !outcome.hasPassed()).toList();
        if (!failed.isEmpty()) {
            findings.problems.add(problem + "\n" + lines(failed));
        }
    }

    private void checkProgress(int done, WorkOrder order, List<Outcome> outcomes, VerifyFindings findings) {
        if (done == steps.size()) {
            return;
        }
        Step next = steps.get(done);
        List<StepProgress> progress = order.steps(outcomes);
        if (progress.stream()
                .anyMatch(step -> step.id().equals(next.id()) && step.state() == StepProgress.State.PASSED)) {
            findings.problems.add(
                    ("already passes the public tests of step %s, so `check` would skip that step. Add a test that"
                                    + " needs the step's work. If the steps share a method, remove the later work in"
                                    + " solutions/%s/steps/ID.edit.")
                            .formatted(next.id(), lab.manifest().id()));
        }
        Set<String> shown = progress.stream()
                .filter(step -> step.state() == StepProgress.State.STARTED)
                .flatMap(step -> step.tests().stream())
                .collect(Collectors.toSet());
        List<Outcome> premature = outcomes.stream()
                .filter(outcome -> order.stepIndex(outcome.testId()) > done)
                .filter(outcome -> shown.contains(outcome.testId()) && order.isBug(outcome))
                .toList();
        if (!premature.isEmpty()) {
            findings.problems.add(
                    ("is shown failures of steps after step %s, as if they were started. List only methods that"
                                    + " have a stub with a TODO in the skeleton.\n%s")
                            .formatted(next.id(), lines(premature)));
        }
    }

    private void checkStubsAreListed(PreparedSolution.Fit skeleton, SubmittedSources sources, VerifyFindings findings) {
        List<String> listed = lab.manifest().guidance().methodsOfFirstSteps(steps.size());
        new SkeletonStubs(List.of(), SkeletonStubs.of(lab).starter())
                .leftIn(skeleton.compiled(), sources.files(), SkeletonCode.of(sources.files())).stream()
                        .filter(Stub::stopsTests)
                        .map(Stub::name)
                        .distinct()
                        .filter(name -> !listed.contains(name))
                        .forEach(
                                name -> findings.problems.add("has a stub in %s, which no step lists".formatted(name)));
    }

    private LabManifest.Test test(Outcome outcome) {
        return lab.manifest().test(outcome.testId()).orElseThrow();
    }

    /** The outcomes of a run. If there are none, the findings say why. */
    static List<Outcome> outcomes(SolutionResult result, VerifyFindings findings) {
        switch (result) {
            case SolutionResult.Examined examined -> {
                return examined.outcomes();
            }
            case SolutionResult.Unfit unfit -> findings.problems.add(unfit.why());
            case SolutionResult.Unknown unknown -> findings.troubles.add("could not be run: " + unknown.why());
        }
        return List.of();
    }

    private static String lines(List<Outcome> outcomes) {
        return outcomes.stream().map(OutcomeCheck::line).distinct().collect(Collectors.joining("\n"));
    }
}
