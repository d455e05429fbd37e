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
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;

/** Runs a submission, and changed versions of it, in children that are kept until this is closed. */
final class ProgramRuns implements AutoCloseable {
    /** A changed program that needs so many times the fuel of the submission is taken to be in an endless loop. */
    private static final int FUEL_FACTOR = 10;
    private static final long LEAST_FUEL = 100_000;

    private final int atOnce;
    private final Lab lab;
    private final SortedMap<String, byte[]> reference;
    private final Examiner keeping;
    private final SolutionExaminer examining;
    /** By the digest of a program its admitted classes; none if it does not compile, or is refused. */
    private final Map<String, SortedMap<String, byte[]>> compiled = new ConcurrentHashMap<>();
    /** By the id of a test how the submission does there, in the lab's order. */
    private final Map<String, Outcome> own = new LinkedHashMap<>();
    /** The same for each change, of the tests that it has met. */
    private final Map<Mutant, Map<String, Outcome>> ofChanges = new ConcurrentHashMap<>();
    /** What each test reaches of the submission; null until that has been examined. */
    private Coverage coverage;

    /** @param atOnce how many children work at the same time, at least 1 */
    ProgramRuns(
            Installation program, Lab lab, Compiler compiler, Examiner examiner, SortedMap<String, byte[]> reference,
            int atOnce) {
        this.atOnce = atOnce;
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
        coverage = examining.coverage(submission, all, atOnce);
        SolutionResult result = examining.using(coverage).examine(prepared, all);
        if (result instanceof SolutionResult.Examined examined) {
            examined.outcomes().forEach(outcome -> own.put(outcome.testId(), outcome));
        }
        return result;
    }

    /** The submission's outcomes in the tests that it passes, the least fuel first. */
    List<Outcome> passed() {
        return own.values().stream()
                .filter(Outcome::hasPassed)
                .sorted(Comparator.comparingLong(Outcome::fuelSpent))
                .toList();
    }

    /** What each of some changes breaks; those that do not compile, or are refused, are left out. */
    List<MutantResult> changed(SubmittedSources submission, List<Mutant> changes, TestEffort effort) {
        return Parallel.map(changes, atOnce, change -> changed(submission, change, effort)).stream()
                .flatMap(Optional::stream)
                .toList();
    }

    /** Has an outcome for each test that the submission passes: skipped, if no call so far has found it worth running. */
    private Optional<MutantResult> changed(SubmittedSources submission, Mutant change, TestEffort effort) {
        SubmittedSources code = change.in(submission);
        if (classes(code).isEmpty()) {
            return Optional.empty();
        }
        Predicate<String> isAffected = coverage.affectedBy(classes(code));
        Map<String, Outcome> done = ofChanges.computeIfAbsent(change, _ -> new HashMap<>());
        List<Outcome> all = new ArrayList<>();
        for (Outcome original : passed()) {
            String id = original.testId();
            if (isAffected.test(id) && !done.containsKey(id) && effort.runs(original, List.copyOf(done.values()))) {
                outcome(code, lab.manifest().test(id).orElseThrow(), this::examine).ifPresent(one -> done.put(id, one));
            }
            all.add(isAffected.test(id) ? done.getOrDefault(id, Outcome.skipped(id, "")) : original);
        }
        return Optional.of(new MutantResult(change, new SolutionResult.Examined(all)));
    }

    /** The recording of how it fails a test; empty if it passes, or the test simulates nothing. */
    Optional<FailedRun> failure(SubmittedSources code, LabManifest.Test test) {
        return outcome(code, test, request -> examine(request.tracing())).flatMap(Outcome::trace);
    }

    /** One run of a test again, whether it fails or not, with every event. */
    Optional<FailedRun> repeated(SubmittedSources code, LabManifest.Test test, FailedRun.Replay run) {
        return outcome(code, test, request -> keeping.replay(request, run)).flatMap(Outcome::trace);
    }

    private Optional<Outcome> outcome(
            SubmittedSources code, LabManifest.Test test, Function<ExaminationRequest, ExaminationResult> how) {
        ExaminationRequest request = ExaminationRequest.of(withFuelFor(test), classes(code))
                .withReference(reference)
                .withTests(List.of(test.withoutNeeds()));
        return how.apply(request) instanceof ExaminationResult.Outcomes result ? result.of(test.id()) : Optional.empty();
    }

    private SortedMap<String, byte[]> classes(SubmittedSources code) {
        return compiled.computeIfAbsent(code.digest(), unused -> examining.classes(code));
    }

    /** The lab with less fuel: its own limit would let one endless loop take longer than all other changes together. */
    private Lab withFuelFor(LabManifest.Test test) {
        LabManifest all = lab.manifest();
        long spent = own.get(test.id()).fuelSpent();
        LabManifest limited = new LabManifest(
                all.id(), all.title(), all.version(), all.contract(), all.studentPackage(), all.entry(), all.solution(),
                all.skeletonFloor(), Math.min(all.fuelPerTest(), LEAST_FUEL + FUEL_FACTOR * spent), all.parts(),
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
