package dev.assay.grader.cli.student;

import dev.assay.grader.cli.support.ExitCode;
import dev.assay.grader.cli.support.LabCommand;
import dev.assay.grader.input.io.Shell;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.publish.student.LearnerProject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code assay start}: a project for a learner who has no course. */
@Command(
        name = "start",
        description = {
            "Create a project for working through a lab on your own.",
            "The project has the skeleton, the handout, the graded tests and the stress tests. It needs only JDK 25.",
            "For a built-in lab, it also checks the estimates, and has a page of spoilers with the model design and the"
                    + " reference solution. To give a lab to a class, use `assay publish students` instead."
        },
        exitCodeList = {
            "0:The project was created.",
            "2:The lab does not exist, or DIR is not empty.",
            "4:DIR could not be written."
        },
        footer = "  assay start raft-election ~/my-raft")
public final class StartCommand extends LabCommand {
    @Parameters(index = "0", paramLabel = "LAB", description = "The lab's id, as listed by `assay labs`.")
    private String labId;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "DIR",
            description = "The folder to create for the project (default: my-LAB).")
    private Path dir;

    @Override
    public Integer call() throws IOException {
        Installation program = program();
        Lab lab = program.labFolders().lab(labId);
        Path project = dir == null ? Path.of("my-" + labId) : dir;
        if (isTaken(project)) {
            throw usage("%s exists and is not an empty folder; choose another DIR".formatted(project));
        }
        LearnerProject learner = new LearnerProject(program, lab);
        learner.bundle().writeFolder(project);
        terminal.out().println("Created %s. Read README.md in it, then run:".formatted(project));
        terminal.out().println("  cd " + Shell.ofUser().quote(project));
        terminal.out().println(Shell.ofUser() == Shell.SH ? "  ./assay check --watch" : "  .\\assay.cmd check --watch");
        learner.spoilerPage()
                .ifPresent(page -> terminal.out()
                        .println("The solutions are in %s, so do not give this project to a class.".formatted(page)));
        return ExitCode.HOLDS;
    }

    private static boolean isTaken(Path project) throws IOException {
        if (!Files.isDirectory(project)) {
            return Files.exists(project);
        }
        try (Stream<Path> entries = Files.list(project)) {
            return entries.findAny().isPresent();
        }
    }
}
