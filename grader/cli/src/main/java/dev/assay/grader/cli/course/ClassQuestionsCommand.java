package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.terminal.ProgressLine;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.GradingSettings;
import dev.assay.grader.course.gradebook.Mark;
import dev.assay.grader.intake.PrintableText;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import dev.assay.grader.publish.PublishedFolder;
import dev.assay.grader.questions.ClassQuestions;
import dev.assay.grader.questions.Questioner;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class questions}: what to ask each student about the code that was handed in. */
@Command(
        name = "questions",
        description = {
            "Writes for each student a page with questions about the submission that counts, and apart from it a key for "
                    + "whoever asks. No two students get the same questions, even for the same code.",
            "docs/how-to/questions.md says how to use them: as a quiz, in an oral exam, or for a sample of the class."
        },
        exitCodeList = {"0:written", "2:there is no such lab or store, or nothing in it for this lab"},
        footer = {
            "  assay class questions --lab raft-election --out questions",
            "  assay class questions --lab raft-election --student ada --student 4711 --count 5",
            "  assay class questions --lab raft-election --format moodle"
        })
final class ClassQuestionsCommand extends LabCommand {
    /** Names the files of the last time, so that what is no longer true goes. */
    private static final String LIST = ".assay-questions";
    private static final int MOST_CHARS = 200;

    @Option(names = "--lab", paramLabel = "LAB", required = true, description = "A lab's id.")
    private String labId;

    @Option(
            names = "--student",
            paramLabel = "ID",
            description = "Only this student. May be given several times.")
    private List<String> only = List.of();

    @Mixin
    private QuestionsOption wanted;

    @Mixin
    private MarksOption marks;

    @Mixin
    private StoreOption store;

    @Mixin
    private CourseChoices course;

    @Option(
            names = "--out",
            paramLabel = "DIR",
            defaultValue = "questions",
            description = "Where it goes: a new folder, or that of the last time (default: ${DEFAULT-VALUE}).")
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
        Lab lab = course.on(program.labFolders().lab(labId), store.course());
        ProgressLine line = new ProgressLine(terminal, false);
        try (ClassStore grades = store.openExisting();
                Questioner questioner = new Questioner(program, lab, line::announce)) {
            GradingSettings.of(lab).differences(grades, labId).forEach(one -> store.say(labId + ": " + one));
            List<Mark> asked = chosen(grades, marks.of(store, grades, labId));
            ClassQuestions questions = ClassQuestions.of(
                    grades, asked, questioner, QuestionsOption.secret(lab), count, wanted.formats(),
                    (student, before) -> line.show("%d of %d: %s".formatted(
                            before + 1, asked.size(), PrintableText.line(student.name(), MOST_CHARS))));
            line.clear();
            folder.write(questions.files());
            tell(questions);
        } finally {
            line.clear();
        }
        return ExitCode.HOLDS;
    }

    private List<Mark> chosen(ClassStore grades, List<Mark> all) {
        Set<String> ids = only.stream().map(text -> store.person(grades, text, labId).id()).collect(Collectors.toSet());
        return only.isEmpty() ? all : all.stream().filter(mark -> ids.contains(mark.student().id())).toList();
    }

    private void tell(ClassQuestions questions) {
        terminal.out().println("%s: questions for %d %s".formatted(
                labId, questions.students(), questions.students() == 1 ? "student" : "students"));
        questions.silent().forEach((student, why) -> terminal.out().println("  %s: %s".formatted(
                PrintableText.line(student.name(), MOST_CHARS), why.lines().findFirst().orElse(""))));
        terminal.say("wrote " + out);
    }
}
