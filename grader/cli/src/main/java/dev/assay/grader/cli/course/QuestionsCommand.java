package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.OutputFolder;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.intake.Intake;
import dev.assay.grader.intake.Rejected;
import dev.assay.grader.intake.SubmittedSources;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.publish.Bundle;
import dev.assay.grader.questions.QuestionSheet;
import dev.assay.grader.questions.Questioner;
import dev.assay.grader.questions.Questioner.NothingToAsk;
import dev.assay.grader.questions.format.QuestionFormat;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay questions}: what to ask a student about the code that was handed in. */
@Command(
        name = "questions",
        description = {
            "Writes questions about a submission, to be answered by whoever wrote it: what breaks if this line is left "
                    + "out, which of these lines keeps a rule, what the program does next.",
            "Every answer is computed: the program is changed a little, and the lab's tests say what goes wrong. Students "
                    + "get questions.html; key.html has the answers. docs/how-to/questions.md says how to use them."
        },
        exitCodeList = {
            "0:written",
            "2:there is no such lab or path",
            "3:nothing can be asked: the code does not compile, or no test notices a change of it",
            "4:Assay failed: nothing is written"
        },
        footer = {
            "  assay questions raft-election my-raft",
            "  assay questions raft-election my-raft --count 5 --student ada --format html,moodle --out ada"
        })
public final class QuestionsCommand extends LabCommand {
    @Parameters(index = "0", paramLabel = "LAB", description = "A lab's id.")
    private String labId;

    @Parameters(index = "1", paramLabel = "PATH", description = "The code: a folder, an archive, or git:DIR@REF.")
    private String path;

    @Mixin
    private QuestionsOption wanted;

    @Option(
            names = "--student",
            paramLabel = "NAME",
            defaultValue = "",
            description = "Whose it is: stands on the page, and gives other questions than somebody else with the same "
                    + "code gets.")
    private String student;

    @Option(
            names = "--all-tests",
            description = "Looks for the program's own first failure in all tests, which takes as long as a grade. "
                    + "Without it, a failure late in a hidden test of a large program gets no question.")
    private boolean withAllTests;

    @Mixin
    private CourseChoices course;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "questions",
            description = "Where it goes (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws IOException {
        int count = wanted.count();
        OutputFolder folder = OutputFolder.asked(spec, out);
        Installation program = program();
        Lab lab = course.on(program.labFolders().lab(labId));
        ProgressLine line = new ProgressLine(terminal, false);
        QuestionSheet sheet;
        try (Questioner questioner = new Questioner(program, lab, line::announce)) {
            SubmittedSources submission = new Intake().forPackage(lab.manifest().studentPackage()).read(path);
            line.show("changing the program, and looking what breaks");
            String key = QuestionsOption.secret(lab) + '\n' + student;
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
        terminal.out().println("%s: %d %s%s".formatted(
                labId, asked, asked == 1 ? "question" : "questions",
                asked < count ? "; more cannot be asked about this program" : ""));
        for (var file : files.items().entrySet()) {
            terminal.say("wrote " + folder.write(file.getKey(), file.getValue().bytes()));
        }
        return ExitCode.HOLDS;
    }

    private int nothing(String why) {
        terminal.err().println("assay: " + why);
        return ExitCode.UNGRADABLE;
    }
}
