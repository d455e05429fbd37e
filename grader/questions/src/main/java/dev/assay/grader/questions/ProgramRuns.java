package dev.assay.grader.questions;

import dev.assay.grader.PreparedSolution;
import dev.assay.grader.SolutionExaminer;
import dev.assay.grader.SolutionResult;
import dev.assay.grader.compile.Compiled;
import dev.assay.grader.coverage.Coverage;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.ExaminationRequest;
import dev.assay.grader.examine.ExaminationResult;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantCompiler;
import dev.assay.grader.questions.Questioner.NothingToAsk;
import dev.assay.grader.trace.FailedRun;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Runs one submission, and changed versions of it, in children that are kept until this is closed. Every test runs
 * alone, whatever it needs. Safe for use by several threads.
 */
final class ProgramRuns implements AutoCloseable {
    /** Bytes of admitted classes: more than the references of the Raft labs have, less than that of chat. */
    private static final int SMALL_BYTES = 40_000;

    private final Lab lab;
    private final Supplier<SortedMap<String, byte[]>> reference;
    private final Examiner keeping;
    private final SolutionExaminer examining;
    private final PreparedSolution.Fit original;
    private final MutantCompiler mutants;
    /** For each change that is prepared the classes of its group. */
    private final Map<Mutant, Background<Map<Mutant, Compiled.Classes>>> compiled = new ConcurrentHashMap<>();
    private final Map<Mutant, SortedMap<String, byte[]>> changed = new ConcurrentHashMap<>();

    /**
     * @param reference gives the admitted classes of the lab's reference, each time a test is run
     * @throws NothingToAsk if the submission does not compile, or is refused
     */
    ProgramRuns(
            Lab lab, SolutionExaminer solutions, Examiner examiner, Supplier<SortedMap<String, byte[]>> reference,
            SubmittedSources submission) throws NothingToAsk {
        this.lab = lab;
        this.reference = reference;
        this.keeping = examiner.keepingChildren();
        this.examining = solutions.forAnotherProgram(this::examine);
        this.original = switch (examining.prepare(submission)) {
            case PreparedSolution.Fit fit -> fit;
            case SolutionResult.Unfit unfit -> throw new NothingToAsk("no questions, because the submission "
                    + unfit.why());
        };
        this.mutants = new MutantCompiler(submission, original.compiled(), examining::compile);
    }

    /** The submission's admitted classes. */
    SortedMap<String, byte[]> classes() {
        return original.admitted();
    }

    /** Whether the submission is so small that there is time for all tests, and for more changes. */
    boolean isSmall() {
        return classes().values().stream().mapToInt(bytes -> bytes.length).sum() <= SMALL_BYTES;
    }

    /**
     * Begins to compile changes.
     *
     * @return the same changes, those first that are ready first
     */
    List<Mutant> prepare(List<Mutant> changes) {
        List<List<Mutant>> groups = mutants.groups(changes);
        Background<?> before = new Background<>(Map::of);
        for (List<Mutant> group : groups) {
            Background<Map<Mutant, Compiled.Classes>> classes = before.then(() -> mutants.compile(group));
            group.forEach(change -> compiled.put(change, classes));
            before = classes;
        }
        return groups.stream().flatMap(List::stream).toList();
    }

    /** The admitted classes after a change that is prepared; none if it does not compile, or is refused. */
    SortedMap<String, byte[]> classes(Mutant change) {
        Optional<Compiled> classes = Optional.ofNullable(compiled.get(change).result().get(change));
        return changed.computeIfAbsent(change, _ -> classes.map(examining::classes).orElseGet(TreeMap::new));
    }

    /** What some tests reach of the submission, if each may spend this much fuel. */
    Coverage coverage(List<LabManifest.Test> tests, long fuel, int atOnce) {
        return new Coverage(request(classes(), tests, fuel), this::examine, atOnce);
    }

    /** How the submission does in tests whose coverage is known. The lab's rules of design count too. */
    List<Outcome> own(List<LabManifest.Test> tests, long fuel, Coverage coverage) {
        return outcomes(examining.using(coverage).examine(original, _ -> request(classes(), tests, fuel)));
    }

    /** How it does in a test with all the fuel that the lab gives. */
    Outcome own(LabManifest.Test test) {
        long fuel = lab.manifest().fuelPerTest();
        return outcomes(examining.examine(original, _ -> request(classes(), List.of(test), fuel))).getFirst();
    }

    private static List<Outcome> outcomes(SolutionResult result) {
        return switch (result) {
            case SolutionResult.Examined examined -> examined.outcomes();
            case SolutionResult.Unfit unfit -> throw new IllegalStateException("it was admitted, and " + unfit.why());
            case SolutionResult.Unknown unknown -> throw new IllegalStateException(unknown.why());
        };
    }

    /** How a program does in a test; empty if the child cannot say. */
    Optional<Outcome> outcome(SortedMap<String, byte[]> classes, LabManifest.Test test, long fuel) {
        return outcome(classes, test, fuel, this::examine);
    }

    /** The recording of how it fails a test; empty if it passes, or the test simulates nothing. */
    Optional<FailedRun> failure(SortedMap<String, byte[]> classes, LabManifest.Test test, long fuel) {
        return outcome(classes, test, fuel, request -> examine(request.tracing())).flatMap(Outcome::trace);
    }

    /** One run of a test again, whether it fails or not, with every event. */
    Optional<FailedRun> repeated(
            SortedMap<String, byte[]> classes, LabManifest.Test test, long fuel, FailedRun.Replay run) {
        return outcome(classes, test, fuel, request -> keeping.replay(request, run)).flatMap(Outcome::trace);
    }

    private Optional<Outcome> outcome(
            SortedMap<String, byte[]> classes,
            LabManifest.Test test,
            long fuel,
            Function<ExaminationRequest, ExaminationResult> how) {
        return how.apply(request(classes, List.of(test), fuel)) instanceof ExaminationResult.Outcomes result
                ? result.of(test.id())
                : Optional.empty();
    }

    private ExaminationRequest request(SortedMap<String, byte[]> classes, List<LabManifest.Test> tests, long fuel) {
        LabManifest all = lab.manifest();
        LabManifest limited = new LabManifest(
                all.id(), all.title(), all.version(), all.contract(), all.studentPackage(), all.entry(), all.solution(),
                all.skeletonFloor(), Math.min(all.fuelPerTest(), fuel), all.parts(), all.tests(), all.design());
        return ExaminationRequest.of(new Lab(limited, lab.folder(), lab.overrides(), lab.courseKey()), classes)
                .withReference(reference.get())
                .withTests(tests.stream().map(LabManifest.Test::withoutNeeds).toList());
    }

    private ExaminationResult examine(ExaminationRequest request) {
        return keeping.examine(request, ExaminationProgress.NONE);
    }

    /** Ends the children. */
    @Override
    public void close() {
        keeping.endIdleChildren();
    }
}
