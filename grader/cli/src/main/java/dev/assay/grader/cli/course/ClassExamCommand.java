package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabManifest;
import dev.assay.grader.questions.repair.ExamFolder;
import dev.assay.grader.questions.repair.ExamLab;
import dev.assay.grader.questions.repair.ExamPreparation;
import dev.assay.grader.questions.repair.Topic;
import java.io.IOException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class exam}: plants bugs in each student's own code, for a supervised exam. */
@Command(
        name = "exam",
        description = {
            "Prepare a repair exam from each student's own code (experimental).",
            "Each student gets the attempt that counts, without its comments and with three pieces of code removed."
                    + " They repair it in the project from `assay publish students --exam`, and `assay class answers`"
                    + " marks the result.",
            "Running it again continues an interrupted run. It never replaces a student's tasks. See"
                    + " docs/how-to/repair-exam.md."
        },
        exitCodeList = {
            "0:Every student has tasks.",
            "1:Some students have no tasks. They are listed.",
            "2:The lab, a step or the grade database does not exist, or the lab does not support the exam.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay class exam --lab raft-election",
            "  assay class exam --lab raft-election --steps 2,3,5 --fallback staff-solution"
        })
final class ClassExamCommand extends LabCommand {
    private static final int MAX_NAME_CHARS = 200;
    /** How many solutions may be tried to choose the steps. */
    private static final int SAMPLES = 3;

    @Option(
            names = "--lab",
            paramLabel = "LAB",
            converter = AssignmentName.class,
            required = true,
            description = "The lab's id or assignment's name.")
    private String labId;

    @Option(
            names = "--steps",
            paramLabel = "ID",
            split = ",",
            description =
                    "Up to three steps to examine, or parts in a lab without steps (default: the largest steps that yield tasks"
                            + " in one of the best submissions).")
    private List<String> steps = List.of();

    @Option(
            names = "--fallback",
            paramLabel = "PATH",
            converter = PossiblePath.class,
            description = "A solution of the staff, for students whose own code yields too few tasks. Never use a"
                    + " classmate's.")
    private String fallback;

    @Option(
            names = "--student",
            paramLabel = "ID",
            description = "Prepare tasks only for this student. Repeat the option to select several students.")
    private List<String> only = List.of();

    @Mixin
    private StoreOption store;

    @Mixin
    private SandboxConsent consent;

    @Mixin
    private CourseChoices course;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = ReturnedExams.FOLDER,
            description = "Output folder (default: ${DEFAULT-VALUE}). It must be new, empty, or from an earlier run for"
                    + " the same exam. Only its folder `students` is for students.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        Lab lab = store.assignment(labId, program, course).lab();
        ProgressLine line = new ProgressLine(terminal, false);
        try (ExamLab exam = ReturnedExams.open(program, lab, processes, line::announce);
                Gradebook grades = store.asStored().openExisting()) {
            List<String> wanted = steps.isEmpty() ? steps : ids(Topic.chosen(lab.manifest(), steps));
            Optional<SubmittedSources> staffSolution = fallback(lab);
            if (staffSolution.isPresent()) {
                refuseOpenSolution(program);
            }
            consent.require(exam.examiner().sandboxStatus(), store::say);
            GradingSettings.of(lab).differences(grades, labId).forEach(one -> store.say(labId + ": " + one));
            Term term = store.termWith(grades, labId);
            List<Mark> all = term.marks(labId);
            List<Mark> students = store.marksOf(only, grades, labId, all);
            ExamFolder folder = new ExamFolder(out);
            if (folder.continued(labId, wanted).isEmpty()) {
                line.show("choosing the steps");
                List<String> ids =
                        wanted.isEmpty() ? ids(exam.bestTopics(bestSolutions(all, grades), line::announce)) : wanted;
                folder.start(new ExamFolder.Settings(labId, ids, secret(lab)));
            }
            ExamFolder.Settings settings = folder.settings();
            List<Topic> topics = Topic.chosen(lab.manifest(), settings.steps());
            List<ExamPreparation.Result> results = new ExamPreparation(
                            exam, folder, topics, settings.secret(), staffSolution)
                    .run(
                            grades,
                            term,
                            students,
                            (student, before) -> line.show("%d of %d: %s"
                                    .formatted(
                                            before + 1,
                                            students.size(),
                                            PrintableText.line(student.name(), MAX_NAME_CHARS))));
            line.clear();
            if (lab.manifest().tests().stream().noneMatch(LabManifest.Test::isHidden)) {
                store.say("%s has no hidden tests, so a special case for a task's test would count as a repair"
                        .formatted(labId));
            }
            return tell(topics, results, folder);
        } catch (UnusableDataException unfit) {
            throw usage(unfit.getMessage());
        } finally {
            line.clear();
        }
    }

    private static List<String> ids(List<Topic> topics) {
        return topics.stream().map(Topic::id).toList();
    }

    private static List<SubmittedSources> bestSolutions(List<Mark> marks, Gradebook grades) {
        return marks.stream()
                .flatMap(mark -> mark.reportedAttempt().stream())
                .sorted(Comparator.comparingInt(Attempt::points).reversed())
                .map(attempt -> attempt.graded().digest())
                .distinct()
                .limit(SAMPLES)
                .flatMap(digest -> grades.store().submission(digest).stream())
                .toList();
    }

    private Optional<SubmittedSources> fallback(Lab lab) {
        try {
            return fallback == null
                    ? Optional.empty()
                    : Optional.of(LabIntake.of(lab).read(fallback));
        } catch (Rejected rejected) {
            throw usage("--fallback: " + rejected.getMessage());
        }
    }

    /** Students already have their own code, but the staff's solution would be new to them. */
    private void refuseOpenSolution(Installation program) throws IOException {
        Optional<CourseFile> file = store.course();
        try {
            Optional<String> whyHeld = file.isEmpty()
                    ? Optional.empty()
                    : new EarlierSolutions(program, file.get(), Instant.now()).whyHeld(labId);
            if (whyHeld.isPresent()) {
                throw usage("--fallback: " + whyHeld.get());
            }
        } catch (InvalidLab contradiction) {
            throw usage("--fallback: " + contradiction.getMessage());
        }
    }

    /** Without a secret, students could prepare their own exam at home. */
    private static String secret(Lab lab) {
        return Long.toHexString(lab.courseKey()
                .map(key -> key.rootSeed(lab.manifest().id() + "/exam"))
                .orElseGet(() -> new SecureRandom().nextLong()));
    }

    private int tell(List<Topic> topics, List<ExamPreparation.Result> results, ExamFolder folder) {
        Function<ExamPreparation.Status, Long> count =
                status -> results.stream().filter(one -> one.status() == status).count();
        long withTasks = count.apply(ExamPreparation.Status.OWN_CODE) + count.apply(ExamPreparation.Status.FALLBACK);
        terminal.out()
                .println(
                        "%s: tasks for %d of %s".formatted(labId, withTasks, Wording.count(results.size(), "student")));
        terminal.out().println("  steps: " + Topic.describe(topics));
        results.stream()
                .filter(one -> !one.note().isEmpty())
                .forEach(one -> terminal.out()
                        .println("  "
                                + ClassAnswersCommand.printable(one.student().label() + " " + one.note())));
        if (count.apply(ExamPreparation.Status.NO_TASKS) > 0) {
            terminal.say("to give the others tasks, run this command again with --fallback and a solution of the staff,"
                    + " or try other --steps in a new folder");
        }
        if (withTasks > 0) {
            terminal.say("wrote %s; give each student their zip, and keep the rest of %s secret"
                    .formatted(folder.students(), out));
        }
        return count.apply(ExamPreparation.Status.TROUBLE) > 0
                ? ExitCode.TROUBLE
                : withTasks < results.size() ? ExitCode.DOES_NOT_HOLD : ExitCode.HOLDS;
    }
}
