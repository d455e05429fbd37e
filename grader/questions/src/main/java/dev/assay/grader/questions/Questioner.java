package dev.assay.grader.questions;

import dev.assay.grader.authoring.solution.SolutionExaminer;
import dev.assay.grader.authoring.solution.SolutionResult;
import dev.assay.grader.bytecode.compile.Compiled;
import dev.assay.grader.bytecode.compile.Compiler;
import dev.assay.grader.input.intake.Intake;
import dev.assay.grader.input.intake.IntakeLimits;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SourceFile;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.io.UserFacingException;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.JUnitRuntime;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.questions.recording.Recorder;
import dev.assay.grader.questions.recording.SourceText;
import dev.assay.grader.sandbox.examine.ExaminationProgress;
import dev.assay.grader.sandbox.examine.ExaminationRequest;
import dev.assay.grader.sandbox.examine.ExaminationResult;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;

/**
 * Generates questions about submissions to one lab. It records a submission in the public tests and asks about the
 * recorded calls, so every answer is what the program really did. The same submission, lab, count and key give the same
 * questions. Safe for use by several threads.
 */
public final class Questioner implements AutoCloseable {
    /** How many public tests are recorded unless all are asked for. */
    private static final int MAX_TESTS = 16;

    private final Lab lab;
    private final Compiler compiler;
    private final Examiner examiner;
    private final SolutionExaminer solutions;
    private final List<SourceFile> skeleton;
    /** Only reads class files, and never defines a class. */
    private final URLClassLoader contract;

    /** Starts the compiler's process. Closing the questioner closes the compiler. */
    public Questioner(Installation program, Lab lab, Compiler compiler, Examiner examiner) {
        this.lab = lab;
        this.compiler = compiler;
        compiler.getReady();
        this.examiner = examiner;
        if (lab.manifest().has(Capability.PRIVATE_FOLDER) && !examiner.confinesStandardRuntime()) {
            throw new UserFacingException(JUnitRuntime.NEEDS_SANDBOX, null);
        }
        this.solutions = new SolutionExaminer(
                program, lab, compiler, request -> examiner.examine(request, ExaminationProgress.NONE));
        this.skeleton = skeleton(program, lab.manifest().id());
        this.contract = new URLClassLoader(new URL[] {url(lab.contractJar()), url(program.kitJar())}, null);
    }

    /** Runs the submissions that it records. */
    public Examiner examiner() {
        return examiner;
    }

    private static URL url(Path jar) {
        try {
            return jar.toUri().toURL();
        } catch (MalformedURLException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<SourceFile> skeleton(Installation program, String labId) {
        Optional<Path> folder = program.sources(labId)
                .map(sources -> sources.resolve("skeletons").resolve(labId))
                .filter(Files::isDirectory);
        try {
            return folder.isPresent()
                    ? new Intake(IntakeLimits.LARGEST).read(folder.get().toString()).files()
                    : List.of();
        } catch (Rejected e) {
            throw new IllegalStateException("the skeleton of %s cannot be read".formatted(labId), e);
        }
    }

    /** Says why no question can be asked about a submission. */
    public static final class NothingToAsk extends Exception {
        private static final long serialVersionUID = 1;

        public NothingToAsk(String message) {
            super(message);
        }
    }

    /**
     * Generates one student's questions.
     *
     * @param student the name to print on the sheet; may be empty
     * @param key makes the questions differ from others about the same code: a student's id, a secret of the course, or
     *     both
     * @param count how many questions are wanted, at least 1; a short submission yields fewer
     * @throws NothingToAsk if the submission does not compile, fails the allow-list check, or has too little code
     */
    public QuestionSheet ask(SubmittedSources submission, String student, String key, int count) throws NothingToAsk {
        return ask(submission.program(), student, key, count, MAX_TESTS);
    }

    /** Like {@link #ask}, but records all public tests, however many the lab has. */
    public QuestionSheet askAfterAllTests(SubmittedSources submission, String student, String key, int count)
            throws NothingToAsk {
        return ask(submission.program(), student, key, count, Integer.MAX_VALUE);
    }

    private QuestionSheet ask(SubmittedSources submission, String student, String key, int count, int maxTests)
            throws NothingToAsk {
        LabManifest manifest = lab.manifest();
        Draw draw = new Draw(String.join("\n", manifest.id(), manifest.version(), submission.digest(), key));
        List<LabManifest.Test> tests = draw.shuffled(manifest.tests(), LabManifest.Test::id).stream()
                .filter(test -> !test.isHidden())
                .sorted(Comparator.comparing(test -> !SheetMaker.isAboutFaults(test)))
                .limit(maxTests)
                .toList();
        if (tests.isEmpty()) {
            throw new NothingToAsk("no questions, because the lab has no public test; questions show a test's values");
        }
        // Each submission gets its own incremental compiler, so its classes do not depend on the submission before.
        SolutionExaminer own =
                solutions.forAnotherProgram(request -> examiner.examine(request, ExaminationProgress.NONE));
        if (!(own.compile(submission) instanceof Compiled.Classes classes)) {
            throw unfit(own, submission);
        }
        SourceText source = new SourceText(submission, skeleton);
        Examiner process = examiner.keepingChildren();
        try {
            Recorder recorder =
                    new Recorder(classes, source, contract, own::classes, (test, code) -> printed(process, test, code));
            if (!recorder.isAdmitted()) {
                throw unfit(own, submission);
            }
            List<Question> questions = new SheetMaker(recorder, draw).questions(tests, count);
            if (questions.isEmpty()) {
                throw new NothingToAsk("no questions, because the public tests run too little of the student's code");
            }
            return new QuestionSheet(manifest.id(), manifest.title(), student, submission, questions);
        } finally {
            process.endIdleChildren();
        }
    }

    /** Runs a test in the sandbox. The request has no reference solution, just as on the student's machine. */
    private String printed(Examiner process, LabManifest.Test test, SortedMap<String, byte[]> classes) {
        ExaminationRequest request = ExaminationRequest.of(lab, classes).withTests(List.of(test.withoutNeeds()));
        return switch (process.examine(request, ExaminationProgress.NONE)) {
            case ExaminationResult.Outcomes outcomes -> outcomes.printed();
            case ExaminationResult.Trouble failure -> throw new IllegalStateException(failure.message());
        };
    }

    private static NothingToAsk unfit(SolutionExaminer solutions, SubmittedSources submission) {
        String why = solutions.prepare(submission) instanceof SolutionResult.Unfit unfit
                ? unfit.why()
                : "has a method that is too large to be recorded";
        return new NothingToAsk("no questions, because the submission " + why);
    }

    /** Ends the compiler's process. */
    @Override
    public void close() {
        compiler.close();
        try {
            contract.close();
        } catch (IOException e) {
            throw new UncheckedIOException("the lab's contract cannot be closed", e);
        }
    }
}
