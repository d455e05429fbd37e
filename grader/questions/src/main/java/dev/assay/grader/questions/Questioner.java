package dev.assay.grader.questions;

import dev.assay.grader.Parallel;
import dev.assay.grader.SolutionResult;
import dev.assay.grader.admit.AdmissionCheck;
import dev.assay.grader.admit.ReferenceSolution;
import dev.assay.grader.aot.AotCaches;
import dev.assay.grader.compile.Compiler;
import dev.assay.grader.examine.Examiner;
import dev.assay.grader.examine.Outcome;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.lab.LabManifest;
import dev.assay.grader.mutate.Mutant;
import dev.assay.grader.mutate.MutantResult;
import dev.assay.grader.mutate.Mutants;
import dev.assay.grader.score.RuleSentences;
import dev.assay.grader.trace.FailedRun;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * Asks questions about submissions to one lab. It changes a submission a little, lets the lab's tests say what each
 * change breaks, and asks about that: so every answer is computed, the wrong ones too. The same submission, lab, count
 * and key give the same questions. Safe for use by several threads.
 */
public final class Questioner implements AutoCloseable {
    /** So many runs are tried for a question about what happens next, and so many changed programs in each. */
    private static final int MOST_RUNS = 5;
    private static final int MOST_REPLAYS = 8;

    private final Installation program;
    private final Lab lab;
    private final Compiler compiler;
    private final Examiner examiner;
    private final SortedMap<String, byte[]> reference;
    private final RuleSentences sentences;
    private final Optional<SubmittedSources> skeleton;

    /**
     * @param announce is told when something has to be made first that takes seconds and is kept for later
     */
    public Questioner(Installation program, Lab lab, Consumer<String> announce) {
        this.program = program;
        this.lab = lab;
        AotCaches caches = AotCaches.in(program.cache(), announce);
        this.compiler = new Compiler(caches);
        this.examiner = Examiner.on(program, caches, announce);
        AdmissionCheck admissionCheck = new AdmissionCheck(
                List.of(lab.contractJar(), program.kitJar()), program.simulatorJar(), lab.manifest().entry());
        this.reference = ReferenceSolution.of(lab, admissionCheck);
        this.sentences = RuleSentences.of(lab, program);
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
        return ask(submission, student, key, count, Runtime.getRuntime().availableProcessors());
    }

    /** The same questions, found with so many children at a time. */
    QuestionSheet ask(SubmittedSources submission, String student, String key, int count, int atOnce)
            throws NothingToAsk {
        LabManifest manifest = lab.manifest();
        Draw draw = new Draw(String.join("\n", manifest.id(), manifest.version(), submission.digest(),
                Integer.toString(count), key));
        ConsequenceReader reader = new ConsequenceReader(manifest, sentences);
        try (ProgramRuns runs = new ProgramRuns(program, lab, compiler, examiner, reference, atOnce)) {
            List<Outcome> own = own(runs, submission);
            Findings findings = new Findings(ChangeSearch.ids(runs.passed()), reader);
            own.forEach(findings::exclude);
            ChangeSearch search =
                    new ChangeSearch(submission, runs, findings, ChangeBatches.of(changes(submission), draw), count);
            search.begin();
            QuestionMaker maker = new QuestionMaker(submission, findings, draw);
            List<Candidate> others = new ArrayList<>(nextSteps(findings, submission, runs, draw));
            ownFailure(own, submission, runs, reader, findings, draw).ifPresent(others::add);
            maker.unnoticed().filter(one -> search.passesAll(one.change())).ifPresent(others::add);
            List<Candidate> chosen = search.finish(() -> new QuestionChoice(manifest, findings, draw, count)
                    .from(Stream.concat(others.stream(), maker.aboutFailures().stream()).toList()));
            if (chosen.isEmpty()) {
                throw new NothingToAsk("nothing can be asked: no line of it can be changed so that a test notices");
            }
            List<Question> questions = Parallel.map(chosen, atOnce, one -> recorded(one, submission, runs));
            List<String> ids = own.stream().map(Outcome::testId).filter(search.quickTests()::contains).toList();
            return new QuestionSheet(manifest.id(), manifest.title(), student, submission.digest(), ids, questions);
        }
    }

    /** How the submission itself does. */
    private static List<Outcome> own(ProgramRuns runs, SubmittedSources submission) throws NothingToAsk {
        return switch (runs.original(submission)) {
            case SolutionResult.Examined examined when examined.outcomes().stream().noneMatch(Outcome::hasPassed) ->
                throw new NothingToAsk("nothing can be asked: it passes no test");
            case SolutionResult.Examined examined -> examined.outcomes();
            case SolutionResult.Unfit unfit -> throw new NothingToAsk("nothing can be asked: it " + unfit.why());
            case SolutionResult.Unknown unknown -> throw new IllegalStateException(unknown.why());
        };
    }

    private List<Mutant> changes(SubmittedSources submission) {
        return skeleton.map(given -> Mutants.of(submission, given)).orElseGet(() -> Mutants.of(submission));
    }

    /** Questions about a run of a public test: students may read all of it. */
    private List<Candidate> nextSteps(Findings findings, SubmittedSources submission, ProgramRuns runs, Draw draw) {
        record Failed(Mutant change, LabManifest.Test test) {}
        List<Failed> failed = new ArrayList<>();
        for (MutantResult change : findings.changes()) {
            for (Consequence one : findings.of(change)) {
                test(one).filter(test -> !test.isHidden()).ifPresent(test -> failed.add(new Failed(change.mutant(), test)));
            }
        }
        List<Failed> drawn = draw.shuffled(failed, one -> "run %s %s".formatted(one.test().id(), one.change()));
        Set<LabManifest.Test> tried = new HashSet<>();
        for (Failed one : drawn) {
            if (tried.size() == MOST_RUNS || !tried.add(one.test())) {
                continue;
            }
            Optional<FailedRun> failure = runs.failure(one.change().in(submission), one.test());
            // The answer of a service has no body that a step could tell, so nobody could know what comes next.
            if (failure.stream().flatMap(it -> it.messages().stream()).anyMatch(sent -> sent.body().isEmpty())) {
                return List.of();
            }
            Optional<FailedRun.Replay> run = failure.flatMap(FailedRun::replay);
            // Of a long run only the end is recorded.
            Optional<NextSteps> steps = run.flatMap(replay -> runs.repeated(submission, one.test(), replay))
                    .filter(own -> own.omitted() == 0)
                    .map(own -> new NextSteps(draw, own, one.test().id()));
            if (steps.isPresent()) {
                drawn.stream().map(Failed::change).distinct().limit(MOST_REPLAYS).forEach(other ->
                        runs.repeated(other.in(submission), one.test(), run.get())
                                .ifPresent(changed -> steps.get().add(other, changed)));
                List<Candidate> questions = steps.get().questions();
                if (!questions.isEmpty()) {
                    return questions;
                }
            }
        }
        return List.of();
    }

    /** A question about the first failure of a submission that fails; a public test's before a hidden one's. */
    private Optional<Candidate> ownFailure(
            List<Outcome> own,
            SubmittedSources submission,
            ProgramRuns runs,
            ConsequenceReader reader,
            Findings findings,
            Draw draw) {
        List<Consequence> failures = own.stream().flatMap(outcome -> reader.read(outcome).stream()).toList();
        List<Consequence> told = findings.consequences().stream()
                .filter(one -> !one.isTitle())
                .filter(one -> own.stream().noneMatch(outcome -> outcome.rule().equals(one.rule())))
                .toList();
        List<Consequence> titles = own.stream().filter(Outcome::hasPassed).map(reader::title).toList();
        return failures.stream()
                .filter(failure -> test(failure).filter(test -> !test.isHidden() || test.points() > 0).isPresent())
                .min(Comparator.comparing(one -> test(one).orElseThrow().isHidden()))
                .flatMap(failure -> OwnFailure.about(
                        failure,
                        test(failure).filter(test -> !test.isHidden()).flatMap(test -> runs.failure(submission, test)),
                        failure.isTitle() ? titles : told,
                        draw));
    }

    private Optional<LabManifest.Test> test(Consequence consequence) {
        return lab.manifest().test(consequence.testId());
    }

    /** The question with the recording of a run in which its true answer shows. */
    private Question recorded(Candidate one, SubmittedSources submission, ProgramRuns runs) {
        boolean isAboutChange = switch (one.question().kind()) {
            case WHAT_BREAKS, WHICH_LINE -> true;
            case UNNOTICED, NEXT_STEP, OWN_FAILURE -> false;
        };
        return isAboutChange
                ? one.question().with(test(one.truth()).flatMap(test -> runs.failure(one.change().in(submission), test)))
                : one.question();
    }

    /** Ends the compiler's process. */
    @Override
    public void close() {
        compiler.close();
    }
}
