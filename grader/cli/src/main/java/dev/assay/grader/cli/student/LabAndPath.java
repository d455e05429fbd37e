package dev.assay.grader.cli.student;

import dev.assay.grader.cli.terminal.Terminal;
import dev.assay.grader.core.update.ExamTasks;
import dev.assay.grader.input.lab.Capability;
import dev.assay.grader.input.lab.Installation;
import dev.assay.grader.input.lab.Lab;
import dev.assay.grader.input.lab.LabFolders;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;

/**
 * What a student means by {@code [LAB] [PATH]}.
 *
 * @param lab with its public tests only
 * @param path a folder, an archive, or {@code git:DIR@REF}
 */
record LabAndPath(Lab lab, String path) {
    /**
     * Finds it from two arguments, either of which may be null.
     *
     * @throws ParameterException if nobody can tell the lab
     */
    static LabAndPath named(String first, String second, Installation program, CommandSpec command) throws IOException {
        LabFolders labs = program.labFolders();
        String project = project(first, second, program);
        boolean namesLab = first != null && (second != null || !first.equals(project)
                || (labs.ids().contains(first) && !(new LabGuess(labs).of(first) instanceof LabGuess.Answer.Found)));
        String labId = namesLab ? first : guessed(labs, project, command);
        Optional<Path> tasks = ExamTasks.of(project);
        if (tasks.isPresent() && !Files.isDirectory(tasks.get())) {
            throw new ParameterException(command.commandLine(), ("your code for this exam belongs in %s, which does not"
                    + " exist. Unpack your own zip beside the exam project, or name your folder: %s %s PATH")
                    .formatted(tasks.get(), Terminal.program(), command.name()));
        }
        String path = code(project);
        return new LabAndPath(ProjectLab.assigned(program, labId, path).withPublicTests(), path);
    }

    /** The path of the code that the same two arguments mean. */
    static String path(String first, String second, Installation program) throws IOException {
        return code(project(first, second, program));
    }

    private static String code(String project) {
        return ExamTasks.of(project).map(Path::toString).orElse(project);
    }

    /** The path among the same two arguments, or else the way to the project that the current folder is in. */
    static String project(String first, String second, Installation program) throws IOException {
        if (second != null) {
            return second;
        }
        // A skeleton's folder is called like its lab, so whether something lies there is asked first.
        boolean isPath = first != null && (first.startsWith("git:") || Files.exists(Path.of(first)));
        return isPath ? first : new LabGuess(program.labFolders()).wayToProject(Path.of(""));
    }

    private static String guessed(LabFolders labFolders, String path, CommandSpec command) throws IOException {
        return switch (new LabGuess(labFolders).of(path)) {
            case LabGuess.Answer.Found(String labId) -> labId;
            case LabGuess.Answer.Unknown(String why) -> throw new ParameterException(
                    command.commandLine(),
                    "cannot tell which lab %s belongs to: %s".formatted(
                            path.equals(".") ? "this folder" : path,
                            why.replace("assay check", "assay " + command.name())));
        };
    }

    /** Throws a {@link ParameterException} for a JUnit lab. */
    void requireSimulation(CommandSpec command) {
        if (!lab.manifest().has(Capability.SIMULATED_SERVERS)) {
            throw new ParameterException(command.commandLine(), ("`%s` does not apply to %s: its tests are ordinary"
                    + " JUnit tests, which simulate no servers. Run them with `%s check`, or debug them in your IDE")
                    .formatted(command.name(), lab.manifest().id(), Terminal.program()));
        }
    }

    /** Throws a {@link ParameterException} unless its sources can be saved. */
    void requireWatchable(CommandSpec command) {
        if (path.startsWith("git:")) {
            throw new ParameterException(
                    command.commandLine(), "--watch needs a folder, because a git revision never changes");
        }
        if (!Files.exists(Path.of(path))) {
            throw new ParameterException(command.commandLine(), "cannot watch %s: it does not exist".formatted(path));
        }
    }
}
