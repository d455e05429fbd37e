package dev.assay.grader.questions;

import dev.assay.grader.SolutionExaminer;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.ExaminationProgress;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.Mutants;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Asks questions about submissions to one lab. It changes a submission a little, lets the lab's tests say what each
 * change breaks, and asks about that: so every answer is computed, the wrong ones too. The same submission, lab, count
 * and key give the same questions. Safe for use by several threads.
 */
public final class Questioner implements AutoCloseable {
    private final Lab lab;
    private final Compiler compiler;
    private final Examiner examiner;
    private final SolutionExaminer solutions;
    private final Background<SortedMap<String, byte[]>> reference;
    private final Optional<SubmittedSources> skeleton;

    /**
     * @param announce is told when something has to be made first that takes seconds and is kept for later
     */
    public Questioner(Installation program, Lab lab, Consumer<String> announce) {
        this.lab = lab;
        AotCaches caches = AotCaches.in(program.cache(), announce);
        this.compiler = new Compiler(caches);
        compiler.getReady();
        this.examiner = Examiner.on(program, caches, announce);
        this.solutions = new SolutionExaminer(
                program, lab, compiler, request -> examiner.examine(request, ExaminationProgress.NONE));
        this.reference = new Background<>(solutions::reference);
        this.skeleton = skeleton(program, lab.manifest().id());
    }

    private static Optional<SubmittedSources> skeleton(Installation program, String labId) {
        Optional<Path> folder = program.sources(labId)
                .map(sources -> sources.resolve("skeletons").resolve(labId))
                .filter(Files::isDirectory);
        try {
            return folder.isPresent() ? Optional.of(new Intake().read(folder.get().toString())) : Optional.empty();
        } catch (Rejected e) {
            throw new IllegalStateException("the skeleton of %s cannot be read".formatted(labId), e);
        }
    }

    /** Why nothing can be asked about a submission. */
    public static final class NothingToAsk extends Exception {
        private static final long serialVersionUID = 1;

        NothingToAsk(String message) {
            super(message);
        }
    }

    /**
     * The questions to one student.
     *
     * @param student what people call the student; empty if nobody has said
     * @param key makes the questions others than those about the same code under another key: a student's id, a secret
     *     of the course, or both
     * @param count how many are wanted, at least 1; there are fewer if the submission is short
     * @throws NothingToAsk if the submission does not compile, is refused, or has nothing in it that its author wrote
     */
    public QuestionSheet ask(SubmittedSources submission, String student, String key, int count) throws NothingToAsk {
        return ask(submission, student, key, count, Optional.empty(), Runtime.getRuntime().availableProcessors());
    }

    /**
     * The same, but the submission's first failure is looked for in all tests. Otherwise a large program meets only the
     * beginning of each hidden test that is not short, because all of them take as long as a grade.
     */
    public QuestionSheet askAfterAllTests(SubmittedSources submission, String student, String key, int count)
            throws NothingToAsk {
        Set<String> all = lab.manifest().tests().stream().map(LabManifest.Test::id).collect(Collectors.toSet());
        return ask(submission, student, key, count, Optional.of(all), Runtime.getRuntime().availableProcessors());
    }

    /**
     * @param suspects as for {@link LongTests#firstFailure}
     * @param atOnce how many children work at the same time; the questions do not depend on it
     */
    QuestionSheet ask(
            SubmittedSources submission, String student, String key, int count, Optional<Set<String>> suspects,
            int atOnce) throws NothingToAsk {
        LabManifest manifest = lab.manifest();
        Draw draw = new Draw(String.join("\n", manifest.id(), manifest.version(), submission.digest(),
                Integer.toString(count), key));
        try (ProgramRuns runs = new ProgramRuns(lab, solutions, examiner, reference::result, submission)) {
            Background<List<Mutant>> changes = new Background<>(() -> changes(submission));
            ShortTests tests = new ShortTests(manifest, runs, atOnce);
            if (tests.all().isEmpty()) {
                throw new NothingToAsk("no questions, because the submission passes no test");
            }
            List<Question> questions = new SheetMaker(
                            manifest, new ConsequenceReader(manifest), runs, tests, draw, atOnce)
                    .questions(new ChangeWords(submission), changes.result(), suspects, count);
            if (questions.isEmpty()) {
                throw new NothingToAsk("no questions, because no test detects any change to the submission");
            }
            List<String> ids =
                    manifest.tests().stream().map(LabManifest.Test::id).filter(tests.ids()::contains).toList();
            return new QuestionSheet(manifest.id(), manifest.title(), student, submission.digest(), ids, questions);
        }
    }

    private List<Mutant> changes(SubmittedSources submission) {
        return skeleton.map(given -> Mutants.of(submission, given)).orElseGet(() -> Mutants.of(submission));
    }

    /** Ends the compiler's process. */
    @Override
    public void close() {
        compiler.close();
    }
}
