package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.Mark;
import dev.assay.grader.course.calculate.Term;
import dev.assay.grader.course.model.Student;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.course.write.feedback.ClassFeedback;
import dev.assay.grader.course.write.feedback.UploadPackages;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.io.PublishedFolder;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.marking.ClassQuestions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class questions}: what to ask each student about the code that was handed in. */
@Command(
        name = "questions",
        description = {
            "Generate questions for each student about their own code.",
            "Each student gets a sheet of questions about the submission that counts for their grade. Students with"
                    + " identical code get different sheets. The answer keys are written separately.",
            "With --submissions, it also writes a zip that returns the sheets through Canvas or Moodle. Everyone"
                    + " answers in one common form, and `assay class answers` marks its export. See"
                    + " docs/how-to/questions.md."
        },
        exitCodeList = {
            "0:The questions were written.",
            "2:The lab or grade database does not exist, or nothing has been graded for this lab.",
            ExitCode.ERROR_HELP
        },
        footer = {
            "  assay class questions --lab raft-election --submissions submissions.zip",
            "  assay class questions --lab raft-election --student student-1 --student student-2 --count 5",
            "  assay class questions --lab raft-election --formats moodle"
        })
final class ClassQuestionsCommand extends LabCommand {
    /** Names the files of the last time, so that what is no longer true goes. */
    private static final String LIST = ".assay-questions";
    private static final int MOST_CHARS = 200;

    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, required = true, description = "The lab's id or assignment's name.")
    private String labId;

    @Option(
            names = "--student",
            paramLabel = "ID",
            description = "Generate questions only for this student. Repeat the option to select several students.")
    private List<String> only = List.of();

    @Option(
            names = "--submissions",
            paramLabel = "PATH",
            description = "The Canvas or Moodle download that was graded. The platform uses its"
                    + " file names to return each sheet to its student.")
    private Path submissions;

    @Mixin
    private QuestionsOption wanted;

    @Mixin
    private StoreOption store;

    @Mixin
    private SandboxConsent consent;

    @Mixin
    private CourseChoices course;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "questions",
            description = "Output folder (default: ${DEFAULT-VALUE}). It must be new, empty, or from an earlier run of"
                    + " this command.")
    private Path out;

    @Override
    public Integer call() throws IOException {
        int count = wanted.count();
        PublishedFolder folder = new PublishedFolder(out, LIST);
        Optional<String> objection = folder.objection();
        if (objection.isPresent()) {
            throw usage("--out: " + objection.get());
        }
        Installation program = program();
        Lab lab = store.assignment(labId, program, course).lab();
        ProgressLine line = new ProgressLine(terminal, false);
        try (Gradebook grades = store.asStored().openExisting();
                Questioner questioner = QuestionsCommand.questioner(program, lab, processes, line::announce)) {
            consent.require(questioner.examiner().sandboxStatus(), store::say);
            GradingSettings.of(lab).differences(grades, labId).forEach(one -> store.say(labId + ": " + one));
            Term term = store.termWith(grades, labId);
            List<Mark> chosen = store.marksOf(only, grades, labId, term.marks(labId));
            chosen.stream().filter(term::mayBeOthersWork).forEach(mark -> store.say(
                    "%s has no questions, because the code that counts may be a classmate's; settle the problem about their group first"
                            .formatted(mark.student().label())));
            List<Mark> asked = chosen.stream().filter(mark -> !term.mayBeOthersWork(mark)).toList();
            Optional<UploadPackages> packages = submissions == null
                    ? Optional.empty()
                    : Optional.of(new UploadPackages(submissions, grades.ledger()));
            QuizSecret secret = QuizSecret.of(lab.courseKey(), lab.manifest().id(), out);
            ClassQuestions questions = ClassQuestions.of(
                    grades.store(), asked, questioner, secret.value(), count,
                    (student, before) -> line.show("%d of %d: %s".formatted(
                            before + 1, asked.size(), PrintableText.line(student.name(), MOST_CHARS))));
            line.clear();
            Bundle files = questions.files(wanted.formats(), grades.ledger().classList(), packages);
            new OutputGuard(spec).check(out, files);
            folder.write(files);
            secret.save();
            tell(questions, count);
            packages.ifPresent(this::tell);
            return questions.failed().isEmpty() ? ExitCode.HOLDS : ExitCode.TROUBLE;
        } catch (UnusableDataException unfit) {
            throw usage("--submissions: " + unfit.getMessage());
        } finally {
            line.clear();
        }
    }

    private void tell(ClassQuestions questions, int count) {
        terminal.out().println(
                "%s: questions for %s".formatted(labId, Wording.count(questions.sheets().size(), "student")));
        questions.sheets().forEach((mark, sheet) -> {
            if (sheet.questions().size() < count) {
                tell(mark.student(), "only " + Wording.count(sheet.questions().size(), "question"));
            }
        });
        questions.silent().forEach((student, why) -> tell(student, Wording.firstLine(why)));
        questions.failed().forEach((student, error) -> store.say(
                "%s has no questions because of an internal error: %s".formatted(student.label(), error)));
        terminal.say("wrote " + out);
    }

    private void tell(Student student, String note) {
        terminal.out().println("  %s: %s".formatted(PrintableText.line(student.label(), MOST_CHARS), note));
    }

    private void tell(UploadPackages packages) {
        if (packages.canvas() > 0) {
            terminal.say("wrote %s, %s".formatted(
                    out.resolve(ClassFeedback.CANVAS), Wording.count(packages.canvas(), "student")));
        }
        if (packages.moodle() > 0) {
            terminal.say("wrote %s, %s".formatted(
                    out.resolve(ClassFeedback.MOODLE), Wording.count(packages.moodle(), "student")));
        }
        packages.fileTypeNote().ifPresent(store::say);
        if (!packages.unreturned().isEmpty()) {
            store.say("no submission from %s counts for these students, so their sheets are not in the upload zip: %s"
                    .formatted(submissions,
                            packages.unreturned().stream().map(Student::label).collect(Collectors.joining(", "))));
        }
    }
}
