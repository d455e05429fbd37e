package dev.assay.grader.questions;

import dev.assay.grader.Parallel;
import dev.assay.grader.PreparedSolution;
import dev.assay.grader.SolutionExaminer;
import dev.assay.grader.SolutionResult;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.coverage.Coverage;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantResult;
import dev.assay.grader.trace.FailedRun;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Runs a submission, and changed versions of it, in children that are kept until this is closed. */
final class ProgramRuns implements AutoCloseable {
    /** A changed program that needs so many times the fuel of the submission is taken to be in an endless loop. */
    private static final int FUEL_FACTOR = 10;
    private static final long LEAST_FUEL = 100_000;

    private final Lab lab;
    private final SortedMap<String, byte[]> reference;
    private final Examiner keeping;
    private final SolutionExaminer examining;
    /** By the digest of a program its admitted classes; none if it does not compile, or is refused. */
    private final Map<String, SortedMap<String, byte[]>> compiled = new ConcurrentHashMap<>();
    /** By the id of a test what the submission spends there. */
    private final Map<String, Long> fuel = new HashMap<>();
    /** What each test reaches of the submission; null until that has been examined. */
    private Coverage coverage;

    ProgramRuns(
            Installation program, Lab lab, Compiler compiler, Examiner examiner, SortedMap<String, byte[]> reference) {
        this.lab = lab;
        this.reference = reference;
        this.keeping = examiner.keepingChildren();
        this.examining = new SolutionExaminer(program, lab, compiler, this::examine);
    }

    /** How the submission itself does in every test, whatever the test needs. To be called before all else. */
    SolutionResult original(SubmittedSources submission) {
        PreparedSolution prepared = examining.prepare(submission);
        if (prepared instanceof SolutionResult.Unfit unfit) {
            return unfit;
        }
        UnaryOperator<ExaminationRequest> all =
                request -> request.withReference(reference).withTests(alone(request.tests()));
        coverage = examining.coverage(submission, all);
        SolutionResult result = examining.using(coverage).examine(prepared, all);
        if (result instanceof SolutionResult.Examined examined) {
            examined.outcomes().forEach(outcome -> fuel.put(outcome.testId(), outcome.fuelSpent()));
        }
        return result;
    }

    /** What each of some changes breaks; those that do not compile, or cannot be examined, are left out. */
    List<MutantResult> changed(SubmittedSources submission, List<Mutant> changes, List<LabManifest.Test> tests) {
        return Parallel.map(changes, Runtime.getRuntime().availableProcessors(), change ->
                        outcomes(change.in(submission), alone(tests), coverage::examine)
                                .map(outcomes -> new MutantResult(change, new SolutionResult.Examined(outcomes))))
                .stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Whether a program passes all of these tests; none is run after the first that it fails. */
    boolean passes(SubmittedSources code, List<LabManifest.Test> tests) {
        List<LabManifest.Test> chain = new ArrayList<>();
        for (LabManifest.Test test : tests) {
            chain.add(test.withNeeds(chain.isEmpty() ? List.of() : List.of(chain.getLast().id())));
        }
        return tests.isEmpty()
                || outcomes(code, chain, coverage::examine).filter(all -> all.getLast().hasPassed()).isPresent();
    }

    /** The recording of how it fails a test; empty if it passes, or the test simulates nothing. */
    Optional<FailedRun> failure(SubmittedSources code, LabManifest.Test test) {
        return outcomes(code, List.of(test.withoutNeeds()), request -> examine(request.tracing()))
                .flatMap(all -> all.getFirst().trace());
    }

    /** One run of a test again, whether it fails or not, with every event. */
    Optional<FailedRun> repeated(SubmittedSources code, LabManifest.Test test, FailedRun.Replay run) {
        return outcomes(code, List.of(test.withoutNeeds()), request -> keeping.replay(request, run))
                .flatMap(all -> all.getFirst().trace());
    }

    private Optional<List<Outcome>> outcomes(
            SubmittedSources code, List<LabManifest.Test> tests, Function<ExaminationRequest, ExaminationResult> how) {
        SortedMap<String, byte[]> classes = compiled.computeIfAbsent(code.digest(), unused -> examining.classes(code));
        if (classes.isEmpty()) {
            return Optional.empty();
        }
        ExaminationRequest request =
                ExaminationRequest.of(withFuelFor(tests), classes).withReference(reference).withTests(tests);
        return how.apply(request) instanceof ExaminationResult.Outcomes result
                ? Optional.of(result.outcomes())
                : Optional.empty();
    }

    /** The lab with less fuel: its own limit would let one endless loop take longer than all other changes together. */
    private Lab withFuelFor(List<LabManifest.Test> tests) {
        LabManifest all = lab.manifest();
        long most = tests.stream().mapToLong(test -> fuel.get(test.id())).max().orElse(0);
        LabManifest limited = new LabManifest(
                all.id(), all.title(), all.version(), all.contract(), all.studentPackage(), all.entry(), all.solution(),
                all.skeletonFloor(), Math.min(all.fuelPerTest(), LEAST_FUEL + FUEL_FACTOR * most), all.parts(),
                all.tests(), all.design());
        return new Lab(limited, lab.folder(), lab.overrides(), lab.courseKey());
    }

    private ExaminationResult examine(ExaminationRequest request) {
        return keeping.examine(request, ExaminationProgress.NONE);
    }

    private static List<LabManifest.Test> alone(List<LabManifest.Test> tests) {
        return tests.stream().map(LabManifest.Test::withoutNeeds).toList();
    }

    /** Ends the children. */
    @Override
    public void close() {
        keeping.endIdleChildren();
    }
}
