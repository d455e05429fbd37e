package dev.assay.grader.questions.repair;

import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.core.SubmissionBuilder;
import dev.assay.grader.core.score.GradeInputs;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.questions.Draw;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.Examiner;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A lab with the processes that plant bugs in its submissions and test them. Safe for use by several threads. */
public final class ExamLab implements AutoCloseable {
    private final Lab lab;
    private final Compiler compiler;
    private final Examiner examiner;
    private final SubmissionBuilder builder;
    private final SolutionExaminer solutions;
    private final List<String> roots;
    private final String identity;
    private Optional<SortedMap<String, byte[]>> reference = Optional.empty();

    /**
     * Takes over the compiler, which {@link #close} closes.
     *
     * @throws UnusableDataException if the lab's results could differ between two runs, or it grades only students' tests
     */
    public ExamLab(Installation program, Lab lab, Compiler compiler, Examiner examiner) throws UnusableDataException {
        LabManifest manifest = lab.manifest();
        if (!manifest.has(Capability.METERING) || manifest.has(Capability.SIMULATED_THREADS)) {
            throw new UnusableDataException(
                    ("%s uses the %s runtime; a repair exam needs a simulation lab, or an imported"
                                    + " lab in the deterministic runtime")
                            .formatted(manifest.id(), manifest.setup().runtime().word()));
        }
        if (manifest.gradesOnlyStudentTests()) {
            throw new UnusableDataException(
                    "%s grades only students' tests, so they have no code to repair".formatted(manifest.id()));
        }
        if (Topic.bySize(manifest).isEmpty()) {
            throw new UnusableDataException("%s has no public test that a task could name".formatted(manifest.id()));
        }
        if (lab.lacksHiddenTests()) {
            throw new UnusableDataException(
                    "the hidden tests of %s are not installed; pass the full pack to --labs".formatted(manifest.id()));
        }
        this.lab = lab;
        this.compiler = compiler;
        this.examiner = examiner;
        this.builder = new SubmissionBuilder(program, compiler);
        this.solutions = new SolutionExaminer(
                program, lab, compiler, request -> examiner.examine(request, ExaminationProgress.NONE));
        Compiler.Contract contract = Compiler.Contract.of(lab, program);
        this.roots = manifest.has(Capability.CONTRACT)
                ? List.of(contract.entry())
                : contract.testedClasses().isEmpty()
                        ? manifest.junit().orElseThrow().classes()
                        : contract.testedClasses();
        this.identity = GradeInputs.graderVersion(program) + " " + Runtime.version() + " " + lab.digest();
    }

    /** Runs the submissions. */
    public Examiner examiner() {
        return examiner;
    }

    Lab lab() {
        return lab;
    }

    /** Changes whenever the same code could get another result. */
    String identity() {
        return identity;
    }

    /**
     * Cleans a program and plants a bug for each topic.
     *
     * @param seed decides which removals are tried first
     */
    Paper.Code plant(SubmittedSources submission, List<Topic> topics, String seed) throws NoTasks {
        return search(submission, seed, tasks -> tasks.find(topics));
    }

    /**
     * Chooses the topics by trying them on some solutions, until one of those yields three tasks. If none does, they are
     * the three with the most public tests.
     */
    public List<Topic> bestTopics(List<SubmittedSources> samples, Consumer<String> say) {
        for (SubmittedSources sample : samples) {
            try {
                return search(sample, "", tasks -> tasks.bestTopics(lab.manifest()));
            } catch (NoTasks none) {
                say.accept("a submission is no help in choosing the steps, because " + none.getMessage());
            }
        }
        return Topic.inTurn(Topic.bySize(lab.manifest()), lab.manifest());
    }

    private interface Query<T> {
        T answer(TaskSearch search) throws NoTasks;
    }

    private <T> T search(SubmittedSources submission, String seed, Query<T> query) throws NoTasks {
        if (!(builder.compile(lab, submission.program()) instanceof Compiled.Classes compiled)) {
            throw new NoTasks("the code does not compile");
        }
        // Tests find a console program's main class by searching for it, so it may have any name.
        Stream<String> mains = compiled.bytes().keySet().stream()
                .filter(name -> lab.manifest().has(Capability.CONSOLE_PROGRAM)
                        && !compiled.bytes().keySet().containsAll(roots));
        List<SourceFile> program = CleanSources.of(
                compiled,
                Stream.concat(roots.stream(), mains).toList(),
                lab.manifest().has(Capability.CONTRACT));
        Examiner process = examiner.keepingChildren();
        try {
            Variants variants = new Variants(lab, program, solutions, process, new TreeMap<>());
            Optional<String> unfit = variants.whyUnfit(Set.of());
            if (unfit.isPresent()) {
                throw new NoTasks("the cleaned code " + Wording.oneLine(unfit.get()));
            }
            List<Removal> candidates = new Draw(seed + "\n" + submission.digest())
                    .shuffled(
                            Removal.allIn(
                                    program, List.copyOf(LabIntake.skeleton(lab).values()), compiled.given()),
                            Removal::toString);
            return query.answer(new TaskSearch(variants, program, candidates, Topic.publicTests(lab.manifest())));
        } finally {
            process.endIdleChildren();
        }
    }

    /** A program as it is graded: with the reference solution, and in a new process for each run. */
    Variants forMarking(List<SourceFile> program) {
        return new Variants(lab, program, solutions, examiner, reference());
    }

    private synchronized SortedMap<String, byte[]> reference() {
        if (reference.isEmpty()) {
            reference = Optional.of(solutions.reference());
        }
        return reference.get();
    }

    /** Ends the compiler's process. */
    @Override
    public void close() {
        compiler.close();
    }
}
