package dev.assay.grader.cli.course;

import dev.assay.grader.bytecode.aot.AotCaches;
import dev.assay.grader.cli.startup.BackgroundPreparation;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.support.PossiblePath;
import dev.assay.grader.cli.support.Processes;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.input.intake.Rejected;
import dev.assay.grader.input.intake.SubmittedSources;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.io.Bundle;
import dev.assay.grader.input.junit.LabIntake;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.Questioner.NothingToAsk;
import dev.assay.grader.questions.format.QuestionFormat;
import dev.assay.grader.sandbox.examine.Examiner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.function.Consumer;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay questions}: what to ask a student about the code that was handed in. */
@Command(
        name = "questions",
        description = {
            "Generate questions that test whether a student understands their code.",
            "Each question describes one call of the program in a public test. It asks for a value, a line, the order"
                    + " of statements, or the statement that a buggy copy lacks. Assay gets every answer by running the"
                    + " program.",
            "Give questions.html and code.html to the student; key.html has the answers. See docs/how-to/questions.md."
        },
        exitCodeList = {
            "0:The questions were written.",
            "2:The lab or path does not exist.",
            "3:No questions could be generated: the code does not compile, or the"
                    + " public tests run too little of it.",
            "4:Internal error. Nothing was written."
        },
        footer = {
            "  assay questions raft-election my-raft",
            "  assay questions raft-election my-raft --count 5 --student student-1 --formats html,moodle"
        })
public final class QuestionsCommand extends LabCommand {
    @Parameters(index = "0", paramLabel = "LAB", description = "The lab's id.")
    private String labId;

    @Parameters(index = "1", converter = PossiblePath.class,
            paramLabel = "PATH", description = "The submission: a folder, an archive, or git:DIR@REF.")
    private String path;

    @Mixin
    private QuestionsOption wanted;

    @Option(
            names = "--student",
            paramLabel = "NAME",
            defaultValue = "",
            description = "The student's name, printed on the page. Different names get different questions for the"
                    + " same code.")
    private String student;

    @Option(
            names = "--all-tests",
            description = "Look for questions in all public tests. Without this option, Assay uses at most 16.")
    private boolean withAllTests;

    @Mixin
    private CourseChoices course;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "questions",
            description = "Output folder (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws IOException {
        int count = wanted.count();
        OutputFolder folder = OutputFolder.asked(spec, out);
        Installation program = program();
        Lab lab = course.on(program.labFolders().lab(labId));
        ProgressLine line = new ProgressLine(terminal, false);
        QuizSecret secret = QuizSecret.of(lab.courseKey(), lab.manifest().id(), out);
        QuestionSheet sheet;
        try (Questioner questioner = questioner(program, lab, processes, line::announce)) {
            SubmittedSources submission = LabIntake.of(lab).read(path);
            line.show("recording the public tests");
            String key = secret.value() + '\n' + student;
            sheet = withAllTests
                    ? questioner.askAfterAllTests(submission, student, key, count)
                    : questioner.ask(submission, student, key, count);
        } catch (Rejected rejected) {
            if (rejected.kind() == Rejected.Kind.USAGE) {
                throw usage(rejected.getMessage());
            }
            return nothing(rejected.getMessage());
        } catch (NothingToAsk nothing) {
            return nothing(nothing.getMessage());
        } finally {
            line.clear();
        }
        Bundle files = new Bundle();
        for (QuestionFormat format : wanted.formats()) {
            format.addTo(files, sheet);
        }
        int asked = sheet.questions().size();
        terminal.out().println("%s: %s%s".formatted(
                labId, Wording.count(asked, "question"),
                asked < count ? "; no more could be generated for this program" : ""));
        for (var file : files.items().entrySet()) {
            terminal.say("wrote " + folder.write(file.getKey(), file.getValue().bytes()));
        }
        secret.save();
        BackgroundPreparation.afterCommand(program, processes.compilers(), lab, false, path, terminal::say);
        return ExitCode.HOLDS;
    }

    private int nothing(String why) {
        terminal.err().println("assay: " + why);
        return ExitCode.UNGRADABLE;
    }

    /** A questioner for a lab. {@code announce} is told when a start-up cache has to be built first. */
    static Questioner questioner(Installation program, Lab lab, Processes processes, Consumer<String> announce) {
        AotCaches caches = AotCaches.in(program.cache(), announce);
        return new Questioner(
                program, lab, processes.compiler(caches), processes.examiner(Examiner.on(program, caches, announce)));
    }
}
