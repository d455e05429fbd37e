package dev.assay.grader.cli.course;

import dev.assay.grader.Grader;
import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.course.ClassStore;
import dev.assay.grader.course.Dispute;
import dev.assay.grader.course.GradingSettings;
import dev.assay.grader.lab.Installation;
import dev.assay.grader.lab.Lab;
import java.io.IOException;
import java.nio.file.Path;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class dispute}: a second look at a grade. */
@Command(
        name = "dispute",
        description = {
            "Grades a student's latest submission again from the store, compares both grades to the byte, and writes"
                    + " all evidence as one zip: sources, grades, recordings of failures, and how to repeat them.",
            "The zip is for instructors: it tells of hidden tests. A student who is right gets other points with "
                    + "`assay class"
                    + " correct`."
        },
        exitCodeList = {
            "0:the grade is the same",
            "1:it is not, and the zip says what else is different",
            "2:there is no such lab, store, student or test"
        },
        footer = "  assay class dispute --lab raft-election alice D2")
final class ClassDisputeCommand extends LabCommand {
    @Parameters(
            index = "0",
            paramLabel = "STUDENT",
            description = "The student's id, as `assay class status` lists it.")
    private String student;

    @Parameters(index = "1", paramLabel = "TEST", description = "The test in question.")
    private String testId;

    @Option(names = "--lab", paramLabel = "LAB", required = true, description = "A lab's id.")
    private String labId;

    @Mixin
    private StoreOption store;

    @Mixin
    private CourseChoices course;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            defaultValue = "dispute.zip",
            description = "Where the evidence goes (default: ${DEFAULT-VALUE}).")
    private Path out;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        Lab lab = course.on(program.labFolders().lab(labId), store.course());
        if (lab.manifest().test(testId).isEmpty()) {
            throw usage("%s has no test \"%s\"; `assay labs` and score.json list them".formatted(labId, testId));
        }
        try (ClassStore grades = store.openExisting();
                Grader grader = new Grader(program, terminal::say)) {
            GradingSettings.of(lab).differences(grades, labId).forEach(one -> store.say(labId + ": " + one));
            Dispute dispute = Dispute.over(lab, store.person(grades, student, labId).id(), testId, grades, grader);
            dispute.evidence().writeZip(out, "");
            terminal.out().println(dispute.isTheSame()
                    ? "The grade is the same to the byte."
                    : dispute.difference().isEmpty()
                            ? "The grade is another one, and nothing else is: please report this."
                            : "The grade file is another one; so is %s.".formatted(dispute.difference()));
            terminal.say("wrote " + out);
            return dispute.isTheSame() ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
        } catch (Dispute.Nothing nothing) {
            throw usage(nothing.getMessage());
        }
    }
}
