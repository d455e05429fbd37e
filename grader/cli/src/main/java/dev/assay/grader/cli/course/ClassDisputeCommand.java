package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.CourseChoices;
import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.SandboxLevelOption;
import dev.assay.grader.core.Grader;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.decide.Lookup;
import dev.assay.grader.course.grading.Assignment;
import dev.assay.grader.course.grading.Dispute;
import dev.assay.grader.course.model.Attempt;
import dev.assay.grader.course.model.Decision;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.update.GradingSettings;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code assay class dispute}: a second look at a grade. */
@Command(
        name = "dispute",
        description = {
            "Regrade a disputed submission and collect the evidence in a zip.",
            "It regrades the stored submission that counts for the student and compares the old and new results"
                    + " byte for byte. The zip contains the sources, both results, the traces of failures, and"
                    + " instructions to reproduce them.",
            "The zip reveals hidden tests, so keep it from students. If the student is right, change the score with"
                    + " `assay class correct`."
        },
        exitCodeList = {
            "0:The two results are identical.",
            "1:The results differ. The zip says whether the lab, Assay or the JDK has changed.",
            "2:The lab, grade database, student or test does not exist.",
            ExitCode.ERROR_HELP
        },
        footer = "  assay class dispute --lab raft-election student-1 D2")
final class ClassDisputeCommand extends LabCommand {
    @Parameters(
            index = "0",
            paramLabel = "STUDENT",
            description = "The student's id, as listed by `assay class status`.")
    private String student;

    @Parameters(index = "1", paramLabel = "TEST", description = "The id of the disputed test.")
    private String testId;

    @Option(names = "--lab", paramLabel = "LAB", converter = AssignmentName.class, required = true, description = "The lab's id or assignment's name.")
    private String labId;

    @Mixin
    private StoreOption store;

    @Mixin
    private CourseChoices course;

    @Mixin
    private SandboxLevelOption level;

    @Mixin
    private SandboxConsent consent;

    @Option(
            names = "--out",
            paramLabel = "FILE",
            defaultValue = "dispute.zip",
            description = "The zip file to write (default: ${DEFAULT-VALUE}).")
    private OutputFile out;

    @Override
    public Integer call() throws IOException {
        level.validate(spec);
        Installation program = program();
        Assignment assignment = store.assignment(labId, program, course);
        Lab lab = assignment.lab();
        if (lab.manifest().test(testId).isEmpty()) {
            throw usage("%s has no test \"%s\"; score.json lists the lab's tests".formatted(labId, testId));
        }
        try (Gradebook grades = store.asStored().openExisting();
                Grader grader = grader(program, terminal::say)) {
            Optional<String> tooLow = level.shortfall(grader.examiner()::sandboxStatus);
            if (tooLow.isPresent()) {
                terminal.say("nothing was graded: " + tooLow.get());
                return ExitCode.TROUBLE;
            }
            consent.require(grader.examiner().sandboxStatus(), store::say);
            GradingSettings.of(lab).differences(grades, labId).forEach(one -> store.say(labId + ": " + one));
            store.refuseReplaced(grades, assignment, grader, course);
            String id = store.person(grades, student, labId).id();
            List<Attempt> attempts = Lookup.counted(store.term(grades, id), labId, id)
                    .map(List::of)
                    .orElseGet(() -> grades.ledger().counted(labId, id));
            Dispute dispute = Dispute.over(assignment, id, attempts, testId, grades.store(), grader);
            dispute.evidence().writeZip(out.path(), "");
            String account = store.person(grades, student, labId).key();
            grades.history().add(new Decision.Disputed(labId, account, testId, dispute.isTheSame()), "");
            terminal.out().println(dispute.isTheSame()
                    ? "The new result is identical, byte for byte."
                    : dispute.difference().isEmpty()
                            ? "The new result differs, although nothing else has changed. " + (dispute.canVary()
                                    ? "Results can vary in the standard runtime and at a limit of the machine; the first one counts."
                                    : "Please report this as a bug.")
                            : "The new result differs. This has also changed: %s.".formatted(dispute.difference()));
            terminal.say("wrote " + out);
            return dispute.isTheSame() ? ExitCode.HOLDS : ExitCode.DOES_NOT_HOLD;
        } catch (UnusableDataException nothing) {
            throw usage(nothing.getMessage());
        }
    }
}
