package dev.assay.grader.cli.author;

import dev.assay.grader.importer.ImportOptions;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The options with which {@code assay new-lab} imports an existing project. */
final class ProjectOptions {
    @Spec(Spec.Target.MIXEE)
    private CommandSpec spec;

    @Option(
            names = "--from",
            paramLabel = "PROJECT",
            description =
                    "Import this Maven, Gradle or plain project with a solution and JUnit 4 or 5 tests, instead of"
                            + " starting from an example. The project is not changed. The options below need this one.")
    private Path project;

    @Option(
            names = "--solution",
            paramLabel = "DIR",
            description = "The folder of the solution, if the project's own sources are the starter code (default:"
                    + " `solution` or `.meta/src/reference/java`, if the project has it).")
    private Path solution;

    @Option(
            names = "--starter",
            paramLabel = "DIR",
            description = "The folder of the starter code (default: the project's sources if the solution is elsewhere,"
                    + " or else the solution without its method bodies).")
    private Path starter;

    @Option(
            names = "--hidden",
            paramLabel = "GLOB",
            description = "Hide the test files and resources that match, such as '*Grading*' or 'secret/**'. You can"
                    + " repeat the option. Without it, all tests are public.")
    private List<String> hidden = List.of();

    @Option(
            names = "--tests",
            paramLabel = "GLOB",
            description = "Import only the test files that match, and the classes that they use. You can repeat the"
                    + " option.")
    private List<String> tests = List.of();

    @Option(
            names = "--lib",
            paramLabel = "JAR",
            description = "A library of your course that the tests use, or a folder of jars. You can repeat the option."
                    + " JUnit, AssertJ, Hamcrest and Truth come with Assay.")
    private List<Path> libraries = List.of();

    @Option(
            names = "--skip-failing",
            description = "Leave out the tests that the solution fails in Assay, such as tests that start threads.")
    private boolean skipsFailing;

    @Option(
            names = "--update",
            description =
                    "Import the project again into its existing lab. This replaces the tests, the solution and the"
                            + " starter code, and keeps the handout and your edits of lab.json.")
    private boolean isUpdate;

    boolean isUpdate() {
        return isUpdate;
    }

    /**
     * The options; empty without {@code --from}.
     *
     * @throws ParameterException if a path does not exist, or an option lacks {@code --from}
     */
    Optional<ImportOptions> read() throws IOException {
        if (project == null) {
            for (String name :
                    List.of("--solution", "--starter", "--hidden", "--tests", "--lib", "--skip-failing", "--update")) {
                if (spec.commandLine().getParseResult().hasMatchedOption(name)) {
                    throw new ParameterException(spec.commandLine(), name + " needs --from PROJECT");
                }
            }
            return Optional.empty();
        }
        if (!Files.isDirectory(project)) {
            throw new ParameterException(
                    spec.commandLine(), "--from: %s is not a folder; give the project's folder".formatted(project));
        }
        List<Path> jars = new ArrayList<>();
        for (Path library : libraries) {
            jars.add(existing("--lib", library));
        }
        return Optional.of(new ImportOptions(
                project,
                folder("--solution", solution),
                folder("--starter", starter),
                hidden,
                tests,
                jars,
                skipsFailing));
    }

    private Optional<Path> folder(String option, Path path) throws IOException {
        if (path != null && !Files.isDirectory(existing(option, path))) {
            throw new ParameterException(spec.commandLine(), "%s: %s is not a folder".formatted(option, path));
        }
        return path == null ? Optional.empty() : Optional.of(existing(option, path));
    }

    /** A relative path may start in the working folder or in the project. */
    private Path existing(String option, Path path) throws IOException {
        Path found = Files.exists(path) ? path : project.resolve(path);
        if (Files.notExists(found)) {
            throw new ParameterException(
                    spec.commandLine(), "%s: %s exists neither here nor in %s".formatted(option, path, project));
        }
        return found.toRealPath();
    }
}
