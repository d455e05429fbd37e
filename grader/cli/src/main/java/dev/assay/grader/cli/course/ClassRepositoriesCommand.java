package dev.assay.grader.cli.course;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.cli.support.LabPacks;
import dev.assay.grader.course.TemporaryFolder;
import dev.assay.grader.course.UnusableDataException;
import dev.assay.grader.course.calculate.ProblemType;
import dev.assay.grader.course.convert.Conversion;
import dev.assay.grader.course.github.GitHub;
import dev.assay.grader.course.github.GitHubException;
import dev.assay.grader.course.github.LabRepositories;
import dev.assay.grader.course.github.StudentRepositories;
import dev.assay.grader.course.model.CourseFile;
import dev.assay.grader.course.update.CourseFolder;
import dev.assay.grader.course.update.Gradebook;
import dev.assay.grader.course.workflow.EarlierSolutions;
import dev.assay.grader.input.intake.PrintableText;
import dev.assay.grader.input.intake.Wording;
import dev.assay.grader.input.lab.InvalidLab;
import dev.assay.grader.reports.WorkflowCommands;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code assay class repositories}: a repository on GitHub for each student or group. */
@Command(
        name = "repositories",
        description = {
            "Create the students' repositories on GitHub.",
            "Each student on the class list, or each group of the lab, gets a private copy of the template and an"
                    + " invitation. The command waits for GitHub's rate limits, and lists who has no access yet.",
            "Run it again to resume, to add students, or to renew expired invitations. It needs git, and gh with the"
                    + " login of an owner of the organization."
        },
        exitCodeList = {
            "0:Every student has access or an invitation.",
            "1:Some students have no repository because of their account or their group's name.",
            "2:The course file cannot be used, the lab is held back, the template does not exist, or the base"
                    + " permission is unknown or lets every member read the repositories.",
            "4:A request to GitHub failed. Run the command again."
        },
        footer = "  assay class repositories --lab raft-election --course github/grading")
final class ClassRepositoriesCommand extends LabCommand {
    @Option(
            names = "--lab",
            paramLabel = "LAB",
            converter = AssignmentName.class,
            required = true,
            description = "The lab's id or assignment's name.")
    private String labId;

    @Option(
            names = "--allow-member-access",
            description =
                    "Create repositories although the organization's base permission is unknown or lets every member read them.")
    private boolean allowsMemberAccess;

    @Mixin
    private StoreOption store;

    @Override
    public Integer call() throws IOException {
        CourseFile course = store.course()
                .orElseThrow(() -> usage("there is no course.json here; pass the grading repository to --course"));
        if (course.lab(labId).flatMap(CourseFile.LabSettings::github).isEmpty()) {
            throw usage(("%s has no github block in %s; pass the grading repository that `assay publish github` wrote"
                            + " to --course")
                    .formatted(labId, course.file()));
        }
        try {
            Optional<String> whyHeld =
                    new EarlierSolutions(LabPacks.asBuilt(spec), course, Instant.now()).whyHeld(labId);
            if (whyHeld.isPresent()) {
                throw usage("no repository was created: " + whyHeld.get());
            }
        } catch (InvalidLab contradiction) {
            throw usage(contradiction.getMessage());
        }
        // A copy has the links and drops, and cannot conflict with the database that the workflow saves.
        try (TemporaryFolder temporary = new TemporaryFolder()) {
            Path copy = temporary.folder().resolve("class.db");
            String place = store.place();
            store.at(place).check();
            Conversion.copy(place, copy);
            try (Gradebook book = store.at(copy.toString()).connect()) {
                CourseFolder folder = new CourseFolder(course, book, store::say);
                folder.recordStatements(() -> {});
                if (book.ledger()
                        .setting(labId, ProblemType.UNREAD_GROUPS.setting())
                        .isPresent()) {
                    throw new UnusableDataException(book.ledger()
                            .setting(labId, ProblemType.UNREAD_GROUPS.setting())
                            .get());
                }
                LabRepositories lab = LabRepositories.of(course, labId, System.getenv());
                return print(new StudentRepositories(new GitHub(System.getenv()), lab, store::say)
                        .create(book.ledger(), allowsMemberAccess));
            }
        } catch (UnusableDataException unfit) {
            throw usage("%s: %s".formatted(course.file(), unfit.getMessage()));
        } catch (GitHubException e) {
            store.say(e.getMessage());
            return ExitCode.TROUBLE;
        }
    }

    private int print(StudentRepositories.Outcome outcome) {
        outcome.withoutAccess()
                .forEach((student, reason) -> terminal.out()
                        .println(WorkflowCommands.inert(PrintableText.line(
                                "no access: %s: %s".formatted(student, reason), Integer.MAX_VALUE))));
        terminal.out()
                .println("%d of %s can push"
                        .formatted(
                                outcome.students() - outcome.withoutAccess().size(),
                                Wording.count(outcome.students(), "student")));
        return outcome.hasFailed() ? ExitCode.TROUBLE : outcome.hasSkipped() ? ExitCode.DOES_NOT_HOLD : ExitCode.HOLDS;
    }
}
